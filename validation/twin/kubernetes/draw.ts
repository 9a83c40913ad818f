/**
 * Draws a small cluster with running workloads, and three changes of state. The horizon leaves
 * time to settle, so that the final objects do not depend on the speed of the machine.
 */
import { Dice, type Plain, parsed } from '../../../scripts/fuzz-draw.ts';
import { drawChange, drawOutage } from './draw-changes.ts';
import { drawPolicies, drawWorkload, some } from './draw-objects.ts';

const CHANGES_AT_S = [2, 12, 22];
const HORIZON_S = 85;

function nodeGroups(dice: Dice): Plain[] {
  const zones = dice.pick([['a'], ['a', 'b'], ['a', 'b', 'c']]);
  const joins = dice.chance(0.2) ? { joining: dice.int(1, 2), joinAt: '1s' } : {};
  const special = {
    labels: { pool: 'gpu' },
    extended: { 'example.com/gpu': 2 },
    taints: [{ key: 'gpu' }],
  };
  return [
    { name: 'worker', count: dice.int(3, 6), cpu: 4, zones, ...joins },
    ...(dice.chance(0.4) ? [{ name: 'gpu', count: 2, zones, ...special }] : []),
  ];
}

function controlPlane(dice: Dice): Plain {
  const webhook = {
    name: 'policy',
    kind: dice.pick(['validating', 'mutating']),
    resources: [dice.pick(['pods', 'pods', 'deployments'])],
    verbs: dice.pick([['create'], ['create', 'update'], ['delete']]),
    latency: dice.pick(['5ms', '100ms']),
    timeout: '1s',
    failurePolicy: dice.pick(['Fail', 'Fail', 'Ignore']),
  };
  const flags = some(dice, 0.2, {
    'kube-api-qps': '50',
    'max-endpoints-per-slice': '1000',
    'concurrent-replicaset-syncs': '1',
    'node-eviction-rate': '1',
  });
  return {
    version: '1.34',
    controlPlane: { topology: 'external' },
    kubeControllerManager: { extraArgs: { 'node-monitor-grace-period': '20s', ...flags } },
    ...some(dice, 0.25, {
      kubeAPIServer: { webhooks: [webhook] },
      kubeScheduler: { config: { clientConnection: { qps: 10, burst: 10 } } },
    }),
  };
}

export function draw(seed: string): Plain {
  const dice = new Dice(seed);
  const workloads = ['web', 'db', 'api']
    .slice(0, dice.int(1, 3))
    .map((name) => drawWorkload(dice, name, true));
  const objects = [
    { kind: 'StorageClass', name: 'standard' },
    { kind: dice.pick(['ConfigMap', 'Secret']), name: 'data', copies: 20, size: '20KB' },
    ...workloads,
    ...drawPolicies(dice, workloads),
  ];
  const kubernetes = { ...controlPlane(dice), nodeGroups: nodeGroups(dice), objects };
  const etcd = {
    version: '3.4',
    tls: false,
    members: dice.pick([1, 1, 1, 3]),
    disk: { fsync: dice.pick(['1ms', '10ms']) },
  };
  const scenarioWith = (events: readonly Plain[]): Plain => ({
    apiVersion: 'wavetank/v1alpha1',
    kind: 'Scenario',
    metadata: { name: seed },
    horizon: `${HORIZON_S}s`,
    warmup: '0s',
    etcd,
    kubernetes: { ...kubernetes, load: events.filter((event) => 'start' in event) },
    faults: events.filter((event) => 'at' in event),
  });
  const events: Plain[] = [];
  const add = (drawn: Plain[]): boolean => {
    const named = drawn.map((event, i) => ({ name: `step${events.length + i}`, ...event }));
    const isValid = named.length > 0 && parsed(scenarioWith([...events, ...named])) !== null;
    if (isValid) events.push(...named);
    return isValid;
  };
  if (parsed(scenarioWith([])) === null) return scenarioWith([]);
  for (const atS of CHANGES_AT_S) {
    while (!add(drawChange(dice, atS, dice.pick(workloads), objects[1].kind)));
  }
  if (dice.chance(0.5)) add([drawOutage(dice, etcd.members, 'kubeAPIServer' in kubernetes)]);
  return scenarioWith(events);
}
