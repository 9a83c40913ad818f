/**
 * Derives from API server metrics a cluster's nodes, objects and pod churn, and the requests that
 * the simulated components do not already make.
 */

import { compareText } from '../../../engine/core/index.ts';
import { type ResourceName, resourceInfo, resourceNames } from '../../../spec/objects/index.ts';
import type { YamlValue } from '../../scenario/index.ts';
import { formatCount, significant } from '../units.ts';
import type { Draft } from './draft.ts';
import type { Notes } from './notes.ts';
import type { Questions } from './questions.ts';
import { resourceKey, resourceOf, UNMODELLED } from './resources.ts';
import { instanceOf, type Labels } from './series.ts';

const REQUESTS = 'apiserver_request_total';
const OBJECTS = 'apiserver_storage_objects';
/** Counts of objects that are this close in time are of the same moment. */
const SAME_TIME_SECONDS = 60;
const MINOR_MIN = 28;
const MINOR_MAX = 37;
const PODS_PER_NODE = 110;
/** Below it, pods hardly come and go. */
const CHURN_MIN = 0.01;
/** Shorter than a run's warm-up: what comes also goes while it is measured. */
const LIFETIME = '20s';
/** Loads that a scenario is given, the busiest first. */
const LOADS_MAX = 40;
/** What is left of a kind of calls counts from this part of them on, and from this rate on. */
const LEFT_SHARE_MIN = 0.15;
const LEFT_RATE_MIN = 0.02;

/** Objects that a scenario may have by number alone. */
const COUNTED: Partial<Record<ResourceName, string>> = {
  configmaps: 'ConfigMap',
  secrets: 'Secret',
  services: 'Service',
  persistentvolumes: 'PersistentVolume',
  customresources: 'CustomResource',
};

const VERBS: Readonly<Record<string, string>> = {
  GET: 'get',
  LIST: 'list',
  POST: 'create',
  PUT: 'update',
  PATCH: 'patch',
  APPLY: 'patch',
};

/** What a simulated run of the draft did by itself; see `addLoad`. */
export interface OwnWork {
  /** Calls a second, by `callKey`. */
  readonly calls: ReadonlyMap<string, number>;
  readonly storeBytes: number;
  /** Mean time of the API servers' reads and writes in etcd, s; null where there were none. */
  readonly readSeconds: number | null;
  readonly writeSeconds: number | null;
}

export function hasApiServer(ask: Questions): boolean {
  return ask.has(REQUESTS);
}

/** 'PATCH pods'; writes of a subresource count for their object. */
export function callKey(labels: Labels): string {
  const verb = labels.verb === 'APPLY' ? 'PATCH' : (labels.verb ?? '');
  const resource = labels.dry_run ? '' : resourceOf(labels);
  if (resource !== UNMODELLED) return `${verb} ${resource}`;
  // Writes of a built-in kind without a model load etcd as those of a ConfigMap do.
  return `${verb} ${/^(POST|PUT|PATCH)$/.test(verb) ? 'configmaps' : ''}`;
}

/** Objects in etcd by resource. Each API server counts them all, from 1.34 on under two metrics. */
function objectCounts(ask: Questions): Map<string, number> {
  const latest = new Map<string, { resource: string; time: number; count: number }>();
  for (const { labels, times, values } of ask.series(OBJECTS)) {
    // An API server reports -1 while it cannot count.
    const last = values.findLastIndex((value) => value >= 0);
    const known = latest.get(resourceKey(labels));
    if (last < 0) continue;
    const later = times[last] - (known?.time ?? Number.NEGATIVE_INFINITY) || 0;
    if (
      later > SAME_TIME_SECONDS ||
      (later >= -SAME_TIME_SECONDS && values[last] > (known?.count ?? 0))
    ) {
      const found = { resource: resourceOf(labels), time: times[last], count: values[last] };
      latest.set(resourceKey(labels), found);
    }
  }
  const counts = new Map<string, number>();
  for (const { resource, count } of latest.values()) {
    if (resource === '' || resource === UNMODELLED || count === 0) continue;
    counts.set(resource, (counts.get(resource) ?? 0) + count);
  }
  return counts;
}

function noteUncounted(ask: Questions, notes: Notes): void {
  const uncounted = ['nodes', 'pods'].filter((resource) => {
    const series = ask.series(OBJECTS, (labels) => resourceKey(labels) === resource);
    return series.length > 0 && series.every(({ values }) => values.every((value) => value < 0));
  });
  if (uncounted.length === 0) return;
  const message = `${OBJECTS} is -1 for ${uncounted.join(' and ')}: the scenario has too few`;
  notes.warn('', message, 'Set their numbers in the scenario, or calibrate from another time.');
}

