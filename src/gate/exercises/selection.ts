/** Chooses the exercises that a change can affect, and builds those without a failure. */
import { at, compact, type JsonMap, listOf, numberOf } from '../../import/index.ts';
import { hasBenchmark, nodesOf, withNodesAtMost } from '../cluster/cluster.ts';
import { itemsAt, layered, setKey, withKubernetes } from '../cluster/merge.ts';
import { changedSets, isSmallJob } from '../cluster/sets.ts';
import type { ManifestChange, Proposal } from '../proposal/types.ts';
import { changedRules, type MatchingCalls } from './calls.ts';
import { draining, drainsOf } from './drains.ts';
import {
  churnOf,
  type Exercise,
  NAMESPACE,
  type Preview,
  type ScenarioSource,
  secondsOf,
  shortRun,
  templateFor,
  WARMUP_SECONDS,
} from './exercise.ts';
import { hostFailures, webhookFailures } from './failures.ts';
import { type ChangeExtent, differsBeyond, reachOf } from './reach.ts';
import { controllerQps, Rollouts } from './rollouts.ts';

export const STANDARD_STEPS = ['create', 'roll-out', 'scale', 'delete'].map(
  (name) => `standard-${name}`,
);
const STEADY_SECONDS = 1;
/** A run that compares no latency needs only its first lists behind it. */
const SHORT_WARMUP_SECONDS = 1;
/** The steps take about 20 s at the default rate limits. */
const STANDARD_SECONDS = 45;
/** At this rate limit they take about 13 s, and so many nodes give enough samples in less time. */
const LARGE = { nodes: 1000, qps: 100, seconds: 30 };
/** A call is overdue after 5 s, so a shorter run would show none. */
const ROLLOUT_SECONDS_MIN = 6;
const ROLLOUT_SECONDS = 45;
const ROLLOUT_SECONDS_MAX = 600;
/** A tight budget lets one pod go at a time, and waits until its replacement is ready. */
const DRAIN_SECONDS = 180;
/** Timeouts, not the number of nodes, decide a failure on hosts that are large enough. */
const FAILURE_NODES_MAX = 50;
const LARGE_HOST_CORES = 64;
/** A new DaemonSet's pods start within this time, and each lists. */
const CLIENTS_START_SECONDS = 10;

function hasOwnLoad(scenario: JsonMap): boolean {
  const lists = [scenario.workload, scenario.faults, at(scenario, 'kubernetes', 'load')];
  return lists.some((list) => listOf(list).length > 0);
}

/** Whether it is a Kubernetes scenario in which nothing happens, as after an import of objects. */
export function lacksLoad(scenario: JsonMap): boolean {
  const hasProfile = at(scenario, 'kubernetes', 'production') !== undefined;
  return 'kubernetes' in scenario && !hasProfile && !hasOwnLoad(scenario);
}

function standardLoads(template: JsonMap, start: number): JsonMap[] {
  const [create, roll, scale, remove] = STANDARD_STEPS;
  const target = `${NAMESPACE}/standard`;
  const set = { name: 'standard', namespace: NAMESPACE, copies: 8, replicas: 4, template };
  const user = `system:serviceaccount:${NAMESPACE}:reader`;
  const list = { verb: 'list', resource: 'pods', scope: 'namespace', rate: '1/s' };
  return [
    { name: create, start: `${start}s`, create: { ...set, service: 'ClusterIP' } },
    { name: roll, after: create, rollout: { target } },
    { name: scale, after: roll, scale: { target, replicas: 6 } },
    { name: remove, after: scale, delete: { target } },
    { name: 'standard-reads', user, requests: list },
    churnOf(template),
  ];
}

/** Starts the clients that the change adds or alters within the run, so that their lists count. */
function withStarts(scenario: JsonMap, { clients }: Proposal, start: number): JsonMap {
  const agents = listOf(at(scenario, 'kubernetes', 'agents')).map((agent) => {
    const client = clients.find((one) => one.agent.name === at(agent, 'name'));
    if (client === undefined || typeof agent !== 'object') return agent;
    // A bound must hold if the pods start as fast as the controller can create them.
    const isHerd = client.source === 'bound' && client.agent.kind === 'daemon';
    const fastest = isHerd ? Math.ceil(nodesOf(scenario) / controllerQps(scenario)) : Infinity;
    return {
      start: `${start}s`,
      startOver: `${Math.min(CLIENTS_START_SECONDS, fastest)}s`,
      ...agent,
    };
  });
  return withKubernetes(scenario, { agents });
}

