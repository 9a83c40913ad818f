/** Consumes the objects of dumps one at a time and keeps what a scenario needs. */

import { kindIs, resourceInfos } from '../../../spec/objects/index.ts';
import { parseManifest } from '../../scenario/index.ts';
import { NOWHERE, type Place } from '../diagnostics.ts';
import { CreationTimes } from '../growth/creation-times.ts';
import { fieldText } from '../reader/paths.ts';
import { readFields } from '../reader/read-fields.ts';
import { type ObjectReading, Reading } from '../reader/reading.ts';
import type { FieldTable, Read } from '../reader/rules.ts';
import { BatchCollector } from './batch/collector.ts';
import { batchKindOf, KUEUE_GROUP } from './batch/kinds.ts';
import { BATCH_ANNOTATIONS } from './batch/links.ts';
import { Configuration } from './configuration.ts';
import { CrdCollector } from './crds.ts';
import { DeclaredClusters } from './declared/declared-clusters.ts';
import type { DumpSink, ParseFailure } from './documents.ts';
import { ETCD_MEMBERS } from './etcd-settings.ts';
import { HOST_KINDS, HostFiles, hostObjectOfMap } from './host-files.ts';
import { installerObjectOf } from './installers.ts';
import { at, isMap, type Json, type JsonMap, mapOf, textOf } from './json.ts';
import { groupOf, isBuiltInGroup, kindOf } from './kinds.ts';
import type { KnownCluster } from './known-cluster.ts';
import { LeaseCollector } from './leases.ts';
import { LimitRanges } from './limit-ranges.ts';
import { itemsOf, withKindOfShape } from './list-items.ts';
import { SERVICE, serviceFields } from './manifests/service.ts';
import { WEBHOOK_CONFIGURATION } from './manifests/webhook-configuration.ts';
import { isKwokSetting, NodeCollector } from './nodes.ts';
import { partlyRead, unmodelled } from './omissions.ts';
import { type OtherObject, otherOf } from './other-objects.ts';
import { otherToolOfObject } from './other-tools.ts';
import { PriorityClasses } from './priority-classes.ts';
import { ProviderEvidence } from './provider.ts';
import { StorageCollector } from './storage.ts';
import { storedBytes } from './stored-size.ts';
import { ImportTally } from './tally.ts';
import {
  controllerOf,
  type NamedObject,
  pathKey,
  SAFE_TO_EVICT,
  WorkloadCollector,
} from './workloads.ts';

/** Kinds that are not imported, because components create them at run time. */
const MADE = [
  'Event',
  'Endpoints',
  'EndpointSlice',
  'ControllerRevision',
  'VolumeAttachment',
  'PodMetrics',
  'NodeMetrics',
  'ComponentStatus',
];
const CONFIGURATIONS = [
  ETCD_MEMBERS,
  ...HOST_KINDS,
  'ClusterConfiguration',
  'InitConfiguration',
  'JoinConfiguration',
  'KubeletConfiguration',
  'KubeSchedulerConfiguration',
  'KubeProxyConfiguration',
  'MutatingWebhookConfiguration',
  'ValidatingWebhookConfiguration',
];
export const NAMESPACED: ReadonlySet<string> = new Set(
  resourceInfos.filter(({ namespaced }) => namespaced).map(({ kind }) => kind),
);
/** kubeadm's configuration ConfigMaps, each with the data key that holds the configuration. */
export const CONFIG_MAPS: Readonly<Record<string, string>> = {
  'kubeadm-config': 'ClusterConfiguration',
  'kubelet-config': 'kubelet',
  'kube-proxy': 'config.conf',
};

export class Collector implements DumpSink {
  /** The cluster below, if the input is manifests that go on top of one. */
  readonly cluster: KnownCluster | undefined;
  readonly tally: ImportTally;
  readonly configuration = new Configuration();
  readonly #hostFiles = new HostFiles(this.configuration);
  readonly nodes: NodeCollector;
  readonly provider = new ProviderEvidence(this.configuration);
  readonly declared: DeclaredClusters;
  readonly priorities = new PriorityClasses();
  readonly limitRanges = new LimitRanges();
  readonly workloads: WorkloadCollector;
  readonly batch: BatchCollector;
  readonly storage = new StorageCollector();
  readonly others: OtherObject[] = [];
  readonly flowSchemas: JsonMap[] = [];
  readonly priorityLevels: JsonMap[] = [];
  readonly leases: LeaseCollector;
  readonly crds: CrdCollector;
  readonly creationTimes = new CreationTimes();
  /** Workloads are added last, because their PriorityClasses may come later in the dump. */
  readonly #waiting: (() => void)[] = [];
  readonly #seen = new Map<string, string>();
  /** By the kind of a list: whether its last page is missing. */
  readonly #isCut = new Map<string, boolean>();
  readonly #readings = new Map<Json, ObjectReading>();
  broke = false;

