/**
 * Imports workloads and their pods. A pod that a controller owns is not a separate object; it
 * records where one of its owner's pods runs.
 */

import { hashText } from '../../../engine/core/index.ts';
import { kindIs } from '../../../spec/objects/index.ts';
import { readPodSpec } from '../../scenario/index.ts';
import type { Place } from '../diagnostics.ts';
import { pathKey } from '../reader/paths.ts';
import { type Admitted, AdmittedPods, asAdmitted } from './admitted.ts';
import { jobSetParts } from './batch/job-sets.ts';
import { LINK_FIELDS, linksOf, type WorkloadLinks } from './batch/links.ts';
import {
  at,
  compact,
  type Json,
  type JsonMap,
  listOf,
  mapOf,
  numberOf,
  textOf,
  textsOf,
} from './json.ts';
import { kindOf } from './kinds.ts';
import type { LimitRanges } from './limit-ranges.ts';
import { cleanSpec, isAlike, nodeLabelsAskedFor } from './pod-spec.ts';
import type { PriorityClasses } from './priority-classes.ts';
import { runTimeOf, UNREAD_SLEEP } from './run-time.ts';
import { daemonSpecOf, manifestNameOf } from './static-pods.ts';
import type { ImportTally, NoteTaker } from './tally.ts';
import { fieldsLeftOut, fieldsOf } from './workload-fields.ts';

export { pathKey };

export interface NamedObject {
  readonly value: JsonMap;
  readonly name: string;
  readonly namespace: string;
  readonly place: Place;
  /** Size of the object in etcd. */
  readonly bytes: number;
}

export interface Owner {
  readonly kind: string;
  readonly name: string;
}

export const SAFE_TO_EVICT = 'cluster-autoscaler.kubernetes.io/safe-to-evict';
const UNREADABLE = 'its pods cannot be read';

export function controllerOf(value: JsonMap): Owner | null {
  for (const owner of listOf(at(value, 'metadata', 'ownerReferences'))) {
    if (at(owner, 'controller') !== true) continue;
    return { kind: kindOf(owner), name: textOf(at(owner, 'name')) };
  }
  return null;
}

export interface ImportedWorkload {
  readonly key: string;
  readonly kind: string;
  readonly name: string;
  readonly namespace: string;
  readonly owner: Owner | null;
  readonly place: Place;
  readonly bytes: number;
  /** Labels and spec of the pod template. */
  readonly labels: Readonly<Record<string, string>>;
  readonly spec: JsonMap;
  /** Scenario template fields derived from the pod's annotations and commands. */
  readonly behaviour: JsonMap;
  /** The other object set fields: all except names, template and nodes. */
  readonly fields: JsonMap;
  readonly links: WorkloadLinks;
  /** The key of the JobSet, if this set has only its smaller Jobs. */
  readonly partOf?: string;
  /** The node of each pod in the dump. `finish` fills this in for owned pods. */
  readonly nodes: string[];
  pending: number;
  podBytes: number;
  pods: number;
}

/** Represents all pods with the same owner and spec. Used if the owner is not in the dump. */
interface FirstPod {
  readonly object: NamedObject;
  readonly owner: Owner;
  /** The workload built from this pod, or null if its spec is invalid. */
  made?: ImportedWorkload | null;
}

interface PodRow {
  readonly owner: string;
  /** The first imported pod with the same owner and spec. */
  readonly first: FirstPod;
  /** Key of the pod's Deployment, or ''. Used if the dump has no ReplicaSets. */
  readonly deployment: string;
  readonly admitted: Admitted;
  readonly node: string;
  /** The pod's StatefulSet ordinal, or NaN for other owners. */
  readonly ordinal: number;
  readonly bytes: number;
}

