/**
 * Presents several custom kinds as the one resource `customresources`. Each kind has its own
 * storage, but library components and kubectl commands address them all by that name.
 */
import {
  changed,
  type KubeObject,
  pathOf,
  type ResourceName,
  withMeta,
} from '../../../spec/objects/index.ts';

export const MERGED = 'customresources';

export interface MergedKind {
  readonly resource: ResourceName;
  readonly namespaced: boolean;
  /** The values of `ApiCall.only` that select the whole kind. */
  readonly names: readonly string[];
  /** The object sets that are only a part of it. */
  readonly sets: readonly string[];
  /**
   * The objects of loads and benchmarks can have equal names in two kinds. If a stored name starts
   * with one of these, the merged resource has the name of the kind before it.
   */
  readonly prefixed: readonly string[];
}

export interface ObjectPlace {
  readonly resource: ResourceName;
  readonly path: string;
}

const nameIn = (path: string): string => path.slice(path.indexOf('/') + 1);
const namespaceIn = (path: string): string => path.slice(0, Math.max(0, path.indexOf('/')));
const isPrefixed = ({ prefixed }: MergedKind, name: string): boolean =>
  prefixed.some((start) => name.startsWith(start));

/** Where a kind would store the object that has this path in the merged resource. */
function placeIn(kind: MergedKind, path: string): ObjectPlace {
  const prefix = `${kind.names[0]}-`;
  const shown = nameIn(path);
  const rest = shown.slice(prefix.length);
  const name = shown.startsWith(prefix) && isPrefixed(kind, rest) ? rest : shown;
  return { resource: kind.resource, path: pathOf(kind.namespaced ? namespaceIn(path) : '', name) };
}

export function movedTo(object: KubeObject, { resource, path }: ObjectPlace): KubeObject {
  const { meta } = withMeta(object, { path, name: nameIn(path), namespace: namespaceIn(path) });
  return changed(object, { resource, meta });
}

export class MergedKinds {
  /** `customresources` itself comes first. */
  readonly resources: readonly ResourceName[];
  /** Whether a client has asked for the merged resource. */
  isUsed = false;
  readonly #kinds: readonly MergedKind[];
  readonly #exists: (place: ObjectPlace) => boolean;
  /** Informers compare objects by identity. */
  readonly #shown = new WeakMap<KubeObject, KubeObject>();

  constructor(kinds: readonly MergedKind[], exists: (place: ObjectPlace) => boolean) {
    this.resources = [MERGED, ...kinds.map(({ resource }) => resource)];
    this.#kinds = kinds;
    this.#exists = exists;
  }

  /** Where the object is stored. A new one joins the kind that its name starts with. */
  placeOf(path: string): ObjectPlace {
    const plain: ObjectPlace = { resource: MERGED, path };
    const named = this.#kinds.filter(({ names, sets }) =>
      [...names, ...sets].some((name) => `${nameIn(path)}-`.startsWith(`${name}-`)),
    );
    const places = [...named, ...this.#kinds].map((kind) => placeIn(kind, path));
    return [plain, ...places].find(this.#exists) ?? (named.length > 0 ? places[0] : plain);
  }

  /** The resource to list for `only`, and the filter that it still needs. */
  selection(only: string): { readonly resource: ResourceName; readonly only: string | undefined } {
    const whole = this.#kinds.find(({ names }) => names.includes(only));
    if (whole !== undefined) return { resource: whole.resource, only: undefined };
    const shared = this.#kinds.find(({ sets }) => sets.includes(only));
    return { resource: shared?.resource ?? MERGED, only };
  }

  shownPath({ resource, path }: ObjectPlace): string {
    const kind = this.#kinds.find((one) => one.resource === resource);
    if (kind === undefined || !isPrefixed(kind, nameIn(path))) return path;
    return pathOf(namespaceIn(path) || 'default', `${kind.names[0]}-${nameIn(path)}`);
  }

  /** A stored object as the merged resource has it. */
  shown(object: KubeObject): KubeObject {
    const { resource, meta, resourceVersion } = object;
    if (resource === MERGED) return object;
    const known = this.#shown.get(object);
    if (known?.resourceVersion === resourceVersion) return known;
    const path = this.shownPath({ resource, path: meta.path });
    const shown = movedTo(object, { resource: MERGED, path });
    this.#shown.set(object, shown);
    return shown;
  }
}
