/** The part of `wavetank review` that asks whether a cluster recovers from a stall and a herd. */

import type { Scenario } from '../../../spec/scenario/index.ts';
import { RECOVERY_WAIT_S, runUntilRecovery } from '../../assess/faults/recovery.ts';
import type { Study } from '../../assess/study.ts';
import type { DrillChoices } from './drills.ts';
import type { TriedShock } from './result.ts';

const WARMUP_S = 5;
const AT_S = 15;
const AFTER_THE_RUN = '1h';
/** Long enough for calls to time out, and too short for a probe to kill anything. */
const STALL_S = 10;

interface Shock {
  readonly name: string;
  readonly set: readonly string[];
  readonly lastsS: number;
}

function shocksOf({ kubernetes }: Scenario): Shock[] {
  if (kubernetes === null) return [];
  const fault = (fields: string): string[] => [`faults=[{ at: ${AT_S}s, ${fields} }]`];
  const { agents, written } = kubernetes;
  // The agents of a `production` profile follow those of the file, and have no fields to set.
  const restarts = agents
    .slice(0, Array.isArray(written.agents) ? written.agents.length : 0)
    .flatMap(({ start, process }, i) => [
      `kubernetes.agents.${i}.${start ? 'start' : 'restartAt'}=${AT_S}s`,
      ...(start && process ? [`kubernetes.agents.${i}.restartAt=${AFTER_THE_RUN}`] : []),
      ...(start?.overNs || process?.restartOverNs ? [`kubernetes.agents.${i}.startOver=0s`] : []),
    ]);
  const herd = { name: 'all agents restart at once', set: ['faults=[]', ...restarts], lastsS: 0 };
  return [
    {
      name: `etcd stalls for ${STALL_S} s`,
      set: fault(`name: stall, pause: etcd/all, for: ${STALL_S}s`),
      lastsS: STALL_S,
    },
    {
      name: 'all API servers crash, and all clients reconnect',
      set: fault('name: crash, kill: kube-apiserver/all'),
      lastsS: 0,
    },
    ...(restarts.length > 0 ? [herd] : []),
  ];
}

/** `read` returns null for settings that the scenario does not allow. */
export async function tryShocks(
  scenario: Scenario,
  read: DrillChoices['read'],
  study: Study,
): Promise<TriedShock[]> {
  const tried: TriedShock[] = [];
  for (const { name, set, lastsS } of shocksOf(scenario)) {
    const settings = (afterS: number): string[] => [
      `horizon=${AT_S + lastsS + afterS}s`,
      `warmup=${WARMUP_S}s`,
      ...set,
      'thresholds=[]',
      'slos=[]',
    ];
    // A load that starts late needs the longer run.
    const fitting = (afterS: number): number =>
      read(settings(afterS)) ? afterS : RECOVERY_WAIT_S.longest;
    if (read(settings(RECOVERY_WAIT_S.longest)) === null) continue;
    const lasting = (afterS: number): Scenario => ({
      ...read(settings(fitting(afterS)))!,
      replications: 1,
    });
    const { recovery, afterS } = await runUntilRecovery(lasting, name, study);
    if (recovery !== undefined) tried.push({ name, set: settings(fitting(afterS)), recovery });
  }
  return tried;
}
