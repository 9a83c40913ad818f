/** Applies changed workloads to a running cluster, as the merge of the change would. */

import { at, compact, type JsonMap, keyOf, mapOf, textOf } from '../../import/index.ts';
import { WITH_PODS } from '../../scenario/index.ts';
import { nodesOf } from '../cluster/cluster.ts';
import { itemsAt, setKey } from '../cluster/merge.ts';
import { changedSets, hasPods, kindOf, podsOf, setsOf } from '../cluster/sets.ts';
import { signatureOf } from '../proposal/effects.ts';
import { ROLLING } from '../proposal/manifests.ts';
import type { AppliedWorkload } from './exercise.ts';
import { pacedSeconds, turnSeconds } from './pace.ts';

/** Kinds whose pods are never updated, so a new version is created. */
const CREATED = WITH_PODS.filter((kind) => !ROLLING.includes(kind));
/** The workloads that one changed ResourceQuota restarts. */
const PER_QUOTA_MAX = 3;

/** The default rate limits. */
const CONTROLLER_QPS = 20;
const SCHEDULER_QPS = 50;
/** A create, a delete, and a share of the status updates. */
const CALLS_PER_REPLACEMENT = 3;

const namespaceOf = (set: JsonMap): string => textOf(set.namespace, 'default');

export function controllerQps(scenario: JsonMap): number {
  const flag = at(scenario, 'kubernetes', 'kubeControllerManager', 'extraArgs', 'kube-api-qps');
  return Number(textOf(flag)) > 0 ? Number(textOf(flag)) : CONTROLLER_QPS;
}

/** A CronJob may not be due during the run, so one of its Jobs is created. */
function createdFrom({ nodes: _, pending: __, ...set }: JsonMap): JsonMap {
  if (kindOf(set) !== 'CronJob') return set;
  const { name, namespace, template, replicas, completions, parallelism, copies } = set;
  const job = { name: `${textOf(name)}-manual`, namespace, template, copies };
  return compact({ kind: 'Job', ...job, replicas, completions, parallelism });
}

/** A load finds its target by namespace and name, so workloads that share both get other names. */
function distinctNames(sets: readonly JsonMap[]): Map<string, string> {
  const taken = new Set<string>();
  const names = new Map<string, string>();
  for (const kind of [...ROLLING, ...CREATED]) {
    for (const set of sets.filter((one) => kindOf(one) === kind)) {
      if (names.has(setKey(set))) continue;
      const name = textOf(set.name, kind.toLowerCase());
      const path = `${namespaceOf(set)}/${name}`;
      names.set(setKey(set), taken.has(path) ? `${name}-as-${kind.toLowerCase()}` : name);
      taken.add(path);
    }
  }
  return names;
}

export class Rollouts {
  readonly workloads: readonly AppliedWorkload[];
  /** How long the controllers and the scheduler may take for the new pods. */
  readonly busySeconds: number;
  /** How long the slowest workload waits for its own pods. */
  readonly pacedSeconds: number;
  readonly #before: ReadonlyMap<string, JsonMap>;
  readonly #names: ReadonlyMap<string, string>;
  readonly #start: string;

  constructor(before: JsonMap, after: JsonMap, restarted: readonly string[], start: string) {
    this.#before = setsOf(before);
    this.#start = start;
    const sets = itemsAt(after, 'objects');
    this.#names = distinctNames([...sets, ...this.#before.values()]);
    const edited = new Set(changedSets(before, after).map((one) => one.after));
    const isChanged = (set: JsonMap, except: JsonMap = {}): boolean =>
      restarted.includes(setKey(set)) ||
      (edited.has(set) &&
        signatureOf({ ...set, ...except }) !==
          signatureOf({ ...this.#before.get(setKey(set)), ...except }));
    const quotas = sets.filter((set) => kindOf(set) === 'ResourceQuota' && isChanged(set));
    const limited = new Map(
      quotas.flatMap((quota) =>
        sets
          .filter((set) => ROLLING.includes(kindOf(set)) && namespaceOf(set) === namespaceOf(quota))
          .slice(0, PER_QUOTA_MAX)
          .map((set) => [set, setKey(quota)]),
      ),
    );
    const changed = sets.filter((set) => hasPods(set) && isChanged(set));
    const all = [...new Set([...changed, ...limited.keys()])];
    const isScaled = (set: JsonMap): boolean =>
      ROLLING.includes(kindOf(set)) && !limited.has(set) && !isChanged(set, { replicas: 0 });
    const isReplaced = (set: JsonMap): boolean => this.#before.has(setKey(set)) && !isScaled(set);
    const nodes = nodesOf(after);
    const pods = all.reduce((sum, set) => sum + this.#workOf(set, nodes, isReplaced(set)), 0);
    this.pacedSeconds = Math.max(0, ...all.map((set) => pacedSeconds(set, nodes, isReplaced(set))));
    this.busySeconds = pods / Math.min(SCHEDULER_QPS, controllerQps(after));
    this.workloads = all.map((set) => ({
      key: setKey(set),
      path: `${namespaceOf(set)}/${this.#names.get(setKey(set))}`,
      turnSeconds: turnSeconds(set),
      load: `${kindOf(set).toLowerCase()}-${namespaceOf(set)}-${textOf(set.name)}`,
      quota: limited.get(set),
      isScaled: isScaled(set),
    }));
  }

  /** In new pods. A DaemonSet that exists replaces one at a time, which fills no queue. */
  #workOf(set: JsonMap, nodes: number, isReplaced: boolean): number {
    const [old, pods] = [this.#before.get(setKey(set)), set].map((one) => podsOf(one, nodes));
    if (!isReplaced) return Math.abs(pods - old);
    return kindOf(set) === 'DaemonSet' ? 0 : Math.max(old, pods * CALLS_PER_REPLACEMENT);
  }

  /** The initial objects, and the loads that turn the baseline's workloads into these. */
  toward(scenario: JsonMap): { objects: JsonMap[]; load: JsonMap[] } {
    const workloads = new Map(this.workloads.map((one) => [one.key, one]));
    const load: JsonMap[] = [];
    const objects = itemsAt(scenario, 'objects').flatMap((given): JsonMap[] => {
      const key = setKey(given);
      const set: JsonMap = { ...given, name: this.#names.get(key) ?? given.name };
      const [workload, old] = [workloads.get(key), this.#before.get(key)];
      if (workload === undefined) return [set];
      const { load: name, isScaled } = workload;
      const start = this.#start;
      if (old === undefined || CREATED.includes(kindOf(set))) {
        load.push({ name, start, create: createdFrom(set) });
        return kindOf(set) === 'CronJob' ? [set] : [];
      }
      const target = `${namespaceOf(set)}/${textOf(set.name)}`;
      const scale = { target, replicas: set.replicas ?? 1 };
      const rollout = compact({ target, template: set.template });
      load.push({ name, start, ...(isScaled ? { scale } : { rollout }) });
      if (!isScaled && keyOf(set.replicas) !== keyOf(old.replicas))
        load.push({ name: `${name}-scale`, start, scale });
      // The selector of a workload cannot change, so its pods have the new labels from the start.
      const template = compact({ ...mapOf(old.template), labels: at(set, 'template', 'labels') });
      return [compact({ ...set, template, replicas: old.replicas, nodes: old.nodes })];
    });
    return { objects, load };
  }
}
