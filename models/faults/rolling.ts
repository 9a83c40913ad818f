/**
 * Runs a rolling restart, as operators and `kubeadm upgrade` do: each target restarts only when the
 * previous one is ready.
 */
import { kubernetesOf, type Target } from './targets.ts';
import type { FaultWorld } from './world.ts';

/** The operator's polling interval, and the longest a process takes to react to a signal. */
const LOOK_NS = 1e9;
/** After this many polls, the operator gives up on a target and restarts the next. */
const LOOKS_MAX = 600;

export function rollingRestart(
  targets: readonly Target[],
  restart: (target: Target) => void,
  world: FaultWorld,
): void {
  let index = 0;
  let looks = 0;
  let wasDown = false;
  let life = 0;
  const look = () => {
    const target = targets[index];
    const ready = isReady(target, world);
    wasDown ||= !ready || lifeOf(target) !== life;
    looks++;
    if ((wasDown && ready) || looks >= LOOKS_MAX) next();
    else world.after(LOOK_NS, look);
  };
  const begin = () => {
    looks = 0;
    life = lifeOf(targets[index]);
    restart(targets[index]);
    wasDown = !isReady(targets[index], world);
    world.after(LOOK_NS, look);
  };
  const next = () => {
    index++;
    if (index < targets.length) begin();
  };
  if (targets.length > 0) begin();
}

/** Detects restarts between polls: an etcd leader transfers leadership before it goes down. */
function lifeOf(target: Target): number {
  return target.kind === 'member' ? target.member.process.incarnation : 0;
}

function isReady(target: Target, world: FaultWorld): boolean {
  switch (target.kind) {
    case 'member':
      return target.member.isReady;
    case 'apiServer':
      return target.server.isReady;
    case 'component':
      return target.component.process.isRunning;
    case 'host':
      return target.host.state === 'up';
    case 'node':
    case 'kubelet':
      return kubernetesOf(world).nodes.stateOf(target.node) === 'up';
    case 'proxy':
    case 'runtime':
      // These are always single targets, so no later restart waits for them.
      return true;
  }
}