export class WorkloadCollector {
  readonly #tally: ImportTally;
  readonly #workloads = new Map<string, ImportedWorkload>();
  readonly #pods: PodRow[] = [];
  /** The representative pod of each owner and spec. */
  readonly #firsts = new Map<string, FirstPod>();
  /** The most recently matched representative per owner, which avoids hashing most specs. */
  readonly #latest = new Map<string, FirstPod>();
  /** Keys of Jobs and JobSets that have finished or want no pods. Their pods are skipped. */
  readonly #idle = new Set<string>();
  /** By the key of a JobSet and the name of a replicated Job, as the names of Jobs join them. */
  readonly #ofJobSets = new Map<string, ImportedWorkload>();
  readonly #admitted = new AdmittedPods();
  readonly #priorities: PriorityClasses;
  readonly #limits: LimitRanges;
  /** Node label keys that pod specs refer to. */
  readonly asked = new Set<string>();

  constructor(tally: ImportTally, priorities: PriorityClasses, limits: LimitRanges) {
    this.#tally = tally;
    this.#limits = limits;
    this.#priorities = priorities;
  }

  get(key: string): ImportedWorkload | undefined {
    return this.#workloads.get(key);
  }

  add(kind: string, object: NamedObject): void {
    const idle = whyIdle(kind, object.value);
    if (idle !== '') {
      this.#tally.unstored(kind, idle);
      this.#idle.add(pathKey(kind, object.namespace, object.name));
      return;
    }
    const replicas = at(object.value, 'spec', 'replicas') ?? 1;
    if (!Number.isInteger(numberOf(replicas, Number.NaN))) {
      const { place, namespace, name } = object;
      const reason = 'replicas is not a number';
      this.#tally.refuse(kind, reason, place, `${namespace}/${name}`, textOf(replicas));
      return;
    }
    const made = this.#make(kind, object);
    if (made !== null) this.#workloads.set(made.key, made);
  }

  addJobSet(object: NamedObject): void {
    const { value, name, place } = object;
    const namespace = object.namespace || 'default';
    const key = pathKey('JobSet', namespace, name);
    const note = this.#tally.noteAt(place, key);
    const parts = hasEnded('JobSet', value) ? null : jobSetParts(value, note);
    if (parts === null || parts.length === 0) {
      this.#tally.unstored('JobSet', parts === null ? 'it has ended' : 'it has no Jobs');
      this.#idle.add(key);
      return;
    }
    if (parts.length > 1)
      note('its replicated Jobs differ, so each is admitted and restarted on its own', '');
    for (const [i, { names, job, fields }] of parts.entries()) {
      const made = this.#make('Job', { ...object, namespace, value: job }, 'JobSet');
      if (made === null) return;
      const own = i === 0 ? name : `${name}-${names[0]}`;
      const part = {
        ...made,
        key: pathKey('JobSet', namespace, own),
        name: own,
        fields: { ...fields, ...made.fields },
        ...(i > 0 && { partOf: key }),
      };
      this.#workloads.set(part.key, part);
      for (const one of names) this.#ofJobSets.set(`${key}-${one}`, part);
    }
  }

  addPod(object: NamedObject): void {
    const { value, namespace, bytes } = object;
    if (hasEnded('Pod', value)) {
      this.#tally.unstored('Pod', 'it has ended');
      return;
    }
    if (textOf(at(value, 'metadata', 'deletionTimestamp')) !== '') {
      this.#tally.skipped('Pod', 'it is being deleted');
      return;
    }
    const node = textOf(at(value, 'spec', 'nodeName'));
    const given = controllerOf(value);
    const owner =
      given?.kind === 'Node' ? { ...given, name: manifestNameOf(object.name, node) } : given;
    if (owner === null) {
      const made = this.#make('Pod', object);
      if (made === null) return;
      if (node === '') made.pending = 1;
      else made.nodes.push(node);
      this.#workloads.set(made.key, made);
      return;
    }
    const path = pathKey(owner.kind, namespace, owner.name);
    const first = this.#firstOf(object, owner, path);
    const number = owner.kind === 'StatefulSet' ? /-(\d{1,5})$/.exec(object.name)?.[1] : undefined;
    const admitted = this.#admitted.of(path, value.spec);
    const deployment = deploymentOf(object, owner);
    const ordinal = Number(number);
    this.#pods.push({ owner: path, first, deployment, admitted, node, ordinal, bytes });
  }

