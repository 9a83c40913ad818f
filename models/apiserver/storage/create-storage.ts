/** Creates each replica's storage on top of the shared etcd clusters. */
import type { ReplicaStorageOptions } from '../types.ts';
import type { ObjectStore } from './object-store.ts';
import { EtcdReplicaStorage } from './replica-storage.ts';
import type { ReplicaStorage } from './types.ts';

export interface EtcdStorageOptions {
  readonly store: ObjectStore;
  /** The default is a random time within the first interval. */
  readonly firstCompactionNs?: number;
  /** Returns a replica's network node, given its name ('kube-apiserver/0') and host. */
  networkHostOf(name: string, hostName: string): string;
}

/** Returns the factory for an API server's etcd storage (`ApiServersOptions.createStorage`). */
export function etcdStorage(o: EtcdStorageOptions): (r: ReplicaStorageOptions) => ReplicaStorage {
  return ({ ctx, name, replica, host, cpu, scenario, version, transformer, converterOf }) => {
    const { main, events } = o.store;
    const configured = scenario.replicas[replica].etcdMembers;
    const all = main.members.filter((m) => m.inCluster).map((m) => m.name);
    const storage = new EtcdReplicaStorage(ctx, {
      name,
      replica,
      networkHost: o.networkHostOf(name, host.name),
      hostName: host.name,
      cores: host.cpu.cores,
      cpu,
      store: o.store,
      firstCompactionNs: o.firstCompactionNs,
      members: configured.length > 0 ? configured : all,
      eventMembers: events === null ? [] : events.members.map((m) => m.name),
      version,
      scenario,
      transformer,
      converterOf,
    });
    storage.countEtcdClients(scenario);
    return storage;
  };
}