  constructor(cluster?: KnownCluster) {
    this.cluster = cluster;
    // Each manifest needs its own warnings, or it would pass without them.
    const tally = new ImportTally(cluster && Infinity);
    this.tally = tally;
    this.nodes = new NodeCollector(tally);
    this.declared = new DeclaredClusters(tally, this.configuration);
    this.workloads = new WorkloadCollector(tally, this.priorities, this.limitRanges);
    this.batch = new BatchCollector(tally, cluster);
    this.leases = new LeaseCollector(tally);
    this.crds = new CrdCollector(cluster?.kinds ?? []);
  }

  broken({ place, message, hint }: ParseFailure): void {
    this.broke = true;
    this.tally.note('error', place, '', message, '', hint);
    this.tally.omissions.push(partlyRead(baseName(place)));
  }

  skipped({ place, message, hint }: ParseFailure, hadObjects = false): void {
    const omission = hadObjects ? partlyRead(baseName(place)) : undefined;
    this.tally.noteAt(place, '', hint)(message, '', omission);
  }

  page(kind: string, hasMore: boolean): void {
    this.#isCut.set(kind, hasMore && this.#isCut.get(kind) !== false);
  }

  object(value: Json, place: Place): void {
    try {
      this.#object(value, place);
    } catch (error) {
      if (!(error instanceof RangeError)) throw error;
      const omission = { ...partlyRead(baseName(place)), affects: [] };
      this.tally.noteAt(place, '')('an object is nested too deeply and is skipped', '', omission);
    }
  }

  /** For a manifest on top of a cluster, by the value that `object` got. */
  readingOf(value: Json): ObjectReading | undefined {
    return this.#readings.get(value);
  }

