/** Checks the order of loads that `after` gives, and requires that their steps finish. */
import { parseSelector, STEP_METRIC } from '../../../engine/metrics/index.ts';
import {
  drainSteps,
  isStep,
  maintenanceSteps,
  parseKubectl,
  stepName,
} from '../../../spec/objects/index.ts';
import type { LoadScenario, Scenario } from '../../../spec/scenario/index.ts';
import type { Checker } from '../checker.ts';
import { parseMetric } from '../expression.ts';
import { ALL_STEPS_DONE } from '../slos.ts';

export function checkSteps(loads: readonly LoadScenario[], checker: Checker): void {
  const byName = new Map(loads.map((load) => [load.name, load]));
  const pathOf = (load: LoadScenario): string => `kubernetes.load[${loads.indexOf(load)}].after`;
  for (const load of loads) {
    for (const name of load.after ?? []) {
      const earlier = byName.get(name);
      if (earlier === undefined) {
        const others = [...byName.keys()].filter((other) => other !== load.name);
        checker.unknown(pathOf(load), `there is no load named ${name}`, name, others);
      } else if (!isStep(earlier) && earlier.stopNs === Infinity) {
        const message = `${load.name} would never start, because the load ${name} never ends`;
        checker.at(pathOf(load), 'WT1113', message, { hint: `give ${name} a \`stop\`` });
      }
    }
  }
  const cycle = cycleIn(byName);
  if (cycle === null) return;
  const message = `the loads wait for each other: ${cycle.join(' after ')}`;
  const hint = 'remove one `after`, so that a load can go first';
  checker.at(pathOf(byName.get(cycle[0])!), 'WT1112', message, { hint });
}

/** The names along one cycle, with the first one repeated at the end; null if there is none. */
function cycleIn(loads: ReadonlyMap<string, LoadScenario>): string[] | null {
  const blocked = new Set(loads.keys());
  const blockerOf = (name: string): string | undefined =>
    loads.get(name)?.after?.find((other) => blocked.has(other));
  for (let size = Infinity; blocked.size < size; ) {
    size = blocked.size;
    for (const name of blocked) if (blockerOf(name) === undefined) blocked.delete(name);
  }
  if (blocked.size === 0) return null;
  const path: string[] = [];
  let [name] = blocked;
  for (; !path.includes(name); name = blockerOf(name)!) path.push(name);
  return [...path.slice(path.indexOf(name)), name];
}

/**
 * Marks the loads that must finish, and adds the threshold that judges them: those that `after`
 * connects, `kubectl wait`, and those whose duration has a threshold. It also judges drain faults
 * and etcd's maintenance.
 */
export function withRequiredSteps(scenario: Scenario): Scenario {
  const { kubernetes, thresholds, warmupNs, horizonNs } = scenario;
  const loads = kubernetes?.load ?? [];
  const awaited = new Set(loads.flatMap(({ after = [] }) => after));
  const limits = thresholds
    .filter(({ metric }) => metric.includes(STEP_METRIC) && 'value' in parseMetric(metric))
    .map(({ metric }) => parseSelector(metric));
  const isRequired = (load: LoadScenario): boolean => {
    if (load.after !== undefined || awaited.has(stepName(load))) return true;
    if (!isStep(load)) return false;
    if (load.kind === 'benchmark') return true;
    if (load.kind === 'kubectl' && parseKubectl(load.command).verb === 'wait') return true;
    return limits.some((one) =>
      one.matches({ name: STEP_METRIC, labels: { load: stepName(load) } }),
    );
  };
  const faults = drainSteps(scenario).size + maintenanceSteps(scenario).size;
  const hasOrder = scenario.faults.some(({ after }) => after !== undefined);
  if (!loads.some(isRequired) && faults === 0 && !hasOrder) return scenario;
  const load = loads.map((one) => (isRequired(one) ? { ...one, mustFinish: true } : one));
  const window = { text: 'all', fromNs: warmupNs, toNs: horizonNs };
  const isGiven = thresholds.some(
    (one) => one.metric === ALL_STEPS_DONE.metric && one.window.text === window.text,
  );
  return {
    ...scenario,
    kubernetes: kubernetes && { ...kubernetes, load },
    thresholds: isGiven ? thresholds : [...thresholds, { ...ALL_STEPS_DONE, window }],
  };
}