  /** Returns a pod's representative. One is always kept, since its owner may never appear. */
  #firstOf(pod: NamedObject, owner: Owner, path: string): FirstPod {
    const spec = ownSpecOf(pod.value, owner);
    const latest = this.#latest.get(path);
    if (latest !== undefined && isAlike(mapOf(latest.object.value.spec), spec)) return latest;
    const key = `${path} ${hashText(JSON.stringify(cleanSpec(spec, 'Always').spec))}`;
    const first = this.#firsts.get(key) ?? { object: standIn(pod, owner, spec), owner };
    this.#firsts.set(key, first);
    this.#latest.set(path, first);
    return first;
  }

  /** Returns the top-level workloads, each with the nodes of its pods. */
  finish(nodes: ReadonlySet<string>): readonly ImportedWorkload[] {
    const podsOf = new Map<ImportedWorkload, Admitted[]>();
    for (const row of this.#pods) {
      const { admitted, node, ordinal, bytes } = row;
      const workload = this.#workloadOf(row);
      if (workload === null) continue;
      this.#tally.used('Pod');
      const root = this.#rootOf(workload);
      if (node === '') root.pending++;
      else addNode(root, node, ordinal);
      root.pods++;
      root.podBytes += bytes;
      if (podsOf.get(root)?.push(admitted) === undefined) podsOf.set(root, [admitted]);
    }
    const roots: ImportedWorkload[] = [];
    for (const workload of this.#workloads.values()) {
      const { owner, namespace } = workload;
      if (owner?.kind === 'JobSet' && this.#idle.has(pathKey(owner.kind, namespace, owner.name)))
        this.#tally.unstored(workload.kind, 'its owner was skipped');
      else if (this.#rootOf(workload) === workload)
        roots.push(this.#withPods(workload, podsOf.get(workload)));
      else this.#tally.skipped(workload.kind, 'its owning controller creates it');
    }
    const named = new Set<string>();
    for (const { owner, made } of this.#firsts.values()) {
      if (made === undefined || made === null || made.pods === 0) continue;
      if (owner.kind === 'Node') {
        roots.push({
          ...made,
          kind: 'DaemonSet',
          spec: daemonSpecOf(made.spec, made.nodes, nodes),
        });
        continue;
      }
      roots.push(made);
      const path = pathKey(owner.kind, made.namespace, owner.name);
      if (named.has(path)) continue;
      named.add(path);
      const why = kindIs(owner.kind, 'workload') ? 'is not in the dump' : 'is not modelled';
      this.#tally.note(
        'warning',
        made.place,
        path,
        `pods whose owner ${why} are imported as standalone pods`,
      );
    }
    return roots;
  }

  /** Returns a pod's workload. Returns null after counting the pod as skipped. */
  #workloadOf({ owner, deployment, first }: PodRow): ImportedWorkload | null {
    // An owner that is itself a pod, such as a Spark driver, is not a template for its pods.
    const known = this.#workloads.get(owner) ?? this.#workloads.get(deployment);
    if (known !== undefined && kindIs(first.owner.kind, 'workload')) return known;
    if (this.#idle.has(owner)) {
      this.#tally.unstored('Pod', 'its owner was skipped');
      return null;
    }
    if (first.made === undefined) {
      const made = this.#make('Pod', first.object);
      first.made = made && { ...made, owner: first.owner, pods: 0, podBytes: 0 };
    } else if (first.made === null) this.#tally.unstored('Pod', UNREADABLE);
    return first.made;
  }

  #withPods(workload: ImportedWorkload, pods: readonly Admitted[] = []): ImportedWorkload {
    const spec = asAdmitted(workload.spec, pods);
    if (spec === null) return workload;
    const reason =
      "its pods request different resources than its template; the pods' values are used";
    this.#tally.note('warning', workload.place, workload.key, reason);
    return { ...workload, spec };
  }

  /** Follows owner references to the top-level workload. On a cycle, returns `workload`. */
  #rootOf(workload: ImportedWorkload): ImportedWorkload {
    if (workload.owner?.kind === 'JobSet') {
      const key = pathKey('JobSet', workload.namespace, workload.name.replace(/-\d+$/, ''));
      return this.#ofJobSets.get(key) ?? workload;
    }
    const seen = new Set([workload.key]);
    let root = workload;
    // A CronJob does not recreate its existing Jobs, so they are imported as standalone Jobs.
    while (
      root.owner !== null &&
      root.owner.kind !== 'CronJob' &&
      kindIs(root.owner.kind, 'workload')
    ) {
      const key = pathKey(root.owner.kind, root.namespace, root.owner.name);
      if (seen.has(key)) {
        if (this.#circles.has(workload.key)) return workload;
        for (const member of seen) this.#circles.add(member);
        const circle = [...seen, key].join(' -> ');
        const hint = 'Each of them is treated as having no owner.';
        this.#tally.note(
          'warning',
          workload.place,
          '',
          'owner references form a cycle',
          circle,
          hint,
        );
        return workload;
      }
      const owner = this.#workloads.get(key);
      if (owner === undefined) break;
      seen.add(key);
      root = owner;
    }
    return root;
  }

  readonly #circles = new Set<string>();

  /** `shown` is the kind of the object that the manifest is a part of. */
  #make(kind: string, object: NamedObject, shown = kind): ImportedWorkload | null {
    const { value, name, namespace, place, bytes } = object;
    const full = namespace === '' ? name : `${namespace}/${name}`;
    const template = podTemplateOf(kind, value);
    const job = kindIs(kind, 'batch');
    const { spec, leftOut } = cleanSpec(at(template, 'spec'), 'Always');
    const note: NoteTaker = (reason, detail) =>
      this.#tally.note('warning', place, `${shown} ${full}`, reason, detail);
    const resolved = this.#priorities.applied(this.#limits.applied(namespace, spec), note);
    const labels = textsOf(at(template, 'metadata', 'labels'));
    const { problems } = readPodSpec(resolved, labels);
    if (problems.length > 0) {
      this.#tally.refuse(shown, UNREADABLE, place, full, problems[0]);
      return null;
    }
    // nodeName is imported for standalone pods, so warn about it only in templates.
    for (const field of leftOut.filter((name) => kind !== 'Pod' || name !== 'nodeName')) {
      if (!LINK_FIELDS.includes(field)) note(`${field} of pods is not modelled and is skipped`, '');
    }
    for (const [key, wanted] of Object.entries(
      textsOf(at(value, 'spec', 'selector', 'matchLabels')),
    )) {
      if (labels[key] === wanted) continue;
      note(
        'its selector does not match its own pods, which the API server rejects',
        `${key}: ${wanted}`,
      );
    }
    nodeLabelsAskedFor(resolved, this.asked);
    for (const field of fieldsLeftOut(kind, value)) {
      note(`${field} is not modelled and is skipped`, '');
    }
    const fields = fieldsOf(kind, value);
    if (fields === null) {
      this.#tally.refuse(kind, 'its schedule cannot be read', place, full);
      return null;
    }
    const { runsFor, hasUnreadSleep } = runTimeOf(kind, at(template, 'spec'));
    if (hasUnreadSleep) note(UNREAD_SLEEP, '');
    const restart = job && resolved.restartPolicy === 'Never' ? undefined : resolved.restartPolicy;
    // A claim template replaces the volume with the same name (statefulset `updateStorage`).
    const claimed = listOf(fields.claims).map((claim) => at(claim, 'name'));
    const volumes = listOf(resolved.volumes).filter((one) => !claimed.includes(at(one, 'name')));
    return {
      key: pathKey(kind, namespace, name),
      kind: kind === 'ReplicationController' ? 'ReplicaSet' : shown,
      name,
      namespace,
      owner: controllerOf(value),
      place,
      bytes,
      labels,
      spec: compact({ ...resolved, volumes, restartPolicy: restart }),
      behaviour: compact({ ...annotationsOf(template), runsFor }),
      fields,
      links: linksOf(kind, value, template),
      nodes: [],
      pending: 0,
      podBytes: kind === 'Pod' ? bytes : 0,
      pods: kind === 'Pod' ? 1 : 0,
    };
  }
}

