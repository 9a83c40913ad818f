/**
 * Injects etcd disaster recovery procedures: restoring a snapshot, replacing a member, and
 * upgrading all members. Memory faults and noisy neighbours are in resources.ts.
 *
 * A restore follows the Kubernetes documentation (Operating etcd clusters, Restoring an etcd
 * cluster). The API servers, scheduler and controller managers are stopped first, and started when
 * etcd is serving again. Kubelets and other clients keep running with their cached state. Each step
 * can be skipped.
 */
import { NS_PER_S } from '../../engine/core/index.ts';
import type { DisasterAction, FaultScenario } from '../../spec/scenario/index.ts';
import type { EtcdCluster, StoreSnapshot } from '../etcd/index.ts';
import type { FaultHandlers, Undo } from './handler.ts';
import { maintenanceStep } from './maintenance-step.ts';
import { kill } from './process.ts';
import { resourceFaults } from './resources.ts';
import { clusterOf, resolveTargets } from './targets.ts';
import type { FaultWorld } from './world.ts';

/** Interval at which the operator polls for etcd, and then the API, to recover. */
const LOOK_NS = 50e6;
const LOOKS_MAX = (6 * 3600 * NS_PER_S) / LOOK_NS;
const NO_SNAPSHOT = 'there is no snapshot';

type Restore = Extract<DisasterAction, { readonly kind: 'restoreSnapshot' }>;

export const disasterFaults: FaultHandlers<DisasterAction['kind']> = {
  ...resourceFaults,

  restoreSnapshot: (action, world, _, fault) => {
    const cluster = clusterOf(action.target, world);
    const snapshot = Number.isNaN(action.ageNs)
      ? cluster.recovery.last
      : (world.snapshots.get(keyOf(action))?.shift() ?? null);
    if (snapshot === null) {
      world.event('restore', action.target, NO_SNAPSHOT);
      maintenanceStep(fault, world, [
        { obstacle: '', noSpareNs: 0, failure: NO_SNAPSHOT, onEnd: () => {} },
      ]);
    } else restore(cluster, snapshot, action, world, fault);
    return null;
  },

  replaceMember: ({ target, learner }, world, _, fault) => {
    const operations = resolveTargets(target, world).flatMap((one) =>
      one.kind === 'member' ? one.cluster.operations.replaceMember(one.member.index, learner) : [],
    );
    maintenanceStep(fault, world, operations);
    return null;
  },

  upgradeEtcd: ({ version, stoppedForNs }, world, _, fault) => {
    const upgrades = [world.etcd, world.eventsEtcd].flatMap(
      (cluster) => cluster?.operations.upgrade(version, stoppedForNs) ?? [],
    );
    world.ends.set(fault, () => upgrades.every(({ failure }) => failure === ''));
    return null;
  },
};

/** Counts the keys lost in etcd restores. The metric appears with the first restore. */
export function watchRestores({ ctx, etcd, eventsEtcd }: FaultWorld): void {
  for (const [name, cluster] of [
    ['etcd', etcd],
    ['etcd-events', eventsEtcd],
  ] as const) {
    cluster?.recovery.onRestored(({ keysLost }) => {
      const lost = ctx.metrics.counter(
        'wavetank_etcd_keys_lost_total',
        { etcd: name },
        { help: 'Keys lost through data loss or a snapshot restore.' },
      );
      lost.add(keysLost);
    });
  }
}

/**
 * Schedules a snapshot `ageNs` before each restore fault. If that time is before the run, the
 * snapshot holds the initial state.
 */
export function planSnapshots(faults: readonly FaultScenario[], world: FaultWorld): void {
  const { horizonNs } = world.ctx.sim;
  for (const { action, atNs, everyNs, times } of faults) {
    if (action.kind !== 'restoreSnapshot' || Number.isNaN(action.ageNs)) continue;
    for (let i = 0; i < times; i++) {
      const restoreNs = atNs + i * everyNs;
      if (restoreNs >= horizonNs) break;
      const takenNs = Math.max(0, restoreNs - action.ageNs);
      world.after(takenNs, () => take(action, world));
      if (everyNs === 0) break;
    }
  }
}

function take(action: Restore, world: FaultWorld): void {
  const snapshot = clusterOf(action.target, world).recovery.capture();
  const key = keyOf(action);
  const known = world.snapshots.get(key);
  if (known === undefined) world.snapshots.set(key, [snapshot]);
  else known.push(snapshot);
}

/** Key of a snapshot queue. Restores with the same target and age consume it in order. */
function keyOf({ target, ageNs }: Restore): string {
  return `${target}/${ageNs}`;
}

function restore(
  cluster: EtcdCluster,
  snapshot: StoreSnapshot,
  { target, bytesPerSecond, bumpRevision, restarts }: Restore,
  world: FaultWorld,
  fault: FaultScenario,
): void {
  const { nowNs } = world.ctx.sim;
  const starts = stop(restarts, world);
  cluster.recovery.restore(snapshot, { bytesPerSecond, bumpRevision });
  const step = maintenanceStep(fault, world, [cluster.operations.awaitRestore(target)]);
  const end = world.kubernetes && step.part('no API server is ready');
  const tell = () => {
    end?.('');
    const seconds = (world.ctx.sim.nowNs - nowNs) / NS_PER_S;
    world.event('recovered', target, `${seconds} s after the restore began`);
    world.ctx.metrics
      .tally(
        'wavetank_restore_duration_seconds',
        { target },
        {
          help: 'Time from the start of a restore until etcd has a leader and an API server is ready.',
        },
      )
      .record(world.ctx.sim.nowNs - nowNs);
  };
  const serves = () =>
    !cluster.recovery.isRestoring && cluster.members[cluster.leaderIndex].isLeader;
  when(serves, world, () => {
    for (const start of starts) start?.();
    when(() => apiIsReady(world), world, tell);
  });
}

function stop(restarts: Restore['restarts'], world: FaultWorld): (Undo | null)[] {
  if (restarts === 'none' || world.kubernetes === null) return [];
  const names = ['kube-apiserver/all'];
  if (restarts === 'controlPlane') {
    names.push('kube-scheduler/all', 'kube-controller-manager/all', 'cloud-controller-manager/all');
  }
  const { horizonNs } = world.ctx.sim;
  return names
    .flatMap((name) => resolveTargets(name, world))
    .map((target) => kill(target, world, horizonNs, false));
}

function apiIsReady({ kubernetes }: FaultWorld): boolean {
  return kubernetes === null || kubernetes.servers.replicas.some((server) => server.isReady);
}

/** Polls `holds`, and calls `act` when it is true. */
function when(holds: () => boolean, world: FaultWorld, act: () => void): void {
  let looks = 0;
  const look = (): void => {
    if (holds()) act();
    else if (++looks < LOOKS_MAX) world.after(LOOK_NS, look);
  };
  look();
}
