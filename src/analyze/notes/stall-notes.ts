/** Notes what the stalls of etcd's disks cost in a day, or that this is unknown. */

import type { Scenario } from '../../../spec/scenario/index.ts';
import type { RunResult } from '../../run/result.ts';
import { memberDisks } from '../../scenario/resolve/disks.ts';
import { ELECTIONS_METRIC, hasKnownTail } from '../../stalls/estimate.ts';
import { MEMBERS_MIN } from '../../stalls/terms.ts';
import { besideText, HOW_TO_MEASURE, patienceText, stallsText } from '../../stalls/text.ts';
import { variesTimeout } from '../cluster/subjects.ts';
import { dailyStallsOf } from '../verdicts/harms.ts';
import type { Finding } from './note.ts';

function isJudged({ thresholds }: Scenario): boolean {
  return thresholds.some(({ metric }) => metric.startsWith(ELECTIONS_METRIC));
}

/** Why there is no estimate, if the user would expect one. */
function whyUnknown(scenario: Scenario): string | undefined {
  const disks = memberDisks(scenario, 'walDisk');
  if (disks.some(({ measuredTail }) => measuredTail)) return 'the measurement is too short';
  if (disks.some(({ hasSlowRuns }) => hasSlowRuns)) return 'percentiles do not show rare stalls';
  if (disks.some(({ fsyncKind }) => fsyncKind === 'response'))
    return 'the period of the measurement is unknown';
  return isJudged(scenario) ? "the disk's stalls were not measured" : undefined;
}

export function stallFindings(point: number, scenario: Scenario, run: RunResult): Finding[] {
  const { stalls } = run;
  const about = { subject: '', point };
  if (stalls !== undefined) {
    const weight = stalls.electionsPerDay;
    const [message, hint, beside] = [stallsText, patienceText, besideText].map((of) => of(stalls));
    const main = { ...about, code: 'daily-stalls', message, hint, weight };
    const other = { ...about, code: 'beside-stalls', message: beside, hint: '', weight };
    // The verdict has the figures if they decide it.
    return [...(dailyStallsOf(scenario, run) ? [] : [main]), ...(beside === '' ? [] : [other])];
  }
  const why = scenario.etcd.members.length >= MEMBERS_MIN && whyUnknown(scenario);
  if (!why) return [];
  const message = `Elections per day are unknown: ${why}.`;
  return [{ ...about, code: 'unknown-stalls', message, hint: HOW_TO_MEASURE, weight: 0 }];
}

/** Election timeouts that are compared without stalls show only their cost. */
export function timeoutNotes(scenarios: readonly Scenario[]): string[] {
  const isKnown = scenarios.some((one) => memberDisks(one, 'walDisk').some(hasKnownTail));
  const hasFaults = scenarios.some(({ faults }) => faults.length > 0);
  if (!variesTimeout(scenarios) || isKnown || hasFaults) return [];
  return [
    'These runs lack the long disk stalls that an election timeout guards against. A longer ' +
      'timeout saves elections, but writes then pause for the whole stall, and longer after a crash.',
  ];
}
