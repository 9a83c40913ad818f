/** Converts one rendered manifest to an object set, with the readers of the importer. */

import { hashText } from '../../../engine/core/index.ts';
import { isCustomResource, isPauseImage, JOB_SET, kindIs } from '../../../spec/objects/index.ts';
import type { KindRef, ObjectSetScenario } from '../../../spec/scenario/index.ts';
import { BenchmarkError, readObjectSet } from '../../scenario/index.ts';
import { NOWHERE } from '../diagnostics.ts';
import { jobSetParts } from '../kubernetes/batch/job-sets.ts';
import { LINK_FIELDS } from '../kubernetes/batch/links.ts';
import {
  at,
  compact,
  type JsonMap,
  keyOf,
  listOf,
  mapOf,
  textOf,
  textsOf,
} from '../kubernetes/json.ts';
import { SERVICE, serviceFields } from '../kubernetes/manifests/service.ts';
import { immutableOf, otherFieldsOf } from '../kubernetes/other-objects.ts';
import { cleanSpec } from '../kubernetes/pod-spec.ts';
import { PriorityClasses } from '../kubernetes/priority-classes.ts';
import { runTimeOf, UNREAD_SLEEP } from '../kubernetes/run-time.ts';
import { StorageCollector } from '../kubernetes/storage.ts';
import type { NoteTaker } from '../kubernetes/tally.ts';
import { fieldsLeftOut, fieldsOf } from '../kubernetes/workload-fields.ts';
import { podTemplateOf } from '../kubernetes/workloads.ts';
import { readFields } from '../reader/read-fields.ts';
import { Reading } from '../reader/reading.ts';
import type { AssumedLabels } from './assumed-labels.ts';
import { type BatchCluster, BenchmarkBatch } from './batch.ts';
import { podBytes } from './sizes.ts';

export class ObjectSets {
  readonly #skip: (field: string, reason: string) => void;
  readonly #labels: AssumedLabels | undefined;
  readonly #priorities = new PriorityClasses();
  readonly #batch: BenchmarkBatch;
  readonly #storage = new StorageCollector();
  /** The cluster's first StorageClass stands for its default one. */
  readonly #defaultClass: string | undefined;
  /** Equal pod specs must be one object, because the scheduler caches by identity. */
  readonly #known = new Map<string, ObjectSetScenario>();
  /** By manifest, which namespaces often share. A new class can change what a manifest means. */
  #workloads = new WeakMap<JsonMap, ObjectSetScenario>();

  constructor(
    cluster: BatchCluster & { readonly objects: readonly ObjectSetScenario[] },
    skip: (field: string, reason: string) => void,
    labels?: AssumedLabels,
  ) {
    this.#labels = labels;
    this.#skip = skip;
    this.#batch = new BenchmarkBatch(cluster, skip);
    this.#defaultClass = cluster.objects.find(({ kind }) => kind === 'StorageClass')?.name;
  }