/**
 * Returns a pod's spec. Drops the node affinity that pins a scheduled DaemonSet pod to its node.
 */
function ownSpecOf(pod: JsonMap, owner: Owner): JsonMap {
  const spec = mapOf(pod.spec);
  if (owner.kind !== 'DaemonSet' || textOf(spec.nodeName) === '') return spec;
  return { ...spec, affinity: compact({ ...mapOf(spec.affinity), nodeAffinity: undefined }) };
}

/** Returns a copy of a pod, named after its owner and stripped of unused fields to save memory. */
function standIn(pod: NamedObject, { name }: Owner, spec: JsonMap): NamedObject {
  const annotations = { [SAFE_TO_EVICT]: at(pod.value, 'metadata', 'annotations', SAFE_TO_EVICT) };
  const metadata = { labels: at(pod.value, 'metadata', 'labels'), annotations };
  return { ...pod, name, value: { metadata, spec } };
}

/** Derives a pod's Deployment by removing the pod-template-hash from its ReplicaSet's name. */
function deploymentOf({ value, namespace }: NamedObject, owner: Owner): string {
  const end = `-${textOf(at(value, 'metadata', 'labels', 'pod-template-hash'))}`;
  if (owner.kind !== 'ReplicaSet' || !owner.name.endsWith(end)) return '';
  return pathKey('Deployment', namespace, owner.name.slice(0, -end.length));
}

