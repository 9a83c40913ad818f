/**
 * The runs that judge a change. Each is applied to both sides.
 *
 * - `standard`: the cluster's own load and one fixed load. Latency and resource use are compared.
 * - `rollout`: the changed workloads are applied, and changed webhooks and FlowSchemas get calls.
 *   A changed disruption budget gets a drain.
 *   The sides do different amounts of work here, so only health and lost work are compared.
 * - `outage`: the changed webhooks do not respond.
 */
import { parseUnit } from '../../scenario/index.ts';
import { at, type JsonMap, listOf, textOf } from '../kubernetes/json.ts';
import { changedRules, type MatchingCalls } from './calls.ts';
import { workersOf } from './cluster.ts';
import { type Drain, draining, drainsOf } from './drains.ts';
import { itemsAt, layered, withKubernetes } from './layers.ts';
import { Rollouts } from './rollouts.ts';
import type { Proposal } from './types.ts';

export interface Exercise {
  readonly kind: 'standard' | 'rollout' | 'outage';
  /** Adds the exercise to one side's scenario. */
  apply(scenario: JsonMap): JsonMap;
  /** For `rollout`: the workloads, each with the loads that apply it. */
  readonly workloads: Rollouts['workloads'];
  readonly drains?: readonly Drain[];
  /** For `rollout`: the webhooks and FlowSchemas that get calls. For `outage`: those that fail. */
  readonly rules: readonly MatchingCalls[];
}

export const STANDARD_STEPS = ['create', 'roll-out', 'scale', 'delete'].map(
  (name) => `standard-${name}`,
);
const NAMESPACE = 'wavetank';
const WARMUP_SECONDS = 2;
/** The steps take about 20 s at the default rate limits. */
const STANDARD_SECONDS = 45;
const ROLLOUT_SECONDS = 45;
const ROLLOUT_SECONDS_MAX = 600;
/** A tight budget lets one pod go at a time, and waits until its replacement is ready. */
const DRAIN_SECONDS = 180;
const OUTAGE_SECONDS = 20;
/** Longer than node-monitor-grace-period, after which a node without a Lease is NotReady. */
const LEASE_OUTAGE_SECONDS = 65;
/** A new DaemonSet's pods start within this time, and each lists. */
const CLIENTS_START_OVER = '10s';

/** Whether it is a Kubernetes scenario in which nothing happens, as after an import of objects. */
export function lacksLoad(scenario: JsonMap): boolean {
  const lists = [scenario.workload, scenario.faults, at(scenario, 'kubernetes', 'load')];
  const hasProfile = at(scenario, 'kubernetes', 'production') !== undefined;
  return (
    'kubernetes' in scenario && !hasProfile && lists.every((list) => listOf(list).length === 0)
  );
}

function secondsOf(value: JsonMap[string]): number | undefined {
  const parsed = parseUnit('duration', textOf(value));
  return 'value' in parsed ? parsed.value / 1e9 : undefined;
}

