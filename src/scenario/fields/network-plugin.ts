/** Fields of the network plugin (CNI) of a node group. */
import type { Group, ValueOf } from '../schema/field.ts';
import * as field from '../schema/field.ts';
import * as need from '../schema/need.ts';

const addressFields = {
  warm: field.integer({
    description: 'Free addresses that a node tries to keep. 0: it gets each address on demand.',
    default: '0',
    min: '0',
  }),
  batch: field.integer({ description: 'Addresses that one refill adds.', default: '1', min: '1' }),
  refill: field.distribution('duration', {
    description: 'Time of one refill. A node runs one refill at a time.',
    default: '1s',
    example: '20s',
  }),
  timeout: field.duration({
    description: 'How long a sandbox waits for an address before it fails.',
    default: '15s',
    min: '1ms',
  }),
};

const networkPluginFields = {
  preset: field.choice(['none', 'cilium', 'multus'], {
    description: 'Sets the defaults of the other fields; docs/models/network-plugin.md lists them.',
    default: 'none',
  }),
  rateLimit: field.rate({
    description: 'Sandboxes that the plugin admits per second on one node.',
    defaultNote: 'no limit; cilium: 0.5/s',
    min: '0.0001/s',
    example: '2/s',
  }),
  rateBurst: field.integer({
    description: 'Burst of the rate limit.',
    default: '4',
    min: '1',
    needs: need.where(
      'a rate limit',
      ({ own }) => (own.rateLimit ?? (own.preset === 'cilium' ? 0 : Infinity)) !== Infinity,
    ),
  }),
  parallelRequests: field.integer({
    description: 'Sandboxes that the plugin sets up at once. 0: no limit.',
    defaultNote: '0; cilium: 4',
    min: '0',
  }),
  maxWait: field.duration({
    description: 'A request that must wait longer for these limits is refused (429).',
    default: '1m',
    min: '1ms',
  }),
  autoAdjustTo: field.duration({
    description: 'The limits scale by this time over the mean processing time. 0s: fixed limits.',
    defaultNote: '0s; cilium: 2s',
    min: '0s',
    example: '0s',
    flag: 'estimated-processing-duration of Cilium',
  }),
  processing: field.distribution('duration', {
    description: 'Time of one request in the daemon, in addition to `runtime.cni`.',
    defaultNote: '0s; cilium: p50 1s, p99 3s (assumed)',
    example: '2s',
  }),
  addresses: field.optionalGroup(
    () => ({ name: 'addresses', description: 'IP address allocation.', fields: addressFields }),
    { description: 'IP address allocation (IPAM). Absent: an address is always free.' },
  ),
  daemonSet: field.string({
    description:
      'The DaemonSet that runs the plugin. Sandboxes need its first container to run, and a new ' +
      'node is NotReady until it has. That container is OOM-killed at its memory limit.',
    defaultNote: 'none: the daemon is always up',
    example: 'cni',
  }),
  connectTimeout: field.duration({
    description: 'How long a sandbox waits for a daemon that is down.',
    defaultNote: '30s; multus: 1m',
    min: '1ms',
    example: '10s',
  }),
  idleMemory: field.bytes({
    description: 'Memory of the daemon without requests.',
    defaultNote: '0; multus: 30MiB',
    min: '0',
    example: '100MiB',
  }),
  memoryPerRequest: field.bytes({
    description: 'Memory of the daemon for each request in flight.',
    defaultNote: '0; multus: 3MiB (assumed)',
    min: '0',
    example: '5MiB',
  }),
};

export const networkPluginGroup: Group<typeof networkPluginFields> = {
  name: 'networkPlugin',
  description: 'The network plugin (CNI) of each node.',
  fields: networkPluginFields,
  shorthand: 'preset',
};

export type NetworkPluginValue = ValueOf<typeof networkPluginFields>;