/**
 * Records a pod's node. StatefulSet pods go by ordinal ('' in gaps), to stay with their volumes.
 */
function addNode({ kind, fields, nodes }: ImportedWorkload, node: string, ordinal: number): void {
  if (kind === 'StatefulSet' && ordinal < numberOf(fields.replicas, 0)) {
    while (nodes.length < ordinal) nodes.push('');
    nodes[ordinal] = node;
  } else nodes.push(node);
}

/** Whether a pod, a Job or a JobSet has finished. */
export function hasEnded(kind: string, { status }: JsonMap): boolean {
  if (kind === 'Pod') return ['Succeeded', 'Failed'].includes(textOf(at(status, 'phase')));
  return listOf(at(status, 'conditions')).some(
    (condition) =>
      ['Complete', 'Completed', 'Failed'].includes(textOf(at(condition, 'type'))) &&
      at(condition, 'status') === 'True',
  );
}

/** Returns why a Job will create no pods, or '' for any other Job or kind. */
function whyIdle(kind: string, value: JsonMap): string {
  if (kind !== 'Job') return '';
  if (hasEnded(kind, value)) return 'it has ended';
  return at(value, 'spec', 'parallelism') === 0 ? 'it is suspended' : '';
}

export function podTemplateOf(kind: string, value: JsonMap): Json | undefined {
  if (kind === 'Pod') return value;
  if (kind === 'CronJob') return at(value, 'spec', 'jobTemplate', 'spec', 'template');
  return at(value, 'spec', 'template');
}

function annotationsOf(template: Json | undefined): JsonMap {
  const said = at(template, 'metadata', 'annotations', SAFE_TO_EVICT);
  return said === 'true' || said === 'false' ? { safeToEvict: said === 'true' } : {};
}
