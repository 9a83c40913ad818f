/** The checks of `wavetank gate`: thresholds, and changes from a baseline. */
import {
  evaluateGate,
  evaluateThreshold,
  findOverload,
  logfmt,
  pairBySeed,
  parseGate,
  WHOLE_RUN,
  workChanges,
} from '../analyze/index.ts';
import { type Checked, type CheckedChange, inWindow } from '../output/index.ts';
import {
  ALL_WORK_DONE,
  isHealthThreshold,
  type Scenario,
  sloTitle,
  type ThresholdScenario,
  type WindowScenario,
} from '../scenario/index.ts';
import type { ResultSet } from './result-set.ts';

/** `--seeds` is a flag of `run`, not of `gate`. */
const MORE_RUNS = 'raise `replications` in the scenario';

export function checkedThresholds(
  set: ResultSet,
  given: readonly ThresholdScenario[] | null,
): Checked[] {
  return set.points.flatMap(({ axes, scenario, runs }) => {
    const overload = findOverload(runs);
    return (given ?? scenario.thresholds).map((threshold) => {
      return {
        axes: logfmt(axes),
        threshold: evaluateThreshold(threshold, runs, overload, MORE_RUNS),
      };
    });
  });
}

/** Finds the matching window. Runs store separate metrics only for their thresholds' windows. */
function windowIn(scenario: Scenario, window: WindowScenario): WindowScenario | undefined {
  if (window.text === WHOLE_RUN) return window;
  return scenario.thresholds.find((t) => t.window.text === window.text)?.window;
}

/** Compares each threshold's statistic, and each kind of work, with the baseline. */
export function baselineChanges(
  set: ResultSet,
  baseline: ResultSet,
  maxChange: number,
): CheckedChange[] {
  const others = new Map(baseline.points.map((point) => [logfmt(point.axes), point]));
  return set.points.flatMap(({ axes, scenario, runs }) => {
    const text = logfmt(axes);
    const other = others.get(text);
    const pairs = pairBySeed(other?.runs ?? [], runs);
    const work = workChanges(pairs, maxChange).map((change) => ({ axes: text, ...change }));
    const figures = scenario.thresholds.flatMap(({ metric, expect, window }) => {
      if (isHealthThreshold({ metric })) return [];
      const [, word, operator] = /^\s*([\w.]+)\s*([<>]=?)/.exec(expect) ?? [];
      if (operator === undefined || (metric.startsWith(ALL_WORK_DONE.metric) && pairs.length > 0))
        return [];
      const worse = operator.startsWith('<') ? `<= +${maxChange}%` : `>= -${maxChange}%`;
      const gate = parseGate(`${metric} ${word} ${worse}`);
      if (gate === null) return [];
      const name = `${sloTitle(metric)} ${word} ${worse}${inWindow(window.text)}`;
      const earlier = other === undefined ? undefined : windowIn(other.scenario, window);
      const comparable = earlier === undefined ? [] : pairs;
      const windows = { before: earlier, after: window };
      const { verdict, before, after, unit, note } = evaluateGate(
        gate,
        comparable,
        windows,
        MORE_RUNS,
      );
      let why = note;
      if (pairs.length === 0) why = 'the baseline has no run with this point and seed';
      else if (earlier === undefined) why = 'no baseline threshold uses this window';
      return [{ axes: text, text: name, verdict, before, after, unit, note: why }];
    });
    return [...figures, ...work];
  });
}
