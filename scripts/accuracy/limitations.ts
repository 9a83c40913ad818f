/**
 * How far each kind of question can be trusted. scripts/generate-accuracy.ts writes the page of
 * limitations, the README's grades and the scores of docs/accuracy.md from it.
 */

import type { Bias } from '../../spec/scenario/index.ts';
import { MEASURED_RANGE, rangeText } from '../../src/explain/notes/measured-range.ts';

const range = (quantity: keyof typeof MEASURED_RANGE): string =>
  rangeText(MEASURED_RANGE[quantity]);

export interface Limitation {
  readonly question: string;
  /** The name of its row among the scores. */
  readonly topic: string;
  /** The heading of its evidence in docs/accuracy.md, as an anchor. */
  readonly section: string;
  readonly bias: Bias;
  readonly measured: string;
  /** What to do outside the measured range, or if the error could turn the verdict. */
  readonly outside: string;
}

export interface Unscored
  extends Pick<Limitation, 'question' | 'topic' | 'section' | 'measured' | 'outside'> {
  readonly known: string;
}

export const LIMITATIONS = {
  disk: {
    question: 'How slow may the disk be?',
    topic: 'slow disks',
    section: 'slow-disks-and-distant-members',
    bias: 'optimistic',
    measured: 'fsyncs up to 215 ms; no NFS',
    outside: 'use the value after "Plan for", which has a margin',
  },
  link: {
    question: 'How far apart may etcd members be?',
    topic: 'distant members',
    section: 'slow-disks-and-distant-members',
    bias: 'optimistic',
    measured: 'round trips up to 241 ms',
    outside: 'beyond the measured range, test real members',
  },
  transfer: {
    question: 'How long do lists and snapshots take on a long or lossy link?',
    topic: 'long or lossy links',
    section: 'long-and-lossy-links',
    bias: 'optimistic',
    measured: `round trips ${range('clientRtt')}, random loss up to 30 %`,
    outside: 'time a large list and a snapshot on the real link',
  },
  clock: {
    question: 'What does a wrong clock break?',
    topic: 'wrong clocks',
    section: 'clock-skew',
    bias: 'pessimistic',
    measured: 'offsets, steps and drift of etcd and Kubernetes hosts, up to 31 days',
    outside: 'add your tokens and Jobs to the scenario; check other software yourself',
  },
  scheduler: {
    question: 'How fast does the scheduler bind pods?',
    topic: 'scheduling rate',
    section: 'the-scheduler',
    bias: 'unknown',
    measured: '2 cores, and reports of up to 30,000 nodes',
    outside: 'measure the rate on one of your hosts',
  },
  failover: {
    question: 'Does it survive an upgrade or a lost host, and how long is the outage?',
    topic: 'failovers',
    section: 'replicated-control-planes',
    bias: 'unknown',
    measured: '3 hosts behind HAProxy; no distribution, cloud balancer or DNS',
    outside: 'rehearse: a hang of 10 s passes, but can cost leases',
  },
  memory: {
    question: 'How much memory per host, without an import?',
    topic: 'memory, no import',
    section: 'published-clusters',
    bias: 'optimistic',
    measured: 'mostly API servers, up to 1,000 nodes',
    outside: 'order what `size` plans',
  },
  cpu: {
    question: 'How much CPU per host, without an import?',
    topic: 'CPU, no import',
    section: 'published-clusters',
    bias: 'optimistic',
    measured: 'API servers: use up to 57 nodes, requests up to 250',
    outside: 'order what `size` plans',
  },
  growth: {
    question: 'What does an imported cluster need after growth?',
    topic: 'growth after an import',
    section: 'forecasts-of-real-clusters',
    bias: 'unknown',
    measured: `growth ${range('growth')}, to 150 nodes`,
    outside: 'import again as you grow',
  },
  rate: {
    question: 'What is the highest request rate?',
    topic: 'highest request rate',
    section: 'a-cluster-with-operators',
    bias: 'optimistic',
    measured: 'an API server with 1 core',
    outside: 'use the rate after "Plan for", which has a margin',
  },
  nodes: {
    question: 'Does it hold with thousands of nodes and their pods?',
    topic: 'thousands of nodes',
    section: 'thousands-of-nodes-on-real-programs',
    bias: 'optimistic',
    measured: `${range('nodes')} fake nodes`,
    outside: 'add the margin of `size`, and load-test large hosts',
  },
  restart: {
    question: 'How soon is the only API server ready after a restart?',
    topic: 'API server restart',
    section: 'thousands-of-nodes-on-real-programs',
    bias: 'unknown',
    measured: '180 to 5,000 nodes',
    outside: 'stay below the nodes that `capacity` plans, or run three servers',
  },
  overload: {
    question: 'Does it recover from an overload?',
    topic: 'overload',
    section: 'herds-and-retry-storms',
    bias: 'unknown',
    measured: 'an API server with 1 or 2 cores',
    outside: 'test the recovery on the real cluster',
  },
  benchmark: {
    question: 'What will kube-burner or ClusterLoader2 report?',
    topic: 'benchmarks',
    section: 'benchmarks-of-the-real-tools',
    bias: 'optimistic',
    measured: '9 workloads',
    outside: 'compare two runs, and confirm on a real cluster',
  },
  operator: {
    question: 'How long do operators and training jobs take?',
    topic: 'operators',
    section: 'operators-jobset-and-kueue',
    bias: 'optimistic',
    measured: '1,000 pods, paced by rate limits',
    outside: 'take the time as a lower bound',
  },
  maintenance: {
    question: 'How long does it take to replace, defragment or restore etcd members?',
    topic: 'etcd maintenance',
    section: 'etcd-maintenance',
    bias: 'unknown',
    measured: 'etcd 3.4 with up to 1 GB, on a RAM disk',
    outside: 'rehearse it on your disks',
  },
  gate: {
    question: 'Does the gate stop a harmful commit?',
    topic: 'harmful commits stopped',
    section: 'ci-gate',
    bias: 'optimistic',
    measured: 'public repositories, assumed nodes',
    outside: 'test your containers elsewhere; review what is not judged',
  },
} as const satisfies Readonly<Record<string, Limitation>>;

