/** Constructors of API objects. */
import { Meta } from './meta.ts';
import type {
  KubeObject,
  Labels,
  ObjectMeta,
  OwnerReference,
  Pod,
  PodStatus,
  ResourceList,
} from './types.ts';

/** Generates object UIDs. Use one instance per run. */
export class Uids {
  #last = 0;

  next(): number {
    return ++this.#last;
  }

  /** @internal */
  get last(): number {
    return this.#last;
  }

  /** @internal Continues after the UIDs of objects that an earlier run has built. */
  skipTo(last: number): void {
    this.#last = last;
  }
}

export interface MetaOptions {
  readonly name: string;
  /** Appends a unique suffix to `name`. */
  readonly generateName?: boolean;
  readonly namespace?: string;
  readonly labels?: Labels;
  readonly owners?: readonly OwnerReference[];
  readonly finalizers?: readonly string[];
}

/**
 * The shared empty list. It is not frozen, because V8 does not inline a loop that has seen a frozen
 * array.
 */
export const NONE: readonly never[] = [];

const BLANK: ObjectMeta = {
  uid: 0,
  name: '',
  namespace: '',
  path: '',
  labels: Object.freeze({}),
  owners: NONE,
  finalizers: NONE,
  createdNs: 0,
  deletedNs: Number.NaN,
  deletionGraceNs: Number.NaN,
  generation: 1,
};
/** A `Meta`, because V8 copies a literal's NaN on each read and every new object would keep one. */
const NEW = new Meta(BLANK, {});

/** Builds the metadata of a new object. */
export function metaOf(uids: Uids, nowNs: number, o: MetaOptions): ObjectMeta {
  const namespace = o.namespace ?? '';
  const uid = uids.next();
  const name = o.generateName === true ? generatedName(o.name, uid) : o.name;
  const path = pathOf(namespace, name);
  return new Meta(NEW, {
    uid,
    // Slicing the path avoids retaining the strings that the name was concatenated from.
    name: path.slice(path.length - name.length),
    namespace,
    path,
    labels: o.labels,
    owners: o.owners,
    finalizers: o.finalizers,
    createdNs: nowNs,
  });
}

/** Metadata of a new object with the name and labels of another. They share the strings. */
export function sameNamedMeta(uids: Uids, nowNs: number, other: ObjectMeta): ObjectMeta {
  const { name, namespace, path, labels } = other;
  return new Meta(NEW, { uid: uids.next(), name, namespace, path, labels, createdNs: nowNs });
}

const SUFFIX_LETTERS = 'bcdfghjklmnpqrstvwxz2456789';

/**
 * generateName: five letters of the alphabet of apimachinery's rand.SafeEncodeString. Ours come
 * from the uid, so no two objects ever collide.
 */
function generatedName(base: string, uid: number): string {
  // The multiplier is coprime to 27^5, so consecutive UIDs get distinct, dissimilar suffixes.
  let rest = (uid * 7_654_321) % 14_348_907;
  let suffix = '';
  for (let i = 0; i < 5; i++) {
    suffix += SUFFIX_LETTERS[rest % 27];
    rest = Math.floor(rest / 27);
  }
  return `${base}-${suffix}`;
}

export function pathOf(namespace: string, name: string): string {
  // `join` makes a flat string. Concatenation would retain its parts (bench/cluster.ts).
  return namespace === '' ? name : [namespace, name].join('/');
}

/** Returns the owner reference of the object's controller, or null. */
export function controllerOf(object: KubeObject): OwnerReference | null {
  for (const owner of object.meta.owners) if (owner.controller) return owner;
  return null;
}

/** The owner reference that makes `owner` the controller of an object. */
export function ownedBy(owner: KubeObject): OwnerReference {
  return {
    resource: owner.resource,
    path: owner.meta.path,
    uid: owner.meta.uid,
    controller: true,
    blockOwnerDeletion: true,
  };
}

export function isBeingDeleted(object: KubeObject): boolean {
  return !Number.isNaN(object.meta.deletedNs);
}

/** Succeeded or Failed: no longer counts against its node. */
export function isTerminal(pod: Pod): boolean {
  return pod.status.phase === 'Succeeded' || pod.status.phase === 'Failed';
}

export const PENDING: PodStatus = {
  phase: 'Pending',
  scheduled: '',
  scheduledMessage: 0,
  ready: false,
  readySinceNs: Number.NaN,
  hasIP: false,
  startNs: Number.NaN,
  nominatedNodeName: '',
  isPreempted: false,
  restarts: 0,
  reason: '',
  hasClaims: false,
  clockErrorNs: 0,
};

export const NO_RESOURCES: ResourceList = {
  cpuMilli: 0,
  memoryBytes: 0,
  ephemeralBytes: 0,
  extended: {},
};

export function addResources(a: ResourceList, b: ResourceList): ResourceList {
  return combine(a, b, (x, y) => x + y);
}

function combine(
  a: ResourceList,
  b: ResourceList,
  f: (x: number, y: number) => number,
): ResourceList {
  const extended: Record<string, number> = { ...a.extended };
  for (const [name, amount] of Object.entries(b.extended)) {
    extended[name] = f(extended[name] ?? 0, amount);
  }
  return {
    cpuMilli: f(a.cpuMilli, b.cpuMilli),
    memoryBytes: f(a.memoryBytes, b.memoryBytes),
    ephemeralBytes: f(a.ephemeralBytes, b.ephemeralBytes),
    extended,
  };
}