/** Small pods, which tolerate the taints that all of the baseline's workers have. */
function templateFor(baseline: JsonMap): JsonMap {
  const isTainted = workersOf(baseline).every(({ taints }) => listOf(taints).length > 0);
  const tolerations = isTainted ? [{ operator: 'Exists', effect: 'NoSchedule' }] : [];
  return { cpu: '10m', memory: '16Mi', tolerations };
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

/** The steady part of the load, from which the database is forecast. */
function churnOf(template: JsonMap): JsonMap {
  const churn = { pods: '1/s', replicas: 2, lifetime: '10s', namespaces: 1, template };
  return { name: 'standard-churn', churn };
}

/** Starts the clients that the change adds or alters within the run, so that their lists count. */
function withStarts(scenario: JsonMap, { clients }: Proposal, start: number): JsonMap {
  const agents = listOf(at(scenario, 'kubernetes', 'agents')).map((agent) => {
    const client = clients.find((one) => one.agent.name === at(agent, 'name'));
    if (client === undefined || typeof agent !== 'object') return agent;
    return { start: `${start}s`, startOver: CLIENTS_START_OVER, ...agent };
  });
  return withKubernetes(scenario, { agents });
}

function standardOf(proposal: Proposal, baseline: JsonMap): Exercise {
  const isTimed = baseline.horizon !== undefined && !lacksLoad(baseline);
  const warmup = secondsOf(baseline.warmup) ?? (isTimed ? 10 : WARMUP_SECONDS);
  const horizon = Math.max(secondsOf(baseline.horizon) ?? 0, warmup + STANDARD_SECONDS);
  const load = standardLoads(templateFor(baseline), warmup);
  const times = { warmup: `${warmup}s`, horizon: `${horizon}s` };
  const apply = (scenario: JsonMap): JsonMap =>
    layered(withStarts(scenario, proposal, warmup), { ...times, kubernetes: { load } });
  return { kind: 'standard', apply, workloads: [], rules: [] };
}

/** A short run without the faults and limits of the user, whose times belong to another run. */
function shortRun(scenario: JsonMap, seconds: number, more: JsonMap): JsonMap {
  const { faults: _, randomFaults: __, thresholds: ___, slos: ____, ...rest } = scenario;
  const load = itemsAt(scenario, 'load').filter((one) =>
    ['churn', 'requests', 'rollouts', 'watches'].some((kind) => kind in one && !('after' in one)),
  );
  const times = { warmup: `${WARMUP_SECONDS}s`, horizon: `${WARMUP_SECONDS + seconds}s` };
  return layered(withKubernetes(rest, { load }), { ...times, ...more });
}

function outageOf(rules: readonly MatchingCalls[], baseline: JsonMap): Exercise {
  const seconds = rules.some(({ hasLeases }) => hasLeases) ? LEASE_OUTAGE_SECONDS : OUTAGE_SECONDS;
  const load = [churnOf(templateFor(baseline))];
  const apply = (scenario: JsonMap): JsonMap => {
    const faults = itemsAt(scenario, 'kubeAPIServer', 'webhooks')
      .filter(({ name }) => rules.some((rule) => rule.name === name))
      .map(({ name }) => ({ at: `${WARMUP_SECONDS}s`, webhook: name, outage: 'timeout' }));
    return shortRun(scenario, seconds, { faults, kubernetes: { load } });
  };
  return { kind: 'outage', apply, workloads: [], rules };
}

export function exercisesOf(proposal: Proposal): Exercise[] {
  const [before, after] = [proposal.scenarioWith([]), proposal.scenarioWith(proposal.changes)];
  const start = `${WARMUP_SECONDS + 1}s`;
  const rollouts = new Rollouts(before, after, proposal.restarted, start);
  const { workloads } = rollouts;
  const drains = drainsOf(
    before,
    after,
    workloads.map(({ key }) => key),
  );
  const rules = changedRules(before, after);
  const least = drains.length > 0 ? DRAIN_SECONDS : ROLLOUT_SECONDS;
  // Work that still queues at the end counts as lost, so the run outlasts the queues.
  const busy = Math.ceil(ROLLOUT_SECONDS / 2 + 1.3 * rollouts.busySeconds);
  const seconds = Math.max(least, Math.min(busy, ROLLOUT_SECONDS_MAX));
  const calls = rules.flatMap(({ loads }) => loads);
  const apply = (scenario: JsonMap): JsonMap => {
    const applied = rollouts.toward(scenario);
    const { objects, faults } = draining(applied.objects, drains, start);
    const more = { faults, kubernetes: { load: [...applied.load, ...calls] } };
    return shortRun(withKubernetes(scenario, { objects }), seconds, more);
  };
  // A webhook that fails open delays each call by its timeout, which a Lease may not survive.
  const down = rules.filter(({ failsClosed, hasLeases }) => failsClosed || hasLeases);
  return [
    standardOf(proposal, before),
    ...(workloads.length + rules.length + drains.length > 0
      ? [{ kind: 'rollout' as const, apply, workloads, rules, drains }]
      : []),
    ...(down.length > 0 ? [outageOf(down, before)] : []),
  ];
}