  #read<Table extends FieldTable>(
    table: Table,
    kind: string,
    { value, name, namespace, place, bytes }: NamedObject,
  ): Reading<Read<Table>> | undefined {
    const fields = readFields(table, value);
    const reading = new Reading(
      table,
      fields,
      { object: { kind, namespace, name }, place, bytes },
      this.tally,
    );
    if (this.cluster) this.#readings.set(value, reading);
    const [bad] = fields.malformed;
    if (bad === undefined) return reading;
    const full = namespace === '' ? name : `${namespace}/${name}`;
    this.tally.refuse(
      kind,
      'a malformed value',
      place,
      full,
      `${fieldText(bad.path)}: ${bad.text}`,
    );
    reading.leaveOut('a malformed value');
    return undefined;
  }

  /** Processes the deferred inputs. Call after the last object. */
  finish(): void {
    for (const held of this.declared.finish(this.nodes.names.size > 0)) this.#named(...held);
    this.#hostFiles.finish(this.tally);
    for (const add of this.#waiting) add();
    this.#waiting.length = 0;
    const note = this.tally.noteAt(NOWHERE, '', 'Export the list without a limit.');
    for (const [kind, isCut] of this.#isCut) {
      if (isCut) note('the last page of a list is missing', kind, partlyRead(`a ${kind}`));
    }
  }

  #object(value: Json, place: Place): void {
    if (!isMap(value)) {
      this.tally.read('(no object)', 0);
      this.tally.discard('(no object)', 'it is not a mapping', place, '');
      return;
    }
    const tool = otherToolOfObject(value);
    if (tool !== undefined) {
      this.skipped({ place, message: `skipped: ${tool.message}`, hint: tool.hint });
      return;
    }
    const kind = kindOf(value);
    const inside = this.#unwrapped(value, kind, place);
    if (inside !== null) {
      for (const one of inside) this.#object(one, place);
      return;
    }
    if (kind === '') {
      this.tally.read('(no kind)', 0);
      const name = textOf(at(value, 'metadata', 'name'));
      // Without a name, it is a file such as a chart's values.
      this.tally[name === '' ? 'discard' : 'refuse']('(no kind)', 'it has no kind', place, name);
      return;
    }
    const bytes = storedBytes(value);
    this.tally.read(kind, bytes);
    const name = nameOf(value, place);
    if (isKwokSetting(value)) {
      const omission = { ...unmodelled("KWOK's stages and settings", ''), affects: [] };
      this.tally.noteAt(place, kind)("not read: the model has KWOK's defaults", '', omission);
    }
    if (CONFIGURATIONS.includes(kind)) {
      // Webhooks add up, whereas other configurations replace each other.
      const isObject = kind.endsWith('WebhookConfiguration') && name !== '';
      if (!isObject || !this.#isTwice(kind, '', name, value, place))
        this.#configure(kind, value, place);
      return;
    }
    const given = textOf(at(value, 'metadata', 'namespace'));
    const namespace = given === '' && NAMESPACED.has(kind) ? 'default' : given;
    if (name === '') {
      this.tally[value.spec ? 'refuse' : 'discard'](kind, 'it has no name', place, '');
      return;
    }
    if (MADE.includes(kind)) {
      this.tally.skipped(kind, 'the simulated components create it');
      return;
    }
    if (this.#isTwice(kind, namespace, name, value, place)) return;
    const object = { value, name, namespace, place, bytes };
    if (!this.declared.add(kind, object)) this.#named(kind, object);
  }

  /** The objects that a value stands for, if it is a list or has no Kubernetes kind. Else null. */
  #unwrapped(value: JsonMap, kind: string, place: Place): readonly Json[] | null {
    const items = itemsOf(value);
    if (items !== null) return items;
    const shaped = kind === '' ? withKindOfShape(value) : null;
    if (shaped !== null) {
      this.tally.info(place.file, 'objects without a kind are recognised by their fields');
    }
    const other =
      shaped ??
      installerObjectOf(value) ??
      (kind === '' ? hostObjectOfMap(value, place.file) : null);
    return other === null ? null : [other];
  }

  #isTwice(kind: string, namespace: string, name: string, value: JsonMap, place: Place): boolean {
    // Built-in kinds have moved between groups.
    const group = groupOf(value);
    const key = `${isBuiltInGroup(group) ? '' : group} ${pathKey(kind, namespace, name)}`;
    const here = `${place.file}, object ${place.index}`;
    const first = this.#seen.get(key);
    if (first === undefined) {
      this.#seen.set(key, here);
      return false;
    }
    const full = namespace === '' ? name : `${namespace}/${name}`;
    this.tally.discard(kind, 'a duplicate name', place, full, `first in ${first}`);
    return true;
  }

  #named(kind: string, object: NamedObject): void {
    const { value, name, place } = object;
    this.creationTimes.add(kind, object);
    if (kind === 'Node') this.provider.addNode(value);
    const batchKind = batchKindOf(value);
    // A cluster that manifests go on top of has these CRDs with and without them.
    if (batchKind && !this.cluster && !isBuiltInGroup(groupOf(value))) this.crds.see(value);
    if (batchKind === 'JobSet') this.#waiting.push(() => this.workloads.addJobSet(object));
    else if (batchKind !== undefined) this.batch.add(batchKind, object);
    else if (kind === 'Workload' && groupOf(value) === KUEUE_GROUP) this.#queuedWorkload(object);
    else if (kind === 'Node') this.nodes.add(value, name, place);
    else if (kind === 'CSINode') this.nodes.addDrivers(value, name);
    else if (kind === 'Lease' && isBuiltInGroup(groupOf(value))) this.leases.add(object);
    else if (kind === 'Pod') this.#pod(object);
    else if (kindIs(kind, 'workload')) {
      const kept = small(object);
      this.#waiting.push(() => this.workloads.add(kind, kept));
    } else if (kind === 'PriorityClass') {
      this.priorities.add(name, value);
      this.#other(kind, object);
    } else if (kind === 'LimitRange') {
      this.limitRanges.add(object.namespace, value);
      this.#other(kind, object);
    } else if (kind === 'FlowSchema' || kind === 'PriorityLevelConfiguration') {
      (kind === 'FlowSchema' ? this.flowSchemas : this.priorityLevels).push(value);
    } else if (kind === 'CustomResourceDefinition') {
      this.crds.add(value);
      this.tally.used(kind);
      if (at(value, 'spec', 'conversion', 'strategy') === 'Webhook') {
        const reason = 'a conversion webhook is not modelled and is skipped';
        const omission = unmodelled('conversion webhooks', 'kube-apiserver');
        this.tally.noteAt(place, `${kind} ${name}`)(reason, '', omission);
      }
    } else this.#other(kind, object);
  }

  /** The simulated Kueue creates the Workloads of the Jobs in its queues. */
  #queuedWorkload(object: NamedObject): void {
    const isOfJob = ['Job', 'JobSet'].includes(controllerOf(object.value)?.kind ?? '');
    const kept = small({ ...object, value: { ...object.value, spec: null } });
    this.#waiting.push(() => {
      if (!isOfJob || !this.batch.hasQueues) this.#other('Workload', kept);
      else this.tally.skipped('Workload', 'the simulated components create it');
    });
  }

  #pod(object: NamedObject): void {
    const { value } = object;
    const owner = controllerOf(value);
    const labelled = at(value, 'metadata', 'labels', 'tier') === 'control-plane';
    // Outside kube-system, such pods belong to an application or to a hosted control plane.
    const isSystem = ['', 'kube-system'].includes(textOf(at(value, 'metadata', 'namespace')));
    const isStatic = owner?.kind === 'Node' || (isSystem && (owner === null || labelled));
    const note = this.tally.noteAt(object.place, `Pod ${object.name}`);
    if (isStatic && this.configuration.component(value, note)) {
      this.tally.used('Pod');
      return;
    }
    // Only bare pods need their PriorityClass, so only they wait until all input is read.
    if (owner !== null) this.workloads.addPod(object);
    else {
      const kept = small(object);
      this.#waiting.push(() => this.workloads.addPod(kept));
    }
  }

  #configure(kind: string, value: JsonMap, place: Place): void {
    const { configuration } = this;
    const name = textOf(at(value, 'metadata', 'name'));
    if (kind.endsWith('WebhookConfiguration')) {
      const reading = this.#read(WEBHOOK_CONFIGURATION, kind, {
        value,
        name,
        namespace: '',
        place,
        bytes: 0,
      });
      if (reading === undefined) return;
      this.tally.used(kind);
      configuration.webhookConfiguration(
        kind.startsWith('Mutating') ? 'mutating' : 'validating',
        reading,
      );
      return;
    }
    this.tally.used(kind);
    const note = this.tally.noteAt(place, `${kind} ${name}`.trim());
    switch (kind) {
      case ETCD_MEMBERS:
        configuration.etcdMemberList(value);
        break;
      case 'ClusterConfiguration':
        configuration.cluster(value, note);
        break;
      case 'InitConfiguration':
      case 'JoinConfiguration':
        configuration.registration(value, note);
        break;
      case 'KubeletConfiguration':
        configuration.kubeletConfiguration(value);
        break;
      case 'KubeSchedulerConfiguration':
        configuration.schedulerConfiguration(value, note);
        break;
      case 'KubeProxyConfiguration':
        configuration.kubeProxyConfiguration(value, note);
        break;
      default:
        this.#hostFiles.add(kind, value, note);
    }
  }

  #other(kind: string, object: NamedObject): void {
    const { value, name, namespace } = object;
    if (kind === 'ConfigMap' && namespace === 'kube-system' && Object.hasOwn(CONFIG_MAPS, name)) {
      this.#embedded(textOf(at(value, 'data', CONFIG_MAPS[name])), object);
    }
    const note = this.tally.noteAt(object.place, pathKey(kind, namespace, name));
    if (!isBuiltInGroup(groupOf(value))) this.crds.see(value);
    if (kind.endsWith('AdmissionPolicyBinding')) {
      this.tally.omissions.push(unmodelled('admission policies', 'kube-apiserver'));
    }
    const other = otherOf(kind, object, note);
    if (kind === 'Service') {
      const service = this.#read(SERVICE, kind, object);
      if (service) this.others.push({ ...other, fields: serviceFields(service) });
      return;
    }
    this.others.push({ ...other, fields: this.storage.add(kind, name, value) ?? other.fields });
  }

  /** Imports a component configuration that is embedded in a ConfigMap. */
  #embedded(text: string, { name, place }: NamedObject): void {
    const { value: parsed, error } = parseManifest(text);
    if (error !== undefined) {
      const reason = 'the configuration inside a ConfigMap cannot be read';
      const omission = { kind: 'unread-settings', what: `ConfigMap ${name}`, affects: [] } as const;
      this.tally.noteAt(place, '')(reason, error.message, omission);
    }
    const value = mapOf(parsed);
    const kind = textOf(value.kind);
    if (CONFIGURATIONS.includes(kind)) this.#configure(kind, value, place);
  }
}

const baseName = ({ file }: Place): string => file.replace(/^.*[\\/]/, '');

/**
 * Returns an object's name. With generateName, its index in the file replaces the random suffix.
 */
function nameOf({ metadata }: JsonMap, place: Place): string {
  const stem = textOf(at(metadata, 'generateName'));
  return textOf(at(metadata, 'name')) || (stem === '' ? '' : `${stem}${place.index}`);
}

/** Saves memory by dropping managedFields, most annotations and most of the status. */
function small(object: NamedObject): NamedObject {
  const { status, ...value } = object.value;
  const { managedFields: _, annotations, ...rest } = mapOf(value.metadata);
  const read = [SAFE_TO_EVICT, ...BATCH_ANNOTATIONS].filter(
    (key) => at(annotations, key) !== undefined,
  );
  const kept = Object.fromEntries(read.map((key) => [key, at(annotations, key)]));
  const metadata = { ...rest, annotations: kept };
  const phase = at(status, 'phase') ?? null;
  const conditions = value.kind === 'Job' ? (at(status, 'conditions') ?? null) : null;
  const succeeded = at(status, 'succeeded') ?? null;
  return { ...object, value: { ...value, metadata, status: { phase, conditions, succeeded } } };
}
