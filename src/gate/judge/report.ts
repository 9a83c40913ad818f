/** Describes how each change was exercised, and what the runs assumed or left out. */
import {
  figureValues,
  type PointSummary,
  type Summary,
  stepSelector,
  summarize,
} from '../../analyze/index.ts';
import { listed } from '../../import/index.ts';
import { counted, formatSeconds, inWords } from '../../output/index.ts';
import { printable, totalNodes } from '../../scenario/index.ts';
import type {
  BoundClient,
  ExerciseWay,
  JudgedChange,
  LocatedRemark,
  ProposalReport,
} from '../answer/proposal-report.ts';
import type { Exercise, ScenarioSource } from '../exercises/exercise.ts';
import { changedFailureSettings } from '../exercises/failures.ts';
import type { ManifestClient } from '../proposal/clients.ts';
import type { ManifestChange, Proposal, Remark } from '../proposal/types.ts';
import { cautionsOf, toleratedHarms } from './cautions.ts';
import { type ChangeComparison, fails } from './comparisons.ts';
import { comparesFigures, failsHost } from './exercise-checks.ts';
import { ABOUT, type SimulatedSide } from './side-checks.ts';

type Rule = Exercise['rules'][number];
type Way = readonly [way: ExerciseWay, text: string];

/** Each needs one more import, and an answer shows no more. */
const DESCRIBED_MAX = 8;
const CALL_METRICS = {
  webhook: ['apiserver_admission_webhook_admission_duration_seconds', 'name'],
  FlowSchema: ['apiserver_flowcontrol_request_wait_duration_seconds', 'flow_schema'],
} as const;
const REJECTIONS = 'apiserver_flowcontrol_rejected_requests_total';
const SOURCES = {
  declared: 'the lists and watches that it declares',
  preset: 'the traffic of the known add-on',
  bound: 'every list and watch that its RBAC rules allow',
} as const;
const FAILURES: Partial<Record<Exercise['kind'], string>> = {
  outage: 'an outage',
  refusal: 'refused connections',
  crash: 'a host crash',
  stall: 'a disk stall',
};
/** Of the workloads that one change restarts, this many are named. */
const ROLLOUTS_MAX = 3;

export const nodesIn = ({ after }: ChangeComparison): number =>
  totalNodes(after.scenario.kubernetes?.nodeGroups ?? []);

/** The duration of a step in the first run; undefined unless it finished in every run. */
export function stepSeconds(step: string, { runs }: SimulatedSide): number | undefined {
  const { values } = figureValues(stepSelector(step), 'mean', runs);
  return values.includes(null) ? undefined : (values[0] ?? undefined);
}

function readsOf({ agent }: ManifestClient): string {
  const lists = Array.isArray(agent.lists) ? agent.lists.map(String) : [];
  if (lists.length === 0) return 'the objects of its namespace';
  return lists.length > 3 ? `all objects of ${lists.length} resources` : `all ${listed(lists)}`;
}

export function boundClient(client: ManifestClient): BoundClient {
  const { file, line, object, declaration } = client;
  return {
    file: printable(file),
    line,
    object: printable(object),
    declaration,
    reads: readsOf(client),
  };
}

function callsTo({ kind, name }: Rule, { metrics }: PointSummary): number {
  const [metric, label] = CALL_METRICS[kind];
  const own = metrics.filter((one) => one.name === metric && one.labels[label] === name);
  return Math.round(own.reduce((sum, { estimates }) => sum + (estimates.count?.mean ?? 0), 0));
}

/** The import adds a number to a name that repeats. */
export function isAmong({ name }: Rule, names: readonly string[]): boolean {
  return names.includes(name) || names.includes(name.replace(/-\d+$/, ''));
}

function rulesOf({ object, names }: ManifestChange, { trial }: ChangeComparison): Rule[] {
  const [kind] = object.split(' ');
  return trial.exercise.rules.filter((rule) => {
    if (kind === '') return true;
    if (kind === 'PriorityLevelConfiguration') return rule.levels?.includes(names[0]);
    return kind.toLowerCase().includes(rule.kind.toLowerCase()) && isAmong(rule, names);
  });
}

function exercisedBy(change: ManifestChange, comparison: ChangeComparison): Way[] {
  const { trial, after } = comparison;
  const rules = rulesOf(change, comparison);
  const failure = FAILURES[trial.exercise.kind];
  if (failure !== undefined) return rules.length > 0 ? [[trial.exercise.kind, failure]] : [];
  const calls = rules.reduce((sum, rule) => sum + callsTo(rule, after.point), 0);
  const workloads = trial.exercise.workloads.filter(({ key, quota }) =>
    [key, quota, ''].includes(change.object),
  );
  return [
    ...workloads.slice(0, ROLLOUTS_MAX).map(({ load, isScaled }): Way => {
      const seconds = stepSeconds(load, after);
      const way = isScaled ? 'scaling' : 'rollout';
      return seconds
        ? [way, `a ${way} of ${formatSeconds(seconds)}`]
        : [`unfinished-${way}`, `a ${way} that outlasts the run`];
    }),
    ...(trial.exercise.drains?.some(({ budget }) => budget === change.object)
      ? [['drain', 'a drain'] as const]
      : []),
    ...(calls > 0 ? [['calls', counted(calls, 'matching call')] as const] : []),
  ];
}

