/** Finds the field behind `--vary nodes=`, and refuses a search over a field without effect. */
import { UserError } from '../host/user-error.ts';
import {
  benchmarkOf,
  canonicalScenario,
  GROW_PATH,
  growthTo,
  type Range,
  type Scenario,
  workerGroups,
} from '../scenario/index.ts';

interface VariedField {
  readonly path: string;
  readonly range: Range;
}

/** `nodes` is the count of the only node group. A cluster with several grows as a whole. */
export function withNodesResolved(varied: VariedField, today: Scenario): VariedField {
  const { kubernetes } = today;
  if (varied.path !== 'nodes' || kubernetes === null || benchmarkOf(today) !== null) return varied;
  const { range } = varied;
  const [first, ...others] = workerGroups(kubernetes.nodeGroups);
  if (first !== undefined && others.length === 0 && kubernetes.grow === undefined)
    return { path: `kubernetes.nodeGroups.${first.name}.count`, range };
  const [low, high] = [range.low, range.high].map((nodes) => growthTo(kubernetes, nodes));
  if (low === null || high === null) return varied;
  const { grow = 1 } = kubernetes;
  return { path: GROW_PATH, range: { ...range, low: low * grow, high: high * grow, whole: false } };
}

/** What the field needs to have an effect; undefined if it has one, or needs nothing known. */
function needOf(path: string, { fieldNotes = [] }: Scenario): string | undefined {
  const lastName = (one: string): string => one.split('.').at(-1) ?? '';
  return fieldNotes.find(
    (note) =>
      note.kind === 'without-effect' &&
      note.isSet &&
      (path.startsWith(note.path) || lastName(note.path) === lastName(path)),
  )?.text;
}

/** The scenario without the values of the flags that no model follows. */
function simulated(scenario: Scenario): string {
  const { kubernetes } = scenario;
  return canonicalScenario({
    ...scenario,
    kubernetes: kubernetes && { ...kubernetes, flagsWithoutEffect: [] },
  });
}

/** Every value of such a search would pass or fail alike. `ends` are those of the range. */
export function refuseIdleSearch(path: string, ends: readonly [Scenario, Scenario]): void {
  const [atLow, atHigh] = ends.map((one) => needOf(path, one));
  // An end that is the field's default has no note.
  const need = atHigh ?? atLow;
  const isIgnored = ends[1].kubernetes?.flagsWithoutEffect.some((flag) =>
    flag.includes(` ${path.split('.').at(-1)}=`),
  );
  if (need === undefined && !isIgnored && simulated(ends[0]) !== simulated(ends[1])) return;
  throw new UserError({
    code: 'WT8041',
    message: `--vary: ${path} has no effect here, so it has no limit to find`,
    path: '',
    hint: need ? `It needs ${need}.` : 'Vary another field, such as nodes=100..5000.',
  });
}
