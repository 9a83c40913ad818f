/**
 * Runs a rolling restart, as operators and `kubeadm upgrade` do: each target restarts only when the
 * previous one is ready.
 */
import { kubernetesOf, type Target } from './targets.ts';
import type { FaultWorld } from './world.ts';

/** How often the operator looks, and how long a process takes at most to notice its signal. */
const LOOK_NS = 1e9;
/** After so many looks the operator goes on: it will not come. */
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

/** A leader of etcd hands over first, and may then be down and back between two looks. */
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
      // Named one by one: none comes after it.
      return true;
  }
}