/** Questions that have no batch of blind cases of their own. */
export const WITHOUT_BLIND_ERROR: readonly Unscored[] = [
  {
    question: 'How many writes does etcd alone serve, as in `etcdctl check perf`?',
    topic: "etcd's throughput",
    section: 'etcd',
    known: 'within a few percent; optimistic on a busy CPU or many cores',
    measured: `${range('clients')} clients and mostly values of up to 1 KiB, without TLS`,
    outside: 'calibrate with your fio run; take a rate near the limit as an upper bound',
  },
  {
    question: 'When does etcd elect a leader, and which timeouts should I set?',
    topic: 'elections',
    section: 'etcd',
    known: 'the median outage is nearly always within tolerance',
    measured: `3 members, election timeouts of ${range('electionTimeout')}, mostly 1 s`,
    outside: "give etcd's metrics as `disk`, and `compare` the timeouts",
  },
  {
    question: 'What if an etcd member, leader or follower, is slow, stalls or defragments?',
    topic: 'slow etcd members',
    section: 'drawn-scenarios',
    known: '16 of 17 mixed blind cases had the real elections and errors; one was optimistic',
    measured: '1, 3 or 5 members with up to 6 MB; faults of up to 5 s; light load',
    outside: 'rehearse a stall near the election timeout or 10 s',
  },
  {
    question: 'Which nodes and pods are lost in a partition or a crash, and when?',
    topic: 'lost nodes and pods',
    section: 'drawn-scenarios',
    known:
      '31 of 33 mixed blind cases had the real outcome; a failed zone is evicted a little early',
    measured: 'zones of up to 51 nodes; one run each',
    outside: 'trust the counts; for the recovery of a large cluster, use the row on overloads',
  },
  {
    question: 'How large does the database get, and when is the quota reached?',
    topic: 'database size',
    section: 'public-reports',
    known: 'optimistic: with large values, a real file grew to 3.5 times its data',
    measured: 'runs of minutes; no separate etcd for Events',
    outside: 'import the real size; with large values, allow 3.5 times the data',
  },
  {
    question: 'How long do pods with affinity, spread, volumes or priorities wait to be scheduled?',
    topic: 'placement',
    section: 'the-scheduler',
    known:
      'the same nodes are chosen; preemption is up to 1.8 times too cheap, and waits up to 1.7 times too long',
    measured: 'the default profile and node sampling; waits on 20 nodes',
    outside: 'trust the order of two settings only if they differ by a factor of two',
  },
  {
    question: 'How much memory and how many IOPS does etcd need?',
    topic: "etcd's memory and IOPS",
    section: 'block-writes',
    known: 'within tolerance, with the mapped database',
    measured: 'block writes up to 300 nodes, memory up to 5,000',
    outside: 'order what `size` plans, and import the cluster once it runs',
  },
  {
    question:
      'Anything else that is simulated, such as webhooks, joining nodes, DNS or network plugins',
    topic: 'anything else',
    section: 'public-reports',
    known: 'half of new public reports were reproduced; the rest were worse in reality',
    measured: 'single reports',
    outside: 'only compare two settings, and confirm on a real cluster',
  },
];