  /** Null for a kind that has no object set. The set has no name, and the labels of its pods. */
  of(ref: KindRef, manifest: JsonMap): ObjectSetScenario | null {
    const kind = ref.resource === 'replicasets' ? 'ReplicaSet' : ref.kind;
    if (ref.resource === JOB_SET.resource && this.#batch.hasJobSets) return this.#jobSet(manifest);
    if (this.#batch.add(manifest)) this.#workloads = new WeakMap();
    if (isCustomResource(ref.resource) || !kindIs(kind, 'declarable')) return null;
    if (kind === 'Pod' || kindIs(kind, 'workload')) {
      const set = this.#workloads.get(manifest) ?? this.#workload(kind, manifest);
      this.#workloads.set(manifest, set);
      return set;
    }
    if (kind === 'PriorityClass' || kind === 'StorageClass') this.#workloads = new WeakMap();
    const name = textOf(at(manifest, 'metadata', 'name'));
    if (kind === 'PriorityClass') this.#priorities.add(name, manifest);
    if (kind === 'Service') {
      const origin = { object: { kind, namespace: '', name }, place: NOWHERE, bytes: 0 };
      const service = new Reading(SERVICE, readFields(SERVICE, manifest), origin, { omit() {} });
      return this.#read({ kind, ...serviceFields(service) });
    }
    const all =
      this.#storage.add(kind, name, manifest) ?? otherFieldsOf(kind, manifest, this.#note(kind));
    const { volumeName, usedPercent: _, labels: __, targetKind, ...fields } = all ?? {};
    if (volumeName) this.#skip(`volumeName of a ${kind}`, 'it binds to any volume of its class');
    if (kind === 'PersistentVolumeClaim') return this.#read({ kind, ...this.#withClass(fields) });
    if (kind === 'PodDisruptionBudget') {
      return this.#read({ kind, ...fields, selector: textsOf(at(fields.selector, 'matchLabels')) });
    }
    if (kind === 'HorizontalPodAutoscaler' && targetKind !== 'Deployment') {
      this.#skip(`the target of a ${kind}`, 'only a Deployment is scaled, and only by CPU');
      return null;
    }
    const immutable = immutableOf(kind, manifest);
    return this.#read({ kind, ...fields, ...(immutable && { immutable }) });
  }

  #note(kind: string): NoteTaker {
    return (reason) => this.#skip(`a setting of a ${kind}`, reason);
  }

  #withClass(claim: JsonMap): JsonMap {
    return compact({ storageClass: this.#defaultClass, ...this.#storage.withClass(claim) });
  }

  #jobSet(manifest: JsonMap): ObjectSetScenario {
    const [first, ...others] = jobSetParts(manifest, this.#note('JobSet'));
    if (first === undefined) throw new BenchmarkError('spec.replicatedJobs has no Jobs');
    for (const name of others.flatMap(({ names }) => names))
      this.#skip(`the Jobs ${name} of a JobSet`, 'only the Jobs with the most pods are simulated');
    return this.#workload('Job', first.job, { kind: 'JobSet', ...first.fields });
  }

  #workload(kind: string, manifest: JsonMap, ofJobSet: JsonMap = {}): ObjectSetScenario {
    const written = mapOf(podTemplateOf(kind, manifest));
    const { spec, leftOut } = cleanSpec(written.spec, 'Always');
    const { devices, ...batch } = this.#batch.fieldsOf(kind, manifest, written);
    for (const field of [
      ...leftOut.filter((name) => !LINK_FIELDS.includes(name)),
      ...fieldsLeftOut(kind, manifest),
    ]) {
      this.#skip(`${field} of a ${kind}`, 'not modelled');
    }
    const fields = fieldsOf(kind, manifest);
    if (fields === null) throw new BenchmarkError('spec.schedule is not a cron schedule');
    const labels = textsOf(at(written, 'metadata', 'labels'));
    const template = compact({
      spec: this.#priorities.applied(spec, () =>
        this.#skip(
          'priorityClassName',
          'the benchmark has not created the class, so the priority is 0',
        ),
      ),
      // Only these two fields of a spec depend on the labels.
      labels: /(mis)?matchLabelKeys/.test(JSON.stringify(spec)) ? labels : undefined,
      devices,
      ...this.#behaviourOf(kind, mapOf(written.spec)),
    });
    const claims = listOf(fields.claims).map((claim) => this.#withClass(mapOf(claim)));
    const set = this.#read(compact({ kind, ...fields, ...batch, ...ofJobSet, claims, template }));
    const selector = at(manifest, 'spec', 'selector');
    const hash = kind === 'Pod' ? undefined : hashText(keyOf(written)).slice(0, 10);
    return {
      ...set,
      labels,
      selector: textsOf(at(selector, 'matchLabels') ?? selector),
      template: { ...set.template!, labels, hash, bytes: podBytes(written) },
    };
  }

  #behaviourOf(kind: string, spec: JsonMap): JsonMap {
    const containers = listOf(spec.containers).map(mapOf);
    const { runsFor, hasUnreadSleep } = runTimeOf(kind, spec);
    if (runsFor === undefined && kindIs(kind, 'batch'))
      this.#skip(`the command of a ${kind}`, 'its pods run for 10 s');
    if (hasUnreadSleep) this.#skip(`a sleep of a ${kind}`, UNREAD_SLEEP);
    const stopsAtOnce = containers.every(({ image }) => isPauseImage(textOf(image)));
    return { runsFor, stopsAfter: stopsAtOnce ? '0s' : undefined };
  }

  #read(value: JsonMap): ObjectSetScenario {
    const key = JSON.stringify(value);
    const known = this.#known.get(key);
    if (known !== undefined) return known;
    const { set, problems } = readObjectSet(value);
    const [problem] = problems;
    if (problem !== undefined) {
      throw new BenchmarkError(`${problem.path.replace(/^object\./, '')}: ${problem.message}`);
    }
    const { template } = set;
    const placed =
      template && this.#labels
        ? { ...set, template: { ...template, spec: this.#labels.applied(template.spec) } }
        : set;
    this.#known.set(key, placed);
    return placed;
  }
}