export function addCluster(draft: Draft, ask: Questions, notes: Notes): void {
  addVersion(draft, ask);
  const replicas = Math.max(1, Math.min(9, ask.concurrent(REQUESTS)));
  const cores = ask.level('go_sched_gomaxprocs_threads', (labels) =>
    ask.instances(REQUESTS).includes(labels.instance ?? ''),
  );
  draft.put(
    'kubernetes.controlPlane.replicas',
    replicas,
    `Processes with ${REQUESTS} that ran at the same time.`,
  );
  draft.put(
    'kubernetes.controlPlane.cores',
    cores ?? 8,
    cores === null ? 'Assumed: no metric reports this.' : 'go_sched_gomaxprocs_threads.',
  );
  const counts = objectCounts(ask);
  if (counts.size === 0) {
    notes.warn('', `${OBJECTS} and its older names are missing: assuming one node and no objects`);
  }
  noteUncounted(ask, notes);
  const nodes = Math.max(1, Math.round(counts.get('nodes') ?? 1));
  addNodes(draft, nodes, counts.get('pods') ?? 0);
  const objects = [...workloads(counts, nodes), ...others(counts)];
  if (objects.length > 0) {
    const text =
      `${OBJECTS}: ` +
      `${[...counts].map(([name, n]) => `${formatCount(Math.round(n))} ${name}`).join(', ')}. ` +
      'Assumed: DaemonSets on every node, one pod per StatefulSet, the other pods spread ' +
      'evenly over the Deployments, and typical object sizes. The simulated components ' +
      'create the rest.';
    draft.put('kubernetes.objects', objects, text);
  }
  addChurn(draft, ask);
}

function addVersion(draft: Draft, ask: Questions): void {
  // Kubelets and other components have the metric too. After an upgrade the newest counts.
  const servers = ask.instances(REQUESTS);
  const [newest] = ask
    .series('kubernetes_build_info', (labels) => servers.includes(instanceOf(labels)))
    .toSorted((a, b) => b.times[b.times.length - 1] - a.times[a.times.length - 1]);
  const full = newest?.labels.git_version ?? '';
  const minor = Number(/^v?1\.(\d+)/.exec(full)?.[1] ?? Number.NaN);
  if (Number.isNaN(minor)) {
    draft.put('kubernetes.version', '1.35', 'Assumed: no API server has kubernetes_build_info.');
    return;
  }
  const used = Math.min(MINOR_MAX, Math.max(MINOR_MIN, minor));
  const text =
    used === minor
      ? `kubernetes_build_info: ${full}.`
      : `Assumed: the cluster runs ${full}, and this is the nearest supported version.`;
  draft.put('kubernetes.version', `1.${used}`, text);
}

function addNodes(draft: Draft, count: number, pods: number): void {
  const perNode = Math.ceil(pods / count);
  const most =
    perNode > PODS_PER_NODE * 0.9 ? { kubelet: { maxPods: Math.ceil(perNode * 1.3) } } : {};
  const group = { name: 'node', count, cpu: '64', memory: '256GiB', ...most };
  const text = `${OBJECTS}{resource="nodes"}. Assumed: identical nodes with capacity for every pod.`;
  draft.put('kubernetes.nodeGroups', [group], text);
}

/** Sets whose pods add up to those that there are. */
function workloads(counts: ReadonlyMap<string, number>, nodes: number): YamlValue[] {
  const template = { cpu: '10m', memory: '32MiB' };
  const sets: YamlValue[] = [];
  let left = Math.round(counts.get('pods') ?? 0);
  const add = (kind: string, name: string, copies: number, replicas: number): void => {
    if (copies < 1 || replicas < 1) return;
    const many = kind === 'DaemonSet' ? {} : { replicas };
    sets.push({ kind, name, copies, ...many, template });
    left -= copies * replicas;
  };
  const daemons = Math.min(Math.round(counts.get('daemonsets') ?? 0), Math.floor(left / nodes));
  add('DaemonSet', 'daemon', daemons, nodes);
  add('StatefulSet', 'stateful', Math.min(left, Math.round(counts.get('statefulsets') ?? 0)), 1);
  const deployments = Math.min(left, Math.max(1, Math.round(counts.get('deployments') ?? 1)));
  if (deployments < 1) return sets;
  const each = Math.floor(left / deployments);
  const larger = left - each * deployments;
  add('Deployment', 'larger', larger, each + 1);
  add('Deployment', 'web', deployments - larger, each);
  return sets;
}

function others(counts: ReadonlyMap<string, number>): YamlValue[] {
  return Object.entries(COUNTED).flatMap(([resource, kind]) => {
    const copies = Math.round(counts.get(resource) ?? 0);
    return copies < 1 ? [] : [{ kind, name: resource, copies }];
  });
}

