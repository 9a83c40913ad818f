/** Notes where a real maintenance step of etcd differs from the simulated one. */

import { maintenanceSteps } from '../../../spec/objects/index.ts';
import type { Scenario } from '../../../spec/scenario/index.ts';
import type { FoundNote, NotedPoint } from './note.ts';

function hasStep(scenario: Scenario, ...kinds: readonly string[]): boolean {
  return [...maintenanceSteps(scenario).values()].some(({ action }) => kinds.includes(action.kind));
}

export function maintenanceScript({ scenario }: NotedPoint): FoundNote[] {
  if (!hasStep(scenario, 'addMember', 'replaceMember', 'restoreSnapshot')) return [];
  const message =
    'Maintenance times are those of a script. Add the time to notice a failure, provide a machine and fetch a backup.';
  return [{ bias: 'optimistic', message }];
}

export function restoreIndex({ scenario }: NotedPoint): FoundNote[] {
  const message = 'Real restores of many keys were up to 30 % faster than simulated.';
  return hasStep(scenario, 'restoreSnapshot') ? [{ bias: 'pessimistic', message }] : [];
}

export function lostData({ scenario: { etcd, faults } }: NotedPoint): FoundNote[] {
  const isWiped = faults.some(({ action }) => action.kind === 'kill' && action.loseData);
  if (!isWiped || etcd.members.length === 1) return [];
  const message =
    "An etcd member without data starts with flags that list all members. kubeadm's first member lists only itself, and would form a second cluster.";
  const hint = 'Replace such a member before it starts.';
  return [{ bias: 'optimistic', message, hint }];
}
