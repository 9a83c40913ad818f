/** Collects the queues, pod groups and devices of an input, and applies them to its workloads. */
import { groupBy } from '../../../../engine/core/index.ts';
import { readPodSpec } from '../../../scenario/index.ts';
import type { Place } from '../../diagnostics.ts';
import { listed } from '../../listed.ts';
import { compact, type JsonMap, keyOf, numberOf } from '../json.ts';
import type { KnownCluster } from '../known-cluster.ts';
import { unmodelled } from '../omissions.ts';
import type { ImportTally, NoteTaker } from '../tally.ts';
import { controllerOf, type ImportedWorkload, type NamedObject, pathKey } from '../workloads.ts';
import { Devices } from './devices.ts';
import { ImportedGangs } from './gangs.ts';
import type { BatchKind } from './kinds.ts';
import { Queues } from './queues.ts';

/** Why a workload of manifests creates no pods in the simulation. */
export interface Hold {
  readonly reason: string;
  /** The queue that it names, if that is not known. */
  readonly queue?: string;
}

const isJob = (kind: string): boolean => kind === 'Job' || kind === 'JobSet';

/** The pods that run at a time. */
function podsOf({ kind, fields, pods }: ImportedWorkload): number {
  if (kind === 'Pod') return pods;
  if (kind === 'DaemonSet') return Infinity;
  const each = numberOf(fields.parallelism ?? fields.replicas, 1);
  return numberOf(fields.jobs, 1) * Math.min(each, numberOf(fields.completions, each));
}

const groupKey = ({ namespace, links }: ImportedWorkload): string => `${namespace}/${links.group}`;
/** Equal bare pods become one object set. */
const memberKey = (one: ImportedWorkload): string =>
  one.kind === 'Pod' && one.pods === 1 ? keyOf([groupKey(one), one.labels, one.spec]) : one.key;

function podCounts(
  all: readonly ImportedWorkload[],
  key: (one: ImportedWorkload) => string,
): Map<string, number> {
  return new Map(
    [...groupBy(all, key)].map(([name, own]) => [
      name,
      own.reduce((sum, one) => sum + podsOf(one), 0),
    ]),
  );
}

export class BatchCollector {
  readonly devices = new Devices();
  /** By the key of the workload. Only manifests on top of a cluster are held. */
  readonly held = new Map<string, Hold>();
  readonly #gangs = new ImportedGangs();
  readonly #queues: Queues;
  readonly #tally: ImportTally;
  readonly #isLayer: boolean;
  readonly #clusterQueues: { readonly name: string; readonly place: Place }[] = [];

  constructor(tally: ImportTally, cluster: KnownCluster | undefined) {
    this.#tally = tally;
    this.#queues = new Queues(cluster?.queues ?? []);
    this.#isLayer = cluster !== undefined;
  }

  get hasQueues(): boolean {
    return this.#clusterQueues.length > 0;
  }

