/**
 * Normalizes pod specs so that equivalent specs are equal. It drops unused fields, default values
 * and what admission added.
 */

import { NS_PER_S } from '../../../engine/core/index.ts';
import { LABEL_HOSTNAME } from '../../../spec/objects/index.ts';
import { containerFields, podFields } from '../../scenario/index.ts';
import { withoutUserInfo } from '../user-info.ts';
import { at, compact, isMap, type Json, type JsonMap, listOf, mapOf, textOf } from './json.ts';
import { preStopSleep } from './run-time.ts';

const PROBES = ['readinessProbe', 'livenessProbe', 'startupProbe'];
const PROBE_FIELDS = [
  'initialDelaySeconds',
  'timeoutSeconds',
  'periodSeconds',
  'successThreshold',
  'failureThreshold',
];
const DEFAULTS: Readonly<Record<string, Json>> = {
  schedulerName: 'default-scheduler',
  preemptionPolicy: 'PreemptLowerPriority',
  terminationGracePeriodSeconds: 30,
  serviceAccountName: 'default',
  hostNetwork: false,
  automountServiceAccountToken: true,
};
/** Tolerations that the DefaultTolerationSeconds admission plugin adds to every pod. */
const ADDED_TOLERATIONS = ['node.kubernetes.io/not-ready', 'node.kubernetes.io/unreachable'];

export interface CleanSpec {
  readonly spec: JsonMap;
  /** Dropped PodSpec fields that affect a real cluster but are not modelled. */
  readonly leftOut: readonly string[];
}

export function cleanSpec(value: Json | undefined, restartPolicy: string): CleanSpec {
  const given = mapOf(value);
  const spec: Record<string, Json | undefined> = {};
  for (const name of podFields.read) spec[name] = given[name];
  // serviceAccount is a deprecated alias (pkg/apis/core/v1/defaults.go `SetDefaults_PodSpec`).
  spec.serviceAccountName ||= given.serviceAccount;
  for (const [name, standard] of Object.entries(DEFAULTS)) {
    if (spec[name] === standard) spec[name] = undefined;
  }
  if (spec.restartPolicy === restartPolicy) spec.restartPolicy = undefined;
  spec.serviceAccount = undefined;
  // If `priority` is set, admission has already resolved the PriorityClass.
  if (typeof spec.priority === 'number') spec.priorityClassName = undefined;
  const clean = (container: Json) => cleanContainer(container, given.hostNetwork === true);
  spec.containers = listOf(given.containers).map(clean);
  spec.initContainers = listOf(given.initContainers).map(clean);
  spec.volumes = listOf(given.volumes).flatMap(cleanVolume);
  spec.tolerations = listOf(given.tolerations)
    .filter((item) => !isAdded(item))
    .map((item) => (isMap(item) ? compact({ ...item }) : item));
  const said = compact({ ...given });
  const leftOut = Object.keys(podFields.missing).filter((name) => Object.hasOwn(said, name));
  return { spec: compact(spec), leftOut };
}

/**
 * A fast check that `cleanSpec` would give equal results for two specs; it can miss equal ones.
 * Pods of one owner usually differ only in the name of their token volume.
 */
export function isAlike(a: JsonMap, b: JsonMap): boolean {
  return podFields.read.every((name) => isSame(a[name], b[name]));
}

function isSame(a: Json | undefined, b: Json | undefined): boolean {
  if (a === b) return true;
  if (Array.isArray(a) && Array.isArray(b)) {
    return a.length === b.length && a.every((item, i) => isSame(item, b[i]));
  }
  if (!isMap(a) || !isMap(b)) return false;
  if (isToken(a) && isToken(b)) return true;
  const keys = Object.keys(a);
  return keys.length === Object.keys(b).length && keys.every((key) => isSame(a[key], b[key]));
}

/** Whether this is the service account token volume that admission adds, or its mount. */
function isToken({ name }: JsonMap): boolean {
  return typeof name === 'string' && name.startsWith('kube-api-access-');
}