function addChurn(draft: Draft, ask: Questions): void {
  const made = (resource: string): number =>
    ask.rate(
      REQUESTS,
      (labels) =>
        callKey(labels) === `POST ${resource}` && !labels.subresource && isAnswered(labels),
    ) ?? 0;
  const pods = made('pods');
  if (pods < CHURN_MIN) return;
  const deployments = made('deployments') + made('jobs');
  const replicas =
    deployments > 0 ? Math.min(1000, Math.max(1, Math.round(pods / deployments))) : 10;
  const text =
    `${REQUESTS}{verb="POST",resource="pods"}. Assumed: pods of Deployments that live for ${LIFETIME}` +
    (deployments > 0 ? '.' : ', ten each.');
  const churn = { pods: `${significant(pods)}/s`, replicas, lifetime: LIFETIME };
  draft.put('kubernetes.load', [{ name: 'churn', churn }], text);
}

function isAnswered({ code = '' }: Labels): boolean {
  return code === '' || /^[23]/.test(code);
}

/**
 * Calls that the cluster has and the simulated components do not make: clients of its own. `own` is
 * what a run of the draft did, so that nothing counts twice.
 */
export function addLoad(draft: Draft, ask: Questions, own: OwnWork, notes: Notes): void {
  const asked = new Map<string, { rate: number; whole: number }>();
  let unknown = 0;
  for (const one of ask.series(REQUESTS)) {
    const seconds = ask.secondsOf(one);
    const rate = seconds > 0 ? ask.increase(one) / seconds : 0;
    const key = callKey(one.labels);
    const [verb, resource] = key.split(' ');
    const plain = ['', 'status', 'scale'].includes(one.labels.subresource ?? '');
    // What is deleted beyond churn was created before the time observed.
    if (VERBS[verb] === undefined || resource === '' || !plain || verb.startsWith('DELETE')) {
      if (verb !== 'WATCH' && verb !== 'CONNECT') unknown += rate;
      continue;
    }
    const known = asked.get(key) ?? { rate: 0, whole: 0 };
    known.rate += rate;
    if (one.labels.scope === 'cluster') known.whole += rate;
    asked.set(key, known);
  }
  const left = [...asked]
    .map(([key, { rate, whole }]) => ({
      key,
      rate: rate - (own.calls.get(key) ?? 0),
      all: rate,
      whole,
    }))
    .filter(({ rate, all }) => rate > LEFT_RATE_MIN && rate > LEFT_SHARE_MIN * all)
    .sort((a, b) => b.rate - a.rate || compareText(a.key, b.key));
  const loads = left
    .slice(0, LOADS_MAX)
    .map(({ key, rate, all, whole }) => requestsOf(ask, key, rate, 2 * whole >= all));
  noteLeftOut(unknown, left.slice(LOADS_MAX), notes);
  if (loads.length === 0) return;
  const before = draft.get('kubernetes.load');
  const churn = Array.isArray(before) ? before : [];
  const text =
    `${REQUESTS} by verb and resource, minus the simulated components' own requests. ` +
    'Assumed: lists are served from the watch cache, with sizes from ' +
    'apiserver_response_sizes.';
  draft.put('kubernetes.load', [...churn, ...loads], text);
}

function noteLeftOut(unknown: number, rest: readonly { rate: number }[], notes: Notes): void {
  const rate = unknown + rest.reduce((sum, one) => sum + one.rate, 0);
  if (rate < 0.1) return;
  notes.info(
    '',
    `${significant(rate)} calls per second are not in the scenario's load: access and token ` +
      'reviews, dry runs and metrics, which never reach etcd; subresources; deletions; reads ' +
      'of built-in kinds that are not modelled',
  );
}

function requestsOf(ask: Questions, key: string, rate: number, whole: boolean): YamlValue {
  const [verb, resource] = key.split(' ');
  const base = { verb: VERBS[verb], resource, rate: `${significant(rate)}/s` };
  const name = `${VERBS[verb]}-${resource}`;
  if (verb !== 'LIST') return { name, requests: base };
  const scope = whole ? 'cluster' : 'namespace';
  const bytes = ask.mean('apiserver_response_sizes', (labels) => callKey(labels) === key);
  const objects = objectCounts(ask).get(resource) ?? 0;
  const known = resourceNames.find((one) => one === resource) ?? 'pods';
  const all = objects * resourceInfo(known).typicalBytes;
  const part = bytes === null || all === 0 ? 1 : Math.min(1, Math.max(0.001, bytes / all));
  const selects = part < 0.95 && whole ? { selects: `${significant(part * 100)}%` } : {};
  return { name, requests: { ...base, scope, consistency: 'any', ...selects } };
}
