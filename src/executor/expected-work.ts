/** Estimates the relative cost of runs, for the progress line and the choice of threads. */

import type { Scenario } from '../../spec/scenario/index.ts';
import { nominalHorizonNs } from '../scenario/derived/open-ended.ts';

/** Counts heartbeats, rates and clients. */
export function expectedWork(scenario: Scenario): number {
  const IDLE_PER_SECOND = 100;
  const PER_CLIENT_PER_SECOND = 200;
  let perSecond = IDLE_PER_SECOND;
  for (const { ratePerSecond, clients } of scenario.workload) {
    perSecond += ratePerSecond + clients * PER_CLIENT_PER_SECOND;
  }
  return nominalHorizonNs(scenario) * perSecond;
}