/** The runs that try the whole cluster with the change in it, and not the change by name. */
function generalWays(own: readonly ChangeComparison[]): Way[] {
  const exercises = own.map(({ trial }) => trial.exercise);
  const isLoaded = exercises.some(({ kind }) => kind === 'standard');
  const failures = exercises
    .filter(failsHost)
    .flatMap(({ kind }): Way[] => (FAILURES[kind] ? [[kind, FAILURES[kind]]] : []));
  return [
    isLoaded ? ['standard', 'the standard load'] : ['steady', 'a short run of the changed cluster'],
    ...failures,
  ];
}

/** The components, agents and users of loads that got a response of 429. */
function throttled({ point, scenario }: SimulatedSide): string[] {
  // An eviction that a disruption budget refuses also gets 429.
  const isRefusing = point.metrics.some(
    ({ name, estimates }) => name === REJECTIONS && estimates.count?.mean,
  );
  return (isRefusing ? point.metrics : []).flatMap(({ name, labels, estimates }) => {
    if (!estimates.count?.mean || (labels.code ?? labels.outcome) !== '429') return [];
    if (name === 'rest_client_requests_total')
      return labels.component === 'load' ? [] : labels.component;
    return scenario.kubernetes?.load.find((load) => load.name === labels.load)?.user.name ?? [];
  });
}

function located({ code, change, text }: Remark): LocatedRemark {
  const { file = '', line = 0, object = '' } = change ?? {};
  return { code, file, line, object, text };
}

function untested(
  changes: readonly JudgedChange[],
  all: readonly ChangeComparison[],
): LocatedRemark[] {
  const flags = all.flatMap(({ after: { scenario } }) => [
    ...scenario.etcd.flagsWithoutEffect,
    ...(scenario.kubernetes?.flagsWithoutEffect ?? []),
  ]);
  const ofFlags = changes.flatMap(({ file, line, object, effects }) =>
    effects.flatMap((effect): LocatedRemark | [] => {
      const flag = /--(\S+)/.exec(effect)?.[1];
      if (flag === undefined) return [];
      const isIdle = flags.some((name) => name.endsWith(flag));
      return isIdle
        ? { code: 'not-modelled', file, line, object, text: `--${flag} is not modelled` }
        : [];
    }),
  );
  const unmatched = all
    .filter(({ trial }) => trial.exercise.kind === 'rollout')
    .flatMap(({ trial, before, after }) =>
      trial.exercise.rules.filter((rule) =>
        [before, after].every((side) => !side || callsTo(rule, side.point) === 0),
      ),
    )
    .map(({ kind, name }) =>
      located({ code: 'not-tried', text: printable(`no call matched the ${kind} ${name}`) }),
    );
  const drained = all
    .flatMap(({ trial }) => trial.exercise.drains ?? [])
    .map(({ budget }) => budget);
  const budgets = changes
    .filter(
      ({ object, action }) => object.startsWith('PodDisruptionBudget ') && action !== 'removed',
    )
    .filter(({ object }) => !drained.includes(object))
    .map(
      ({ file, line, object }): LocatedRemark => ({
        code: 'not-tried',
        file,
        line,
        object,
        text: 'no drain was tried',
      }),
    );
  return [...ofFlags, ...unmatched, ...budgets];
}

function untriedSettings(
  proposal: Proposal,
  source: ScenarioSource,
  [first]: readonly ChangeComparison[],
): LocatedRemark[] {
  if (first?.trial.exercise.kind !== 'standard' || first.after.scenario.faults.length > 0)
    return [];
  const [before, after] = [[], proposal.changes].map((changes) => proposal.scenarioWith(changes));
  const text = 'the settings for evictions and for new nodes were not tried. --over adds faults';
  return changedFailureSettings(before, after, source).includes('evictions')
    ? [located({ code: 'not-tried', text })]
    : [];
}

function unfinishedOf(all: readonly ChangeComparison[]): string[] {
  const keys = all
    .filter((one) => !fails(one))
    .flatMap(({ trial, after }) =>
      trial.exercise.workloads.flatMap(({ key, load }) =>
        stepSeconds(load, after) === undefined ? key : [],
      ),
    );
  return keys.length > 0 ? [`The run ended before the rollout of ${listed(keys)} did.`] : [];
}