function isAdded(item: Json): boolean {
  return (
    ADDED_TOLERATIONS.includes(textOf(at(item, 'key'))) &&
    at(item, 'effect') === 'NoExecute' &&
    at(item, 'tolerationSeconds') === 300
  );
}

function cleanContainer(value: Json, hostNetwork: boolean): Json {
  if (!isMap(value)) return value;
  const kept: Record<string, Json | undefined> = {};
  for (const name of containerFields.read) kept[name] = value[name];
  if (typeof value.image === 'string') kept.image = withoutUserInfo(value.image);
  for (const name of PROBES) {
    if (!isMap(value[name])) continue;
    const probe: Record<string, Json | undefined> = {};
    // In the Kubernetes API, 0 selects the default.
    for (const field of PROBE_FIELDS) probe[field] = value[name][field] || undefined;
    kept[name] = compact(probe);
  }
  kept.lifecycle = cleanHooks(value);
  kept.resources = compact({
    requests: at(value, 'resources', 'requests'),
    limits: at(value, 'resources', 'limits'),
  });
  kept.ports = listOf(value.ports)
    .filter((port) => hostNetwork || at(port, 'hostPort') !== undefined)
    .map((port) =>
      compact({
        containerPort: at(port, 'containerPort'),
        hostPort: at(port, 'hostPort'),
        hostIP: at(port, 'hostIP'),
        protocol: at(port, 'protocol') === 'TCP' ? undefined : at(port, 'protocol'),
      }),
    );
  // Keep one variable per Secret or ConfigMap, because the kubelet fetches each only once.
  const variables = listOf(value.env).flatMap(referringVariable);
  const sources = variables.map((variable) => JSON.stringify(at(variable, 'valueFrom')));
  kept.env = variables.filter((_, i) => sources.indexOf(sources[i]) === i);
  kept.envFrom = listOf(value.envFrom).map((source) =>
    compact({
      secretRef: named(at(source, 'secretRef', 'name')),
      configMapRef: named(at(source, 'configMapRef', 'name')),
    }),
  );
  const { readinessProbe, livenessProbe, startupProbe, ...rest } = kept;
  // Keep empty probes: they are probes with default settings.
  const probes = { readinessProbe, livenessProbe, startupProbe };
  const given = Object.entries(probes).filter(([, probe]) => isMap(probe));
  return { ...compact(rest), ...Object.fromEntries(given) };
}

/** Reduces the lifecycle hooks to the duration of the preStop sleep. */
function cleanHooks(container: JsonMap): Json | undefined {
  const hook = at(container, 'lifecycle', 'preStop');
  if (hook === undefined) return undefined;
  const slept = preStopSleep(container).ns / NS_PER_S;
  // The sleep action takes only whole seconds.
  if (!Number.isInteger(slept)) return { preStop: { exec: { command: ['sleep', `${slept}`] } } };
  const seconds = at(hook, 'sleep', 'seconds') ?? slept;
  return seconds === 0 ? undefined : { preStop: { sleep: { seconds } } };
}

function named(name: Json | undefined): Json | undefined {
  return name === undefined ? undefined : { name };
}

/** Keeps an environment variable only if it refers to a Secret or ConfigMap. */
function referringVariable(variable: Json): Json[] {
  const secret = at(variable, 'valueFrom', 'secretKeyRef', 'name');
  const config = at(variable, 'valueFrom', 'configMapKeyRef', 'name');
  if (secret === undefined && config === undefined) return [];
  const valueFrom = compact({ secretKeyRef: named(secret), configMapKeyRef: named(config) });
  return [{ name: at(variable, 'name') ?? '', valueFrom }];
}

const CONTENTS = ['name', 'secretName', 'claimName', 'readOnly', 'sources'];

