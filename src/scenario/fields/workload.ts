/** Fields of etcd workloads: their clients, operations and rates. */

import type { Group, ValueOf } from '../schema/field.ts';
import * as field from '../schema/field.ts';
import * as need from '../schema/need.ts';

const ops = [
  'put',
  'delete',
  'range',
  'txn',
  'watch',
  'lease-grant',
  'lease-keepalive',
  'lease-revoke',
  'compact',
] as const;

const leaseOps = ['lease-grant', 'lease-keepalive', 'lease-revoke'];

export const workloadFields = {
  name: field.string({
    description: 'Unique name of the workload, used as a metric label.',
    required: true,
    example: 'writers',
  }),
  op: field.choice(ops, {
    description: 'Request type. `lease-keepalive` grants leases at the start and renews them.',
    required: true,
    example: 'put',
  }),
  rate: field.rate({
    description:
      'Open loop: requests per second, independent of responses. Latency is measured from ' +
      'the planned send time.',
    example: '1000/s',
    min: '0.000001/s',
    max: '10000000/s',
  }),
  arrivals: field.choice(['poisson', 'constant'], {
    description: 'Open loop: random (exponential) or constant gaps between requests.',
    default: 'poisson',
  }),
  clients: field.integer({
    description:
      'Closed loop: number of clients, each waiting for a response before its next request. ' +
      'watch: number of watchers.',
    min: '1',
    max: '1000000',
    example: '16',
  }),
  clientsOf: field.string({
    description:
      'Name of a closed-loop workload whose clients also send this request. Each client ' +
      'picks its next request at random.',
    example: 'writers',
  }),
  share: field.ratio({
    description: "clientsOf: this request's share of those clients' requests.",
    default: '50%',
    min: '0',
    max: '1',
    example: '20%',
    needs: need.given('clientsOf'),
  }),
  thinkTime: field.distribution('duration', {
    description: 'Closed loop: pause between a response and the next request.',
    default: '0s',
    example: '10ms',
  }),
  connections: field.integer({
    description: 'gRPC connections that the clients share; 0: one for each client. Not modelled.',
    default: '1',
    min: '0',
    max: '1000000',
    approximations: () => ['the clients of a host share one connection to each member'],
  }),
  target: field.string({
    description:
      'Member to send to: leader, follower, all (round robin), random, or a member name. ' +
      'With follower, all and random, the client fails over as clientv3 does.',
    default: 'leader',
    example: 'etcd/1',
  }),
  pinned: field.boolean({
    description:
      'Turns failover off, as in a benchmark with one client per member. Requests to a ' +
      'member that is down fail at once.',
    default: 'false',
  }),
  consistency: field.choice(['linearizable', 'serializable'], {
    description: 'range: whether a read needs a quorum or is served locally.',
    default: 'linearizable',
    needs: need.is('op', 'range'),
  }),
  keySize: field.bytes({
    description: 'Bytes of a key, prefix included.',
    default: '64',
    min: '1',
    max: '64KiB',
    needs: need.is('op', 'put', 'delete', 'range', 'txn', 'watch'),
  }),
  valueSize: field.distribution('bytes', {
    description: 'Bytes of a value.',
    default: '256',
    example: '{ lognormal: { p50: 1KiB, p99: 16KiB } }',
    needs: need.is('op', 'put', 'range', 'txn'),
  }),
  keySpace: field.integer({
    description: 'Number of distinct keys, chosen uniformly.',
    default: '10000',
    min: '1',
    max: '1000000000',
    example: '2000',
  }),
  prefix: field.string({
    description: 'Key prefix. Workloads with the same prefix use the same keys.',
    defaultNote: "/ followed by the workload's name",
    example: '/registry/pods',
  }),
  keysPerRequest: field.integer({
    description: 'range: keys returned per request. txn: operations per transaction.',
    default: '1',
    min: '1',
    max: '1000000',
    example: '500',
    needs: need.is('op', 'put', 'delete', 'range', 'txn'),
  }),
  compareFailure: field.ratio({
    description: 'txn: probability that the compare fails.',
    default: '0',
    min: '0',
    max: '1',
    example: '5%',
    only: ['txn'],
  }),
  streams: field.integer({
    description: 'watch: streams that the watchers share; 0: one for each watcher.',
    default: '0',
    min: '0',
    max: '1000000',
    only: ['watch'],
  }),
  ttl: field.duration({
    description: 'Time to live of the leases.',
    default: '60s',
    min: '1s',
    max: '100d',
    flag: 'etcdctl lease grant TTL',
    only: leaseOps,
  }),
  lease: field.string({
    description: 'Name of a lease workload. Each written key is attached to one of its leases.',
    defaultNote: 'no lease',
    example: 'agents',
    only: ['put', 'txn'],
  }),
  deadline: field.duration({
    description: 'Client timeout for a request.',
    default: '10s',
    min: '1ms',
    max: '1d',
    infinite: 'forever',
    flag: 'etcdctl --command-timeout',
    needs: need.where('an op other than watch', ({ own }) => own.op !== 'watch'),
  }),
  retries: field.integer({
    description: 'Maximum number of retries within the deadline.',
    default: '0',
    min: '0',
    max: '1000',
    needs: need.where('an op other than watch', ({ own }) => own.op !== 'watch'),
  }),
  retryBackoff: field.duration({
    description: 'Pause before a retry.',
    default: '25ms',
    min: '0s',
    max: '1d',
    flag: 'clientv3 backoffWaitBetween',
  }),
  start: field.duration({
    description: 'Start time of the workload.',
    default: '0s',
    min: '0s',
    max: '100d',
    example: '5s',
  }),
  stop: field.duration({
    description: 'When it ends.',
    default: 'forever',
    defaultNote: 'the horizon',
    infinite: 'forever',
    min: '0s',
    example: '50s',
  }),
  host: field.string({
    description: 'Host of the clients.',
    defaultNote: 'client, a host of 64 cores; host/0 with etcd.placement shared',
    example: 'node-a',
  }),
  maxInFlight: field.integer({
    description: 'Open loop: maximum requests in flight. Further requests are dropped and counted.',
    default: '10000',
    min: '1',
    max: '1000000',
  }),
};

export const workloadGroup: Group<typeof workloadFields> = {
  name: 'workload',
  description: 'One request type, sent by open-loop or closed-loop clients.',
  fields: workloadFields,
  choose: { among: ['rate', 'clients', 'clientsOf'], required: true, code: 'WT1105' },
};

export type WorkloadValue = ValueOf<typeof workloadFields>;
