/** Models API server storage: objects in etcd, and each replica's etcd clients and watch caches. */
export { etcdStorage } from './create-storage.ts';
export { ObjectStore } from './object-store.ts';