function cleanVolume(volume: Json): Json[] {
  if (!isMap(volume)) return [volume];
  const { name, ...source } = volume;
  if (isToken(volume)) return [];
  const kept: Record<string, Json | undefined> = { name };
  for (const [kind, contents] of Object.entries(source)) {
    if (!isMap(contents)) continue;
    const inner: Record<string, Json | undefined> = {};
    for (const key of CONTENTS) inner[key] = contents[key];
    if (Array.isArray(contents.sources)) inner.sources = contents.sources.map(cleanSource);
    kept[kind] = compact(inner);
  }
  return [
    Object.fromEntries(Object.entries(kept).filter(([, inner]) => inner !== undefined)) as JsonMap,
  ];
}

function cleanSource(source: Json): Json {
  if (at(source, 'serviceAccountToken') !== undefined) return { serviceAccountToken: {} };
  return compact({
    secret: named(at(source, 'secret', 'name')),
    configMap: named(at(source, 'configMap', 'name')),
  });
}

/** Rewrites hostname selectors to node names, which simulated nodes use as their hostname label. */
export function withNodeNames(spec: JsonMap, nameOfHost: ReadonlyMap<string, string>): JsonMap {
  if (nameOfHost.size === 0) return spec;
  const nameOf = (host: Json) => nameOfHost.get(textOf(host)) ?? host;
  const selector = mapOf(spec.nodeSelector);
  const host = selector[LABEL_HOSTNAME];
  const affinity = mapOf(spec.affinity);
  return compact({
    ...spec,
    nodeSelector: host === undefined ? selector : { ...selector, [LABEL_HOSTNAME]: nameOf(host) },
    affinity: compact({
      ...affinity,
      nodeAffinity: termsWithNodeNames(affinity.nodeAffinity ?? null, nameOfHost),
    }),
  });
}

export function termsWithNodeNames(terms: Json, nameOfHost: ReadonlyMap<string, string>): Json {
  const nameOf = (host: Json) => nameOfHost.get(textOf(host)) ?? host;
  const renamed = (value: Json): Json => {
    if (Array.isArray(value)) return value.map(renamed);
    if (!isMap(value)) return value;
    if (value.key === LABEL_HOSTNAME) {
      return compact({ ...value, values: listOf(value.values).map(nameOf) });
    }
    const inner = Object.entries(value).map(([key, one]) => [key, renamed(one ?? null)]);
    return Object.fromEntries(inner) as JsonMap;
  };
  return renamed(terms);
}

export function labelsOfTerms(terms: readonly Json[], into: Set<string>): void {
  for (const expression of terms.flatMap((term) => listOf(at(term, 'matchExpressions')))) {
    into.add(textOf(at(expression, 'key')));
  }
}

/** Collects the node label keys that a PodSpec refers to. The import must keep those labels. */
export function nodeLabelsAskedFor(spec: JsonMap, into: Set<string>): void {
  for (const key of Object.keys(mapOf(spec.nodeSelector))) into.add(key);
  const node = at(spec, 'affinity', 'nodeAffinity');
  const required = at(node, 'requiredDuringSchedulingIgnoredDuringExecution', 'nodeSelectorTerms');
  const preferred = at(node, 'preferredDuringSchedulingIgnoredDuringExecution');
  const terms = [...listOf(required), ...listOf(preferred).map((p) => at(p, 'preference') ?? null)];
  labelsOfTerms(terms, into);
  for (const constraint of listOf(spec.topologySpreadConstraints)) {
    into.add(textOf(at(constraint, 'topologyKey')));
  }
  for (const kind of ['podAffinity', 'podAntiAffinity']) {
    const pods = at(spec, 'affinity', kind);
    for (const term of listOf(at(pods, 'requiredDuringSchedulingIgnoredDuringExecution'))) {
      into.add(textOf(at(term, 'topologyKey')));
    }
    for (const item of listOf(at(pods, 'preferredDuringSchedulingIgnoredDuringExecution'))) {
      into.add(textOf(at(item, 'podAffinityTerm', 'topologyKey')));
    }
  }
}
