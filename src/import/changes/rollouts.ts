/** Applies changed workloads to a running cluster, as the merge of the change would. */
import { at, compact, type JsonMap, keyOf, mapOf, numberOf, textOf } from '../kubernetes/json.ts';
import { nodesOf } from './cluster.ts';
import { signatureOf } from './effects.ts';
import { itemsAt, setKey } from './layers.ts';
import { ROLLING } from './manifests.ts';

/** Kinds whose pods are never updated, so a new version is created. */
const CREATED = ['ReplicaSet', 'Job', 'CronJob', 'Pod'];
/** The workloads that one changed ResourceQuota restarts. */
const PER_QUOTA_MAX = 3;

/** The default rate limits. */
const CONTROLLER_QPS = 20;
const SCHEDULER_QPS = 50;
/** A create, a delete, and a share of the status updates. */
const CALLS_PER_REPLACEMENT = 3;

const namespaceOf = (set: JsonMap): string => textOf(set.namespace, 'default');
const kindOf = (set: JsonMap): string => textOf(set.kind, 'Deployment');

function setsOf(scenario: JsonMap): Map<string, JsonMap> {
  return new Map(itemsAt(scenario, 'objects').map((set) => [setKey(set), set]));
}

/** A CronJob may not be due during the run, so one of its Jobs is created. */
function createdFrom({ nodes: _, pending: __, ...set }: JsonMap): JsonMap {
  if (kindOf(set) !== 'CronJob') return set;
  const { name, namespace, template, replicas, completions, parallelism, copies } = set;
  const job = { name: `${textOf(name)}-manual`, namespace, template, copies };
  return compact({ kind: 'Job', ...job, replicas, completions, parallelism });
}

interface RolledOut {
  readonly key: string;
  /** The name of the load that applies it. */
  readonly load: string;
  /** The key of the changed ResourceQuota that covers it. */
  readonly quota?: string;
}

export class Rollouts {
  readonly workloads: readonly RolledOut[];
  /** How long the controllers and the scheduler may take for the new pods. */
  readonly busySeconds: number;
  readonly #before: ReadonlyMap<string, JsonMap>;
  readonly #start: string;

  constructor(before: JsonMap, after: JsonMap, restarted: readonly string[], start: string) {
    this.#before = setsOf(before);
    this.#start = start;
    const sets = itemsAt(after, 'objects');
    const isChanged = (set: JsonMap): boolean =>
      restarted.includes(setKey(set)) ||
      signatureOf(set) !== signatureOf(this.#before.get(setKey(set)) ?? {});
    const quotas = sets.filter((set) => kindOf(set) === 'ResourceQuota' && isChanged(set));
    const limited = new Map(
      quotas.flatMap((quota) =>
        sets
          .filter((set) => ROLLING.includes(kindOf(set)) && namespaceOf(set) === namespaceOf(quota))
          .slice(0, PER_QUOTA_MAX)
          .map((set) => [set, setKey(quota)]),
      ),
    );
    const changed = sets.filter(
      (set) => [...ROLLING, ...CREATED].includes(kindOf(set)) && isChanged(set),
    );
    const all = [...new Set([...changed, ...limited.keys()])];
    const pods = all.reduce((sum, set) => sum + this.#podsOf(set, after), 0);
    const flag = at(after, 'kubernetes', 'kubeControllerManager', 'extraArgs', 'kube-api-qps');
    this.busySeconds = pods / Math.min(SCHEDULER_QPS, numberOf(flag, 0) || CONTROLLER_QPS);
    this.workloads = all.map((set) => ({
      key: setKey(set),
      load: `${kindOf(set).toLowerCase()}-${namespaceOf(set)}-${textOf(set.name)}`,
      quota: limited.get(set),
    }));
  }

  /** In new pods. A DaemonSet that exists replaces one at a time, which fills no queue. */
  #podsOf(set: JsonMap, scenario: JsonMap): number {
    const isNew = !this.#before.has(setKey(set));
    if (kindOf(set) === 'DaemonSet') return isNew ? nodesOf(scenario) : 0;
    return (
      numberOf(set.copies, 1) * numberOf(set.replicas, 1) * (isNew ? 1 : CALLS_PER_REPLACEMENT)
    );
  }

  /** The initial objects, and the loads that turn the baseline's workloads into these. */
  toward(scenario: JsonMap): { objects: JsonMap[]; load: JsonMap[] } {
    const loads = new Map(this.workloads.map(({ key, load }) => [key, load]));
    const load: JsonMap[] = [];
    const objects = itemsAt(scenario, 'objects').flatMap((set): JsonMap[] => {
      const [name, old] = [loads.get(setKey(set)), this.#before.get(setKey(set))];
      if (name === undefined) return [set];
      const start = this.#start;
      if (old === undefined || CREATED.includes(kindOf(set))) {
        load.push({ name, start, create: createdFrom(set) });
        return kindOf(set) === 'CronJob' ? [set] : [];
      }
      const target = `${namespaceOf(set)}/${textOf(set.name)}`;
      load.push({ name, start, rollout: compact({ target, template: set.template }) });
      if (keyOf(set.replicas) !== keyOf(old.replicas)) {
        load.push({ name: `${name}-scale`, start, scale: { target, replicas: set.replicas ?? 1 } });
      }
      // The selector of a workload cannot change, so its pods have the new labels from the start.
      const template = compact({ ...mapOf(old.template), labels: at(set, 'template', 'labels') });
      return [compact({ ...set, template, replicas: old.replicas, nodes: old.nodes })];
    });
    return { objects, load };
  }
}
