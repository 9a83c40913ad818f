import { sum } from 'simple-statistics';
import { suite } from 'uvu';
import type { RunResult } from '../../src/run/result.ts';
import { HOLLOW_NODES, hollowPod } from '../support/hollow-cluster.ts';
import { casesOfLevel } from '../support/level.ts';
import { type MeasuredRow, measuredRows } from '../support/measured.ts';
import { resultOf } from '../support/result-of.ts';
import { assertTrials, TrialComparison } from '../support/trials.ts';

const test = suite('outages of a real cluster');
const FOLDER = new URL('../../validation/control-plane/', import.meta.url);
const TRIALS = 8;
/** The observation window of the real runs. */
const WINDOW_S = 130;
const STREAMS = 'apiserver_watch_list_duration_seconds';
const WATCH_GRACE = 'shutdown-watch-termination-grace-period';

/** The figure of each column of data/outages.csv. */
const HEADS = {
  exits: 'component exits',
  controllers_exit_s: 'controllers exit, s',
  scheduler_exit_s: 'scheduler exits, s',
  next_leader_s: 'next leader, s',
  nodes_unknown: 'nodes Unknown',
  first_unknown_s: 'first Unknown, s',
  last_taint_change_s: 'untainted, s',
  lease_writes: 'lease writes',
  pod_lists: 'pod lists',
  pod_streams: 'streamed pod lists',
} as const;
type Column = keyof typeof HEADS;
const columns = Object.keys(HEADS) as Column[];

const ROLL = ['restart: kube-apiserver/all, rolling: true'];
const nodesCut = (forS: number) => [
  `partition: [[node/node-0, node/node-1, node/node-2, node/node-3], [everything]], for: ${forS}s`,
];
const OUTAGES: Readonly<Record<string, readonly string[]>> = {
  roll: ROLL,
  'roll-watches-ended': ROLL,
  'nodes-cut-20s': nodesCut(20),
  'nodes-cut-90s': nodesCut(90),
  'host-cut': ['partition: [[control-plane/0], [everything]], for: 60s'],
  'other-host-cut': ['partition: [[control-plane/1], [everything]], for: 60s'],
  'server-frozen': ['pause: kube-apiserver/0, for: 60s'],
  'member-frozen': ['pause: etcd/0, for: 60s'],
  'other-member-frozen': ['pause: etcd/1, for: 65s'],
  'quorum-frozen': ['pause: etcd/1, for: 60s', 'pause: etcd/2, for: 60s'],
};

function run({ outage, version }: MeasuredRow, atS: number, seed: number): RunResult {
  const faults = OUTAGES[outage].map((fault, i) => `{ name: f${i}, at: ${atS}s, ${fault} }`);
  const flags = outage === 'roll-watches-ended' ? `${WATCH_GRACE}: 2s` : '';
  const pods = `replicas: 36, template: ${hollowPod('cpu: 1m')}`;
  return resultOf(`apiVersion: wavetank/v1alpha1
kind: Scenario
metadata: { name: measured }
warmup: ${atS}s
horizon: ${atS + WINDOW_S}s
seed: ${seed}
replications: 1
seriesInterval: 1m
faults: [${faults.join(', ')}]
etcd: { tls: false, version: "3.6", members: 3, disk: { fsync: { constant: 30us } } }
kubernetes:
  version: "${version}"
  controlPlane: { replicas: 3, cores: 2, memory: 24GiB }
  kubeAPIServer: { connectRetries: 0, extraArgs: { ${flags} } }
  nodeGroups: [{ ${HOLLOW_NODES}, count: 12, kubeProxy: { mode: none } }]
  objects: [{ kind: Deployment, name: base, service: ClusterIP, ${pods} }]
`);
}

/** Simulates one row of data/outages.csv. A value is undefined if its event did not occur. */
function simulated(row: MeasuredRow, trial: number): Record<Column, number | undefined> {
  const atS = 10 + 1.7 * trial;
  const { counters, events, tallies } = run(row, atS, trial + 1).metrics;
  const answered = (verb: string, resource: string) =>
    counters
      .filter(({ name, labels }) => name === 'apiserver_request_total' && labels.code === '200')
      .filter(({ labels }) => labels.verb === verb && labels.resource === resource)
      .reduce((total, { perSegment }) => total + sum([...perSegment]), 0);
  const times = (kind: string, subject = /./) =>
    events
      .filter((event) => event.kind === kind && subject.test(event.subject))
      .map(({ timeNs }) => timeNs / 1e9 - atS)
      .filter((afterS) => afterS >= 0);
  return {
    exits: times('exit', /^kube-(scheduler|controller-manager)/).length,
    controllers_exit_s: times('exit', /^kube-controller-manager/)[0],
    scheduler_exit_s: times('exit', /^kube-scheduler/)[0],
    next_leader_s: times('leading', /^kube-controller-manager\/[12]/)[0],
    nodes_unknown: times('nodeNotReady').length,
    first_unknown_s: times('nodeNotReady')[0],
    last_taint_change_s: times('nodeUntainted').at(-1),
    lease_writes: answered('PUT', 'leases'),
    pod_lists: answered('LIST', 'pods'),
    pod_streams: tallies
      .filter(({ name, labels }) => name === STREAMS && labels.resource === 'pods')
      .reduce((total, { perSegment }) => total + sum(perSegment.map((part) => part.total)), 0),
  };
}

test('the effects of each outage match real clusters', () => {
  const comparison = new TrialComparison('control-plane/outages');
  const all = measuredRows(new URL('data/outages.csv', FOLDER));
  const nameOf = ({ outage, version }: MeasuredRow) => `${outage}, ${version}`;
  const rows = casesOfLevel(all, (row) => nameOf(row) === 'host-cut, 1.34');
  for (const name of new Set(rows.map(nameOf))) {
    const runs = rows.filter((row) => nameOf(row) === name);
    const trials = Array.from({ length: TRIALS }, (_, trial) => simulated(runs[0], trial));
    for (const column of columns) {
      const predicted = trials.map((trial) => trial[column]);
      const real = runs.map((row) => (row[column] === '' ? undefined : Number(row[column])));
      comparison.add(name, HEADS[column], predicted, real);
    }
  }
  assertTrials(comparison);
});

test.run();
