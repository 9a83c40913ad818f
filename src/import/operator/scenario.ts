/**
 * Declares a measured operator in two scenarios with many objects: at rest, and with new objects.
 */

import { sumBy } from '../../../engine/core/index.ts';
import { isCrdName, resourceInfos } from '../../../spec/objects/index.ts';
import type { JsonMap } from '../../scenario/syntax/json-map.ts';
import { parsePrometheus } from '../text/prometheus-text.ts';
import type { MeasuredCall, MeasuredOperator } from './measure.ts';

/** At this pace, the gate's tolerance of one call per second is half a call for each object. */
export const NEW_PER_S = 2;
const [WARMUP_S, HORIZON_S] = [5, 35];
/** Kinds whose objects only take room. Those of others would start pods or controllers. */
const INERT = `configmaps secrets serviceaccounts services ingresses networkpolicies roles
  rolebindings clusterroles clusterrolebindings`.split(/\s+/);
const WORKERS = 'controller_runtime_max_concurrent_reconciles';
const RECONCILES = 'controller_runtime_reconcile_time_seconds';

const rounded = (value: number): number => Number(value.toPrecision(3));
const sizeOf = (bytes: number): JsonMap => (bytes >= 100 ? { size: Math.round(bytes) } : {});

/** Two runs of one test differ by up to this in the wall time of a reconcile. */
const TIME_NOISE = { factor: 2, ms: 10 } as const;

export interface ReconcilePace {
  readonly workers: number;
  /** Of a reconcile, apart from its calls. */
  readonly timeMs: number;
}

/** `metrics` can be ''. A time that is within the noise of the baseline's becomes that time. */
export function paceOf(
  operator: MeasuredOperator,
  metrics: string,
  baseline?: ReconcilePace,
): ReconcilePace {
  const { concurrency, callSeconds } = operator;
  const values = (name: string): number[] =>
    parsePrometheus(metrics, (one) => one === name).map(({ value }) => value || 0);
  const total = (name: string): number => sumBy(values(name), Number);
  const seconds = (total(`${RECONCILES}_sum`) - callSeconds) / total(`${RECONCILES}_count`);
  const ownMs = seconds > 0 ? Math.round(1000 * seconds) : 0;
  const { timeMs = ownMs } = baseline ?? {};
  const [less, more] = [Math.min(ownMs, timeMs), Math.max(ownMs, timeMs)];
  const isChanged = more > TIME_NOISE.factor * less + TIME_NOISE.ms;
  const known = values(WORKERS);
  return {
    workers: Math.max(1, ...(known.length > 0 ? known : [Math.round(concurrency)])),
    timeMs: isChanged ? ownMs : timeMs,
  };
}

function kindOf(resource: string): JsonMap {
  const kind = resourceInfos.find(({ name }) => name === resource)?.kind;
  return kind ? { kind } : { kind: 'CustomResource', resource };
}

/**
 * The reconciled objects, and the children that they were given. The first child has their name.
 */
function objectsOf(operator: MeasuredOperator, count: number): Map<string, JsonMap> {
  const setOf = (resource: string, copies: number, bytes: number): [string, JsonMap] => [
    resource,
    { ...kindOf(resource), name: 'object', copies, ...sizeOf(bytes) },
  ];
  const children = operator.calls.filter(
    ({ verb, resource, perNewObject }) =>
      verb === 'create' && perNewObject >= 1 && (isCrdName(resource) || INERT.includes(resource)),
  );
  return new Map([
    ...children.map((one) => setOf(one.resource, Math.round(count * one.perNewObject), one.bytes)),
    setOf(operator.resource, count, operator.bytes),
  ]);
}

/** What a call of a reconcile and a request of a load have in common. */
function requestOf(
  { verb, resource, isStatus, changes, parts, bytes }: MeasuredCall,
  count: number,
) {
  const share = 1 / (typeof parts === 'number' ? parts : count);
  return {
    verb,
    resource,
    ...(isStatus && { subresource: 'status' }),
    ...(!changes && { changes: '0%' }),
    ...(verb === 'list' && share < 1 && { selects: `${rounded(100 * share)}%` }),
    ...(verb === 'create' && sizeOf(bytes)),
  };
}

/** The `kubernetes` of both scenarios. */
export function operatorScenarios(
  operator: MeasuredOperator,
  { workers, timeMs }: ReconcilePace,
  count: number,
): Record<'rest' | 'new', JsonMap> {
  const { resource, calls, watches, clusterScoped } = operator;
  const objects = objectsOf(operator, count);
  // A write to a child that does not exist would create it, so those writes share one child.
  const callsOf = (amountOf: (call: MeasuredCall) => number, existing: readonly string[]) =>
    calls
      .filter((call) => amountOf(call) > 0)
      .map((call) => ({
        ...requestOf(call, count),
        count: rounded(amountOf(call)),
        ...(['update', 'patch'].includes(call.verb) &&
          !existing.includes(call.resource) && { name: 'shared' }),
      }));
  const timers = calls.flatMap((call, i) => {
    const requests = { ...requestOf(call, count), rate: `${rounded(call.fixed)}/s` };
    return call.fixed > 0 ? { name: `timer-${i}`, fixed: true, requests } : [];
  });
  const others = watches.filter((one) => one !== resource);
  const custom = new Set(
    [resource, ...watches, ...calls.map((one) => one.resource)].filter(isCrdName),
  );
  const scenarioOf = (reconcile: JsonMap, load: readonly JsonMap[]): JsonMap => ({
    horizon: `${HORIZON_S}s`,
    warmup: `${WARMUP_S}s`,
    replications: 3,
    kubernetes: {
      crds: [...custom].map((name, i) => ({
        name,
        kind: `Measured${i}`,
        scope: clusterScoped.includes(name) ? 'Cluster' : 'Namespaced',
      })),
      objects: [...objects.values()],
      // The counts include the reconciles that these watches start.
      agents: others.length > 0 ? [{ name: 'watches', kind: 'deployment', lists: others }] : [],
      operators: [
        {
          name: resource.split('.')[0],
          for: resource,
          workers,
          triggers: 'generation',
          reconcile: { time: `${timeMs}ms`, status: 'never', ...reconcile },
        },
      ],
      load: [...load],
    },
  });
  const rate = Math.max(0, ...calls.map(({ perObject }) => perObject));
  const requeue = rate > 0 && {
    requeueAfter: `${Math.max(1, Math.round(rounded(1000 / rate)))}ms`,
    calls: callsOf(({ perObject }) => perObject / rate, [...objects.keys()]),
  };
  const create = { ...objects.get(resource), name: 'new', copies: NEW_PER_S * HORIZON_S };
  return {
    rest: scenarioOf({ ...requeue }, timers),
    new: scenarioOf({ calls: callsOf(({ perNewObject }) => perNewObject, [resource]) }, [
      { name: 'new-objects', create, rate: `${NEW_PER_S}/s` },
    ]),
  };
}
