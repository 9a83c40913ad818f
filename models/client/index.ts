/** Models etcd clients: workloads, their latency by stage, and watchers. */
export { type ClientObserver, EtcdClients } from './etcd-client.ts';
export { LeaseHolders } from './lease-holders.ts';
export { EtcdWatchers } from './watchers.ts';
export { DEADLINE_NS as ETCD_DEADLINE_NS } from './work.ts';
