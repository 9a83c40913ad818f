/** Draws loads, which have `start`, and faults, which have `at`. The caller drops invalid ones. */
import type { Dice, Plain } from '../../../scripts/fuzz-draw.ts';
import { kindIs } from '../../../spec/objects/index.ts';
import { type DrawnWorkload, drawTemplate, drawWorkload, some } from './draw-objects.ts';

function drawCommand(dice: Dice, { kind, name, namespace }: DrawnWorkload): string {
  const object = `${kind.toLowerCase()}/${name} -n ${namespace}`;
  return dice.pick([
    `delete pods -l app=${name} -n ${namespace}`,
    `delete pods -l app=${name} -n ${namespace} --force --grace-period=0`,
    `delete ${object} --cascade=${dice.pick(['foreground', 'orphan'])}`,
    `delete namespace ${namespace}`,
    ...(kindIs(kind, 'rolling')
      ? [`rollout restart ${object}`, `rollout status ${object} --timeout=40s`]
      : []),
    ...(kindIs(kind, 'replicated') ? [`scale ${object} --replicas=${dice.int(0, 4)}`] : []),
  ]);
}

/** Loads that are large enough for counts above 100. */
function drawBulk(dice: Dice, atS: number, dataKind: string): Plain {
  const stop = `${atS + 8}s`;
  const template = { cpu: '1m', memory: '1MiB' };
  const large = { name: `bulk${atS}`, namespace: 'bulk', template };
  const verb = dice.pick(['get', 'list', 'patch', 'create']);
  const rate = verb === 'list' ? '5/s' : '25/s';
  return dice.pick([
    { create: { ...large, replicas: 110, service: 'ClusterIP' } },
    { create: { ...large, copies: 30, replicas: 2 }, rate: '10/s' },
    { create: { ...large, kind: 'Job', replicas: 60, template: { ...template, runsFor: '2s' } } },
    { stop, churn: { pods: '8/s', replicas: 4, lifetime: '6s', namespaces: 2, template } },
    { stop, requests: { verb, resource: `${dataKind.toLowerCase()}s`, rate } },
  ]);
}

export function drawChange(
  dice: Dice,
  atS: number,
  workload: DrawnWorkload,
  dataKind: string,
): Plain[] {
  const start = `${atS}s`;
  const at = start;
  const target = workload.name;
  const node = `node/worker-${dice.int(0, 2)}`;
  const neverReady = { cpu: '10m', readinessProbe: '1s', readyAfter: '1h' };
  const drainFlags = { disableEviction: true, force: false, ignoreDaemonSets: false, grace: '1s' };
  const orphan = `delete ${workload.kind.toLowerCase()}/${target} -n ${workload.namespace} --cascade=orphan`;
  const choices: (() => Plain[])[] = [
    () => [{ start, create: drawWorkload(dice, `new${atS}`, false) }],
    () => [{ start, create: drawWorkload(dice, `new${atS}`, false) }],
    () => [{ start, ...drawBulk(dice, atS, dataKind) }],
    () => [{ start, ...drawBulk(dice, atS, dataKind) }],
    () => [{ start, scale: { target, replicas: dice.int(0, 5) } }],
    () => [{ start, rollout: { target } }],
    () => [{ start, rollout: { target, template: dice.pick([drawTemplate(dice), neverReady]) } }],
    () => [{ start, [dice.pick(['delete', 'delete', 'patch', 'read'])]: { target } }],
    () => [
      { start, ...dice.pick([{ delete: { target } }, { kubectl: orphan }]) },
      { start: `${atS + 7}s`, create: workload },
    ],
    () => [{ start, kubectl: drawCommand(dice, workload) }],
    () => [{ start, kubectl: drawCommand(dice, workload) }],
    () => [{ at, drain: node, ...some(dice, 0.15, { ...drainFlags, for: '25s' }) }],
    () => [{ at, cordon: dice.pick([node, 'nodes/worker']), ...some(dice, 0.5, { for: '15s' }) }],
    () => [{ at, kill: node, ...some(dice, 0.5, { for: dice.pick(['3s', '40s']) }) }],
    () => [
      { at, clockStep: node, by: dice.pick(['10m', '-10m']) },
      { start: `${atS + 1}s`, rollout: { target } },
    ],
  ];
  return dice.pick(choices)();
}

/** A failure in the control plane. One that stops the API begins after the last load has ended. */
export function drawOutage(dice: Dice, members: number, hasWebhook: boolean): Plain {
  const at = `${dice.pick([1, 3, 13, 23])}s`;
  if (hasWebhook) {
    return {
      at,
      webhook: 'policy',
      outage: dice.pick(['refused', 'timeout', 'error']),
      ...some(dice, 0.6, { for: '15s' }),
    };
  }
  const component = dice.pick(['kube-scheduler/0', 'kube-controller-manager/0']);
  const ofMembers = [
    { at: '32s', kill: 'etcd/leader', for: '5s' },
    { at: '32s', replaceMember: 'etcd/2' },
    { at, delay: ['etcd/leader', 'etcd/followers'], add: '40ms', for: '20s' },
  ];
  return dice.pick<Plain>([
    { at, kill: component },
    { at, restart: component },
    { at, pause: component, for: dice.pick(['3s', '15s']) },
    { at: '32s', kill: 'kube-apiserver/0', for: '12s' },
    {
      at: '32s',
      pause: dice.pick(['kube-apiserver/0', 'etcd/all']),
      for: dice.pick(['3s', '15s']),
    },
    { at, slowDisk: 'etcd/all', fsync: '50ms', for: '20s' },
    { at, ...dice.pick([{ defrag: 'etcd/0' }, { compact: 0 }]) },
    ...(members > 1 ? ofMembers : []),
  ]);
}
