/** Claims of an experiment, with the thresholds that decide them. */

import type { ExperimentValue, VERDICTS } from '../fields/experiment.ts';
import type { Checker } from '../reader/checker.ts';
import type { AxisStep } from '../settings/sweep.ts';
import { nearestName } from '../syntax/nearest.ts';

/** A claim and the thresholds that test it. Used to generate experiments/claims.md. */
export interface Claim {
  readonly name: string;
  readonly claim: string;
  readonly verdict: (typeof VERDICTS)[number];
  readonly condition: string;
  readonly figures: readonly ClaimFigure[];
}

/** A threshold of the experiment, as written, and the sweep points where it applies. */
export interface ClaimFigure {
  readonly shows: string;
  readonly metric: string;
  readonly expect: string;
  readonly window: string;
  readonly points: readonly number[];
}

/** A filter on sweep points: pairs of an axis name and its accepted labels. */
export type Where = readonly (readonly [string, readonly string[]])[];

export function holdsAt(where: Where, step: AxisStep): boolean {
  return where.every(([column, labels]) => labels.includes(String(step.labels[column])));
}

/** Returns one figure per threshold. `wheres` also has one entry per threshold. */
export function readFigures(
  { thresholds }: ExperimentValue,
  wheres: readonly Where[],
  steps: readonly AxisStep[],
): ClaimFigure[] {
  return thresholds.map(({ metric, expect, window, shows }, i) => {
    const where = wheres[i] ?? [];
    const points = steps.flatMap((step, point) => (holdsAt(where, step) ? [point] : []));
    return { shows: shows === '' ? metric : shows, metric, expect, window, points };
  });
}

/** Checks that claim or symptom names are unique and that thresholds refer to existing ones. */
export function checkNames(
  value: ExperimentValue,
  what: 'claim' | 'symptom',
  names: readonly string[],
  checker: Checker,
): void {
  checker.duplicates(`${what}s`, names, what);
  value.thresholds.forEach(({ [what]: name }, i) => {
    if (name === '' || names.includes(name)) return;
    checker.at(`thresholds[${i}].${what}`, 'WT1605', `there is no ${what} ${name}`, {
      expected: names.length === 0 ? `a name listed in \`${what}s\`` : `one of ${names.join(', ')}`,
      nearest: nearestName(name, names),
    });
  });
}

/** `figures` has one entry per item of `value.thresholds`. */
export function readClaims(
  value: ExperimentValue,
  figures: readonly ClaimFigure[],
  checker: Checker,
): Claim[] {
  const names = value.claims.map(({ name }) => name);
  checkNames(value, 'claim', names, checker);
  return value.claims.map(({ name, claim, verdict, condition }, i) => {
    const own = figures.filter((_, at) => value.thresholds[at].claim === name);
    if (own.length === 0) {
      checker.at(`claims[${i}]`, 'WT1606', `no threshold tests the claim ${name}`, {
        hint: `add \`claim: ${name}\` to the thresholds that test it`,
      });
    }
    if (condition === '' && (verdict === 'true only if' || verdict === 'undecided')) {
      checker.at(`claims[${i}].condition`, 'WT1003', '`condition` is missing', {
        hint: verdict === 'undecided' ? 'name the unknown input' : 'state the condition',
      });
    }
    return { name, claim, verdict, condition, figures: own };
  });
}
