/** Models API server storage: objects in etcd, and each replica's etcd clients and watch caches. */
export { type EtcdStorageOptions, etcdStorage } from './create-storage.ts';
export { ObjectStore, type StoredResource } from './object-store.ts';
export { EtcdReplicaStorage, type EtcdReplicaStorageOptions } from './replica-storage.ts';
export type { ReplicaStorage, ResourceStorage, StoreResult } from './types.ts';