  add(kind: Exclude<BatchKind, 'JobSet'>, object: NamedObject): void {
    const { value, name, place } = object;
    const namespace = object.namespace || 'default';
    if (kind === 'ResourceClaim' && controllerOf(value)?.kind === 'Pod') {
      this.#tally.skipped(kind, 'the simulated components create it');
      return;
    }
    this.#tally.used(kind);
    if (kind === 'PodGroup') this.#gangs.addGroup(namespace, name, value);
    else if (kind === 'Workload') this.#gangs.addWorkload(namespace, name, value);
    else if (kind === 'DeviceClass') this.devices.addClass(name, value);
    else if (kind === 'ResourceSlice')
      this.devices.addSlice(value, this.#tally.noteAt(place, `${kind} ${name}`));
    else if (kind === 'ResourceClaim' || kind === 'ResourceClaimTemplate')
      this.devices.addClaim(kind, namespace, name, value);
    else this.#queues.add(kind, namespace, name, value);
    if (kind === 'ClusterQueue') this.#clusterQueues.push({ name, place });
  }

  /** Returns the workloads with their queues, gangs and devices, without those that are held. */
  finish(roots: readonly ImportedWorkload[]): ImportedWorkload[] {
    for (const { name, place } of this.#clusterQueues) {
      const queue = this.#queues.find('', name);
      const note = this.#tally.noteAt(place, pathKey('ClusterQueue', '', name));
      for (const what of typeof queue === 'string' ? [] : this.#queues.unmodelled(queue)) {
        const omission = { ...unmodelled(`${what} in Kueue`, ''), affects: [] };
        note(`${what} is not modelled and is skipped`, '', omission);
      }
    }
    const members = roots.filter(({ links }) => links.group !== '');
    const [ofGroup, ofSet] = [groupKey, memberKey].map((key) => podCounts(members, key));
    return roots.flatMap((root) => {
      const { namespace, links, place } = root;
      const note = this.#tally.noteAt(place, root.partOf ?? root.key);
      for (const key of links.annotations) note(`the annotation ${key} is not modelled`, '');
      const queued = this.#queued(root, note);
      if (queued === null) return [];
      const pods = () => ({
        own: ofSet.get(memberKey(root)) ?? 0,
        all: ofGroup.get(groupKey(root)) ?? 0,
      });
      const gang = links.group && this.#gangs.sizeOf(namespace, links.group, pods(), note);
      const devices = this.#devicesOf(root, note);
      return { ...queued, behaviour: compact({ ...root.behaviour, gang, devices }) };
    });
  }

  /** The value of `kubernetes.operators`. Call it after `finish`. */
  operatorsOf(roots: readonly ImportedWorkload[]): JsonMap[] {
    const queues = this.#queues.fields;
    return [
      ...(roots.some(({ kind }) => kind === 'JobSet') ? [{ preset: 'jobset' }] : []),
      ...(queues.length > 0 ? [{ preset: 'kueue', queues }] : []),
    ];
  }

  /** The nodes of a cluster below the manifests can have devices that no ResourceSlice shows. */
  #devicesOf(root: ImportedWorkload, note: NoteTaker): JsonMap {
    const { links, namespace } = root;
    const all = this.devices.claimedBy(links.claims, namespace, podsOf(root), note);
    const known = Object.entries(all).filter(([name]) => {
      if (this.#isLayer || this.devices.mostOf(name) > 0) return true;
      const omission = unmodelled('device claims', 'kube-scheduler');
      note('a claim is skipped, because no ResourceSlice has its devices', name, omission);
      return false;
    });
    return Object.fromEntries(known);
  }

  /** A dump's Job that is not suspended runs today, so it is imported without its queue. */
  #withoutQueue(root: ImportedWorkload, hold: Hold, note: NoteTaker): ImportedWorkload | null {
    if (!this.#isLayer && !(root.links.isSuspended && isJob(root.kind))) {
      note('a workload is imported to start at once', hold.reason);
      return root;
    }
    if (this.#isLayer) this.held.set(root.partOf ?? root.key, hold);
    else if (root.links.queue !== '') note('a suspended Job is skipped', hold.reason);
    if (root.partOf === undefined) this.#tally.unstored(root.kind, 'it is suspended');
    return null;
  }

  #queued(root: ImportedWorkload, note: NoteTaker): ImportedWorkload | null {
    const { kind, namespace, links } = root;
    const without = (reason: string, queue?: string) =>
      this.#withoutQueue(root, { reason, queue }, note);
    if (links.queue === '')
      return links.isSuspended ? without('it is suspended, and nothing here resumes it') : root;
    if (kind === 'CronJob') return without("Kueue's admission of a CronJob's Jobs is not modelled");
    if (!isJob(kind)) {
      note(`Kueue's admission of a ${kind} is not modelled: its pods start at once`, '');
      return root;
    }
    const queue = this.#queues.find(namespace || 'default', links.queue);
    if (typeof queue === 'string') return without(`it waits for Kueue, and ${queue}`, links.queue);
    const { requests } = readPodSpec(root.spec, root.labels).spec;
    if (this.#queues.needsBorrowing(queue, requests, podsOf(root)))
      return without('it needs quota from its cohort, and borrowing is not modelled');
    const features = this.#isLayer ? this.#queues.unmodelled(queue) : [];
    if (features.length > 0) note(`its ClusterQueue is simulated without ${listed(features)}`, '');
    const spec = this.#queues.admitted(queue, this.#withPriority(root, note), requests, note);
    return { ...root, spec, fields: { ...root.fields, queue: queue.fields.name } };
  }

  /** The model's Kueue orders Jobs by the priority of their pods. */
  #withPriority({ spec, links }: ImportedWorkload, note: NoteTaker): JsonMap {
    const name = links.queuePriority;
    if (name === '') return spec;
    const priority = this.#queues.priorityOf(name);
    if (priority === undefined) {
      note('a WorkloadPriorityClass that is not in the input is skipped', name);
    } else if (spec.priority ?? spec.priorityClassName) {
      note("a WorkloadPriorityClass is skipped: the pods' own priority orders the queue", name);
    } else {
      note('a WorkloadPriorityClass also orders its pods in the scheduler', name);
      return { ...spec, priority, preemptionPolicy: 'Never' };
    }
    return spec;
  }
}