function shrinkingOf(all: readonly ChangeComparison[]): string[] {
  const smaller = all.find(
    (one) => one.trial.exercise.kind in FAILURES && nodesIn(one) < nodesIn(all[0]),
  );
  return smaller
    ? [
        `Failures were tried on ${nodesIn(smaller)} nodes. With your own cluster in --over, they use all nodes.`,
      ]
    : [];
}

function assumptionsOf({ assumptions, clients }: Proposal, rules: readonly Rule[]): string[] {
  const assumed = rules.filter((rule) => rule.hasAssumedLatency).map(({ name }) => name);
  const presets = clients.filter(({ source }) => source === 'preset');
  return [
    assumed.length > 0
      ? `A call to ${listed(assumed)} takes 5 ms (p99 50 ms). The annotation wavetank/latency sets that.`
      : '',
    ...presets.map(({ object, agent }) => `${object} acts like the preset ${agent.preset}.`),
    ...assumptions,
  ]
    .filter(Boolean)
    .map(printable);
}

/** The changed side of each exercise, from which the answer takes its causes. */
export function summaryOf(all: readonly ChangeComparison[]): Summary {
  // Of two runs with the same axes, the later one has the standard load, and so the diagnosis.
  const shown = all.filter((_, i) => !all[i + 1] || !comparesFigures(all[i + 1].trial.exercise));
  const runs = shown.flatMap(({ after }, point) => after.runs.map((run) => ({ ...run, point })));
  const summary = summarize(
    runs,
    shown.map(({ after }) => after),
    ABOUT,
  );
  // The diagnosis of a crash names the election, which the baseline has too.
  const points = summary.points.map((point, i) =>
    shown[i].trial.exercise.kind === 'crash' && point.diagnosis
      ? { ...point, diagnosis: { ...point.diagnosis, causes: [] } }
      : point,
  );
  return { ...summary, points };
}

export function proposalReport(
  proposal: Proposal,
  source: ScenarioSource,
  all: readonly ChangeComparison[],
  guilt: ReadonlyMap<ManifestChange, JudgedChange['role']>,
): Omit<ProposalReport, 'nodes' | 'reruns'> {
  const described = proposal.changes.map((change) => {
    const client = proposal.clients.find(({ object }) => object === change.object);
    const own = all.filter(({ trial }) => trial.applied.includes(change));
    const ways = own.flatMap((comparison) => exercisedBy(change, comparison));
    const role = guilt.get(change) ?? 'harmless';
    const isStarted = client && own.some(({ trial }) => trial.exercise.kind === 'standard');
    if (isStarted) ways.push([`${client.source}-client`, SOURCES[client.source]]);
    return { change, role, own, ways };
  });
  const rank = ({ role, ways }: (typeof described)[number]): number =>
    (role === 'guilty' ? 4 : role === 'suspect' ? 2 : 0) + Math.min(1, ways.length);
  const changes = described
    .sort((a, b) => rank(b) - rank(a))
    .map(({ change, role, own, ways }, i): JudgedChange => {
      const { file, line, object, action } = change;
      const isRole = action !== 'changed' && /^(Cluster)?Role/.test(object);
      const effects = i < DESCRIBED_MAX && !isRole ? proposal.effectsOf(change) : [];
      const used = ways.length > 0 ? ways : generalWays(own);
      const exercised = inWords(used.map(([, text]) => text));
      return {
        file,
        line,
        object,
        action,
        effects,
        exercised,
        ways: used.map(([way]) => way),
        role,
      };
    });
  const rules = all.flatMap(({ trial: { exercise } }) =>
    exercise.kind === 'rollout' ? exercise.rules : [],
  );
  const rejected = all
    .filter(fails)
    .flatMap(({ before, after }) =>
      throttled(after).filter((name) => before && !throttled(before).includes(name)),
    );
  return {
    changes,
    unjudged: [
      ...untested(changes, all),
      ...untriedSettings(proposal, source, all),
      ...proposal.unjudged.map(located),
    ],
    unread: proposal.unread.map(located),
    assumptions: all.length > 0 ? [...assumptionsOf(proposal, rules), ...shrinkingOf(all)] : [],
    cautions: [
      ...new Set(all.flatMap(cautionsOf)),
      ...unfinishedOf(all),
      ...rules
        .filter(({ failsClosed }) => failsClosed)
        .map(({ name, writes }) => `While ${name} is down, ${writes} fails.`),
    ].map(printable),
    tolerated: all.flatMap(toleratedHarms),
    rejected: [...new Set(rejected)].map(printable),
    hasAssumedNodes: proposal.nodes === 'assumed',
    seeds: all[0]?.trial.seeds ?? 0,
  };
}
