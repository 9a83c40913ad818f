/**
 * Restarts targets at once or one at a time, and rolls control-plane hosts as installers do.
 *
 * Not modelled: a surge machine, a change of version or flags, and the drain of a host's pods.
 *
 * Sources: kubeadm app/phases/upgrade/staticpods.go, Talos pkg/cluster/kubernetes/talos_managed.go,
 * cluster-api#10934.
 */
import { isHostRoll } from '../../spec/objects/index.ts';
import type { ProcessAction } from '../../spec/scenario/index.ts';
import type { Host } from '../machine/index.ts';
import type { FaultHandlers } from './handler.ts';
import { membersOn, processesOn } from './machines.ts';
import { maintenanceStep } from './maintenance-step.ts';
import { restart } from './process.ts';
import { isReady, watchRestart } from './readiness.ts';
import { type FaultScript, runScript, sleep, waitUntil } from './script.ts';
import { hostsOf, kubernetesOf, nameOf, resolveTargets, type Target } from './targets.ts';
import type { FaultWorld } from './world.ts';

type Restart = Extract<ProcessAction, { readonly kind: 'restart' }>;

/** How long an operator waits for a target. */
const TARGET_NS_MAX = 600e9;
/** How long kubeadm waits for a static pod. */
const POD_NS_MAX = 300e9;

export const restartFaults: FaultHandlers<'restart'> = {
  restart: (action, world, _, fault) => {
    const targets = resolveTargets(action.target, world, action.part);
    if (isHostRoll(action)) {
      const script = rollHosts(hostsOf(targets, world), action, world);
      maintenanceStep(fault, world, [runScript(script, world)]);
    } else if (action.rolling) {
      const state = runScript(restartEach(targets, action, world), world);
      world.ends.set(fault, () => state.failure === '');
    } else {
      const watches = targets.map((one) => watchRestart(one, world));
      for (const one of targets) restart(one, action.graceful, world);
      world.ends.set(fault, () => watches.map((isBack) => isBack()).every(Boolean));
    }
    return null;
  },
};

function* restartOne(
  target: Target,
  { graceful }: Restart,
  world: FaultWorld,
  limitNs: number,
): FaultScript {
  const isBack = watchRestart(target, world);
  restart(target, graceful, world);
  return yield* waitUntil(isBack, limitNs, `${nameOf(target)} is not ready`);
}

/** The operator goes on after a target that does not return. */
function* restartEach(targets: readonly Target[], action: Restart, world: FaultWorld): FaultScript {
  for (const one of targets) yield* restartOne(one, action, world, TARGET_NS_MAX);
  return '';
}

/** An installer stops at the first step that fails. */
function* rollHosts(hosts: readonly Host[], action: Restart, world: FaultWorld): FaultScript {
  for (const step of stepsOf(hosts, action, world)) {
    const failure = yield* step;
    if (failure !== '') return failure;
  }
  return '';
}

function stepsOf(hosts: readonly Host[], action: Restart, world: FaultWorld): FaultScript[] {
  if (action.strategy === 'replace')
    return hosts.flatMap((host) => [
      ...hosts.map((one) => awaitHost(one, world)),
      replace(host, action, world),
    ]);
  if (action.strategy === undefined)
    return hosts.map((host) => restartOne({ kind: 'host', host }, action, world, TARGET_NS_MAX));
  const { distribution } = kubernetesOf(world).scenario;
  const upgrade = (one: Target): FaultScript => restartOne(one, action, world, POD_NS_MAX);
  if (distribution === 'talos') {
    const pods = hosts
      .flatMap((host) => processesOn(host, world))
      .filter(({ kind }) => kind !== 'member');
    const componentOf = (one: Target): string => nameOf(one).split('/')[0];
    return [...new Set(pods.map(componentOf))].flatMap((name) =>
      pods.filter((one) => componentOf(one) === name).map(upgrade),
    );
  }
  return hosts.flatMap((host) => {
    const processes = processesOn(host, world);
    if (distribution !== 'k3s') return processes.map(upgrade);
    // The exit of one part restarts all of k3s.
    return [...processes.slice(0, 1).map(upgrade), awaitHost(host, world)];
  });
}

function awaitHost(host: Host, world: FaultWorld): FaultScript {
  const isUp = (): boolean => isReady({ kind: 'host', host }, world);
  return waitUntil(isUp, TARGET_NS_MAX, `${host.name} is not ready`);
}

/** Cluster API with `maxSurge: 0`. The new machine takes the name of the old one. */
function* replace(host: Host, action: Restart, world: FaultWorld): FaultScript {
  const members = membersOn(host, world).filter(({ member }) => member.inCluster);
  let hasMachine = false;
  const changes = members.map(({ cluster, member }) =>
    cluster.operations.replaceMachine(member.index, () => hasMachine),
  );
  while (members.some(({ member }) => member.inCluster)) yield changes[0].obstacle;
  yield* sleep(action.deleteAfterNs ?? 0, `${host.name} is being deleted`);
  restart({ kind: 'host', host }, action.graceful, world);
  yield* waitUntil(() => host.state === 'down', Infinity, `${host.name} is shutting down`);
  yield* waitUntil(() => host.state === 'up', Infinity, `${host.name} is booting`);
  hasMachine = true;
  for (const change of changes) {
    while (change.failure === null) yield change.obstacle;
    if (change.failure !== '') return change.failure;
  }
  return yield* awaitHost(host, world);
}
