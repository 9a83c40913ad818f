/** Builds API objects from rendered manifests, and remembers each manifest for later patches. */
import {
  type ApiCall,
  changed,
  type Deployment,
  type KubeObject,
  metaOf,
  PLAIN_POD_SPEC,
  pathOf,
  resourceIs,
  Uids,
  withMeta,
  withSpec,
} from '../../../spec/objects/index.ts';
import type {
  KindRef,
  ManifestSource,
  ObjectDraft,
  ObjectPatch,
  ObjectSelection,
} from '../../../spec/scenario/index.ts';
import { idleObject } from '../idle-objects.ts';
import { objectsOf } from '../objects.ts';

const namespaceOf = (kind: KindRef, namespace: string): string =>
  kind.isNamespaced ? namespace || 'default' : '';

export function storedPath(kind: KindRef, namespace: string, name: string): string {
  return pathOf(namespaceOf(kind, namespace), name);
}

/** The fields of a call on a collection. */
export function scopeOf({
  kind,
  namespace = '',
  selector,
}: ObjectSelection): Omit<ApiCall, 'verb'> {
  return {
    resource: kind.resource,
    namespace: kind.isNamespaced ? namespace : '',
    ...(selector.requirements.length > 0 && { labelSelector: selector }),
  };
}

function objectOf(draft: ObjectDraft, meta: KubeObject['meta']): KubeObject {
  const { set, kind, bytes, schema } = draft;
  if (set === null || kind.resource === 'namespaces')
    return idleObject(kind.resource, meta, bytes, PLAIN_POD_SPEC);
  // The metadata of the copy is replaced, so its UID need not be unique.
  const [copy] = objectsOf({ ...set, bytes, namespace: meta.namespace }, 0, new Uids(), 0);
  return withMeta(schema ? changed(copy, { schema }) : copy, {
    ...meta,
    finalizers: copy.meta.finalizers,
  });
}

export class Drafts {
  readonly #source: ManifestSource;
  readonly #uids: Uids;
  readonly #byPath = new Map<string, ObjectDraft>();

  constructor(source: ManifestSource, uids: Uids) {
    this.#source = source;
    this.#uids = uids;
  }

  newObject(draft: ObjectDraft, namespace: string, nowNs: number): KubeObject {
    const meta = metaOf(this.#uids, nowNs, {
      name: draft.name,
      namespace: namespaceOf(draft.kind, namespace),
      labels: draft.labels,
      generateName: draft.generatesName,
    });
    this.#byPath.set(`${draft.kind.resource} ${meta.path}`, draft);
    return objectOf(draft, meta);
  }

  /** Undefined for an object that the benchmark did not create. */
  of({ resource, meta }: KubeObject): ObjectDraft | undefined {
    return this.#byPath.get(`${resource} ${meta.path}`);
  }

  patchCall(kind: KindRef, object: KubeObject, patch: ObjectPatch): ApiCall {
    const { resource, meta } = object;
    const call = { verb: 'patch', resource, path: meta.path, bodyBytes: patch.bytes } as const;
    const before = this.of(object) ?? this.#source.foreign(kind, meta.labels);
    const outcome = patch.apply(before);
    if (outcome === null || typeof outcome === 'string') return { ...call, mutate: () => outcome };
    const { draft, changesSpec } = outcome;
    this.#byPath.set(`${resource} ${meta.path}`, draft);
    const takesSpec = changesSpec && draft.set !== null && !resourceIs(resource, 'fixedSpec');
    // The casts are safe: only the spec is taken, and a kind without one has none here either.
    const spec = takesSpec ? (objectOf(draft, meta) as Deployment).spec : undefined;
    const mutate = (current: KubeObject): KubeObject => {
      const kept = Object.entries(current.meta.labels).filter(([key]) => !(key in before.labels));
      const labelled = withMeta(current, {
        labels: { ...Object.fromEntries(kept), ...draft.labels },
      });
      const next = changed(labelled, {
        bytes: Math.max(1, current.bytes + draft.bytes - before.bytes),
      });
      return spec === undefined ? next : withSpec(next as Deployment, spec);
    };
    return { ...call, mutate };
  }
}
