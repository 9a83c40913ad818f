/** Notes where a real maintenance step of etcd differs from the simulated one. */
import { maintenanceSteps } from '../../../spec/objects/index.ts';
import type { Scenario } from '../../../spec/scenario/index.ts';
import type { Finding, NoteCode } from './note.ts';

export function maintenanceFindings(point: number, scenario: Scenario): Finding[] {
  const kinds = [...maintenanceSteps(scenario).values()].map(({ action }) => action.kind);
  const findings: Finding[] = [];
  const about = { subject: '', point, weight: 0 };
  const joins = kinds.includes('addMember') || kinds.includes('replaceMember');
  if (joins || kinds.includes('restoreSnapshot')) {
    const message =
      'Maintenance times are those of a script. Add the time to notice a failure, provide a machine and fetch a backup.';
    findings.push({ ...about, code: 'maintenance-script', bias: 'optimistic', message, hint: '' });
  }
  if (kinds.includes('restoreSnapshot')) {
    const message = 'Real restores of many keys were up to 30 % faster than simulated.';
    findings.push({ ...about, code: 'restore-index', bias: 'pessimistic', message, hint: '' });
  }
  return findings;
}

export function lostDataFindings(point: number, { etcd, faults }: Scenario): Finding[] {
  const isWiped = faults.some(({ action }) => action.kind === 'kill' && action.loseData);
  if (!isWiped || etcd.members.length === 1) return [];
  const code: NoteCode = 'lost-data';
  const message =
    "An etcd member without data starts with flags that list all members. kubeadm's first member lists only itself, and would form a second cluster.";
  const hint = 'Replace such a member before it starts.';
  return [{ code, subject: '', point, weight: 0, bias: 'optimistic', message, hint }];
}
