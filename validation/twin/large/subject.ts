/** Runs up to 5,000 imitated nodes, or wrong clocks, against real programs on a private clock. */
import type { Scenario } from '../../../spec/scenario/index.ts';
import { buildClients } from '../processes/clients.ts';
import type { Subject } from '../subject.ts';
import { draw } from './draw.ts';
import { FIELDS, hasHostClockFault, nodesOf, refusals, SMALL_NODES_MAX } from './limits.ts';
import { dilationOf, measure } from './measure.ts';
import { simulate } from './simulate.ts';

/** A quarter of the speed of the slowest machine that has run the rig. */
const SPEED_MIN = 0.125;

export const needsPrivateClock = (scenario: Scenario): boolean =>
  nodesOf(scenario.kubernetes!) > SMALL_NODES_MAX || hasHostClockFault(scenario);

export const LARGE: Subject = {
  fields: FIELDS,
  refusals,
  build: buildClients,
  measure,
  simulate,
  draw,
  seeds: ['1', '2'],
  slownessMax: (scenario) => Math.max(1, dilationOf(scenario, SPEED_MIN)),
};