function standardOf(proposal: Proposal, baseline: JsonMap): Exercise {
  if (hasBenchmark(baseline)) {
    const start = secondsOf(baseline.warmup) ?? 0;
    const apply = (scenario: JsonMap): JsonMap => withStarts(scenario, proposal, start);
    return { kind: 'standard', apply, workloads: [], rules: [] };
  }
  const isTimed = baseline.horizon !== undefined && !lacksLoad(baseline);
  const warmup = secondsOf(baseline.warmup) ?? (isTimed ? 10 : WARMUP_SECONDS);
  const isLarge = nodesOf(baseline) >= LARGE.nodes && controllerQps(baseline) >= LARGE.qps;
  const seconds =
    isLarge && !hasOwnLimits(baseline) && !hasOwnLoad(baseline) ? LARGE.seconds : STANDARD_SECONDS;
  const horizon = Math.max(secondsOf(baseline.horizon) ?? 0, warmup + seconds);
  const load = standardLoads(templateFor(baseline), warmup);
  const times = { warmup: `${warmup}s`, horizon: `${horizon}s` };
  const apply = (scenario: JsonMap): JsonMap =>
    layered(withStarts(scenario, proposal, warmup), { ...times, kubernetes: { load } });
  return { kind: 'standard', apply, workloads: [], rules: [] };
}

/** Every import has the SLO `healthy`, which needs no samples, so any run can check it. */
function hasOwnLimits(scenario: JsonMap): boolean {
  const { thresholds, slos } = scenario;
  return (
    hasBenchmark(scenario) ||
    listOf(thresholds).length > 0 ||
    listOf(slos).some((name) => name !== 'healthy')
  );
}

/** It is enough for a change that cannot slow down other work, and it shows a lack of room. */
function steadyPreviews(
  proposal: Proposal,
  reach: ChangeExtent,
  after: JsonMap,
  source: ScenarioSource,
): Preview[] {
  const isLoaded = hasOwnLoad(after) || after.randomFaults !== undefined;
  const isSmall = reach === 'images' || (reach === 'workloads' && !isLoaded);
  const isEnough =
    isSmall && proposal.clients.length === 0 && !hasOwnLimits(after) && !source.setsOwnRun;
  if (!isEnough && reach !== 'growth') return [];
  const apply = (scenario: JsonMap): JsonMap =>
    shortRun(
      scenario,
      STEADY_SECONDS,
      isEnough ? compact({ slos: scenario.slos }) : {},
      SHORT_WARMUP_SECONDS,
    );
  const exercise: Exercise = { kind: 'steady', apply, workloads: [], rules: [] };
  return [{ exercise, passDecides: isEnough ? 'always' : 'never' }];
}

function rolloutOf(
  before: JsonMap,
  after: JsonMap,
  restarted: readonly string[],
  rules: readonly MatchingCalls[],
): Exercise[] {
  const start = `${SHORT_WARMUP_SECONDS}s`;
  const rollouts = new Rollouts(before, after, restarted, start);
  const { workloads, busySeconds, pacedSeconds } = rollouts;
  const rolling = workloads.filter(({ isScaled }) => !isScaled).map(({ key }) => key);
  const drains = drainsOf(before, after, rolling);
  if (workloads.length + rules.length + drains.length === 0) return [];
  const calls = rules.flatMap(({ loads }) => loads);
  const lasting = (seconds: number): Exercise => {
    const apply = (scenario: JsonMap): JsonMap => {
      const applied = rollouts.toward(scenario);
      const { objects, faults } = draining(applied.objects, drains, start);
      const more = { faults, kubernetes: { load: [...applied.load, ...calls] } };
      return shortRun(
        withKubernetes(scenario, { objects }),
        Math.ceil(seconds),
        more,
        SHORT_WARMUP_SECONDS,
      );
    };
    return { kind: 'rollout', apply, workloads, rules, drains };
  };
  const least = drains.length > 0 ? DRAIN_SECONDS : ROLLOUT_SECONDS;
  // Work that still queues at the end counts as lost, so the run outlasts the queues.
  const busy = ROLLOUT_SECONDS / 2 + 1.3 * busySeconds;
  const paced = Math.max(pacedSeconds, ...drains.map(({ seconds }) => seconds));
  const [usual, longest] = [busy, busy + 2 * paced].map((seconds) =>
    Math.max(least, Math.min(seconds, ROLLOUT_SECONDS_MAX)),
  );
  const expected = Math.max(ROLLOUT_SECONDS_MIN, busySeconds + paced);
  const previews: Preview[] = [];
  // A long queue is most of the work, which a miss would repeat. A priority level fills slowly.
  const isWorthTrying = busySeconds < ROLLOUT_SECONDS_MIN && expected < (2 / 3) * usual;
  if (isWorthTrying && rules.every(({ kind }) => kind === 'webhook'))
    previews.push({ exercise: lasting(expected), passDecides: 'finished' });
  // A rollout that waits for slow pods can look stuck, so it fails only once it had time to end.
  if (usual < longest) previews.push({ exercise: lasting(usual), passDecides: 'always' });
  return [{ ...lasting(longest), previews }];
}

/** The exercise and its previews, on a scenario that is prepared first. */
function prepared(exercise: Exercise, prepare: (scenario: JsonMap) => JsonMap): Exercise {
  return {
    ...exercise,
    apply: (scenario) => exercise.apply(prepare(scenario)),
    previews: exercise.previews?.map((one) => ({
      ...one,
      exercise: prepared(one.exercise, prepare),
    })),
  };
}

/** Whether the gate assumed the nodes, the traffic, and hosts that are far from their limits. */
function isMadeUp({ nodes }: Proposal, scenario: JsonMap): boolean {
  const cores = numberOf(at(scenario, 'kubernetes', 'controlPlane', 'cores'), 0);
  return (
    (nodes === 'assumed' || nodes === 'scaled') &&
    cores >= LARGE_HOST_CORES &&
    !hasOwnLoad(scenario)
  );
}

/** The add-ons of a profile cause most events, and cannot slow a rollout on very large hosts. */
function withoutAddOns(scenario: JsonMap): JsonMap {
  const profile = at(scenario, 'kubernetes', 'production');
  return typeof profile === 'string'
    ? withKubernetes(scenario, { production: { profile, agents: false } })
    : scenario;
}

/** The exercises for some of a proposal's changes, in the order in which they run. */
export function exercisesOf(
  proposal: Proposal,
  source: ScenarioSource,
  applied: readonly ManifestChange[] = proposal.changes,
): Exercise[] {
  const [before, after] = [proposal.scenarioWith([]), proposal.scenarioWith(applied)];
  const others = proposal.changes.filter((one) => !applied.includes(one));
  const restarted = proposal.restarted.filter((key) => !others.some((one) => one.object === key));
  const rules = changedRules(before, after);
  const reach = reachOf(before, after);
  const previews = steadyPreviews(proposal, reach, after, source);
  const jobs = changedSets(before, after)
    .map((one) => one.after ?? one.before ?? {})
    .filter(
      (set) => isSmallJob(set) && !hasOwnLimits(after) && !hasOwnLoad(after) && !source.setsOwnRun,
    )
    .map(setKey);
  const withoutJobs = (scenario: JsonMap): JsonMap =>
    withKubernetes(scenario, {
      objects: itemsAt(scenario, 'objects').filter((set) => !jobs.includes(setKey(set))),
    });
  const standard = prepared({ ...standardOf(proposal, before), previews }, withoutJobs);
  const rollouts = rolloutOf(before, after, restarted, rules);
  const failures = [...webhookFailures(rules, before), ...hostFailures(before, after, source)];
  if (!isMadeUp(proposal, after) || source.setsCluster) return [standard, ...rollouts, ...failures];
  const isLocal =
    reach !== 'growth' && !differsBeyond(['objects', 'agents', 'crds'], before, after);
  return [
    standard,
    ...rollouts.map((one) => (isLocal ? prepared(one, withoutAddOns) : one)),
    ...failures.map((one) =>
      prepared(one, (scenario) => withNodesAtMost(scenario, FAILURE_NODES_MAX)),
    ),
  ];
}
