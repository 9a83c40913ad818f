/**
 * Imports claims, volumes and storage classes. A bound volume is not a separate scenario object; it
 * constrains where its claim's pods can run.
 */
import { formatUnit, parseQuantity, unitsOf } from '../../scenario/index.ts';
import { at, compact, type Json, type JsonMap, listOf, textOf } from './json.ts';
import type { OtherObject } from './other-objects.ts';
import { labelsOfTerms, termsWithNodeNames } from './pod-spec.ts';
import type { ImportTally } from './tally.ts';

const IS_DEFAULT = [
  'storageclass.kubernetes.io/is-default-class',
  'storageclass.beta.kubernetes.io/is-default-class',
];
const BETA_CLASS = 'volume.beta.kubernetes.io/storage-class';
/** Stands for `storageClassName: ""`, which is not the default class. */
const NO_CLASS = 'none';

/** Converts a Kubernetes quantity to a size in scenario syntax. */
export function storageOf(quantity: Json | undefined): string | undefined {
  const nano = parseQuantity(textOf(quantity));
  return nano === null || nano <= 0n ? undefined : formatUnit('bytes', unitsOf(nano));
}

export class StorageCollector {
  #defaultClass: { readonly name: string; readonly created: string } | undefined;
  /** Node affinity by name of the volume. */
  readonly #terms = new Map<string, Json>();
  /** `taken`: volumes with a claimRef. `claimed`: volumes that a claim in the dump refers to. */
  readonly #taken = new Set<string>();
  readonly #claimed = new Set<string>();
  /** Node label keys that the volumes' node affinity uses. */
  readonly asked = new Set<string>();

  /** Returns a storage object's scenario fields, which `finish` completes. Null for other kinds. */
  add(kind: string, name: string, value: JsonMap): JsonMap | null {
    if (kind === 'PersistentVolume') return this.#volume(name, value);
    if (kind === 'PersistentVolumeClaim') return this.#claim(value);
    if (kind !== 'StorageClass') return null;
    this.#class(name, value);
    const { provisioner, volumeBindingMode = 'Immediate' } = value;
    return compact({ provisioner, volumeBindingMode });
  }

  /** Copies each bound volume's node affinity to its claim, and keeps only unbound volumes. */
  finish(
    others: readonly OtherObject[],
    nameOfHost: ReadonlyMap<string, string>,
    tally: ImportTally,
  ): OtherObject[] {
    const affinityOf = (volume: string) =>
      termsWithNodeNames(this.#terms.get(volume) ?? null, nameOfHost);
    return others.flatMap((other) => {
      const { kind, name } = other;
      const { volumeName, ...fields } = other.fields ?? {};
      if (kind === 'PersistentVolumeClaim') {
        const volumeNodeAffinity = affinityOf(textOf(volumeName));
        return [{ ...other, fields: this.withClass({ ...fields, volumeNodeAffinity }) }];
      }
      if (kind !== 'PersistentVolume') return [other];
      if (this.#claimed.has(name)) tally.used(kind);
      else if (this.#taken.has(name)) tally.unstored(kind, 'its claim is not in the dump');
      else return [{ ...other, fields: { ...fields, volumeNodeAffinity: affinityOf(name) } }];
      return [];
    });
  }

  /** A claim that names no class gets the default one (admission DefaultStorageClass). */
  withClass(claim: JsonMap): JsonMap {
    return compact({ ...claim, storageClass: claim.storageClass ?? this.#defaultClass?.name });
  }

  /** Picks the default class: the newest, then first by name (pkg/volume/util GetDefaultClass). */
  #class(name: string, { metadata }: JsonMap): void {
    if (!IS_DEFAULT.some((key) => at(metadata, 'annotations', key) === 'true')) return;
    // A manifest has no creationTimestamp yet, so it counts as the newest.
    const created = textOf(at(metadata, 'creationTimestamp')) || '9999';
    const known = this.#defaultClass;
    if (
      known === undefined ||
      (created === known.created ? name < known.name : created > known.created)
    ) {
      this.#defaultClass = { name, created };
    }
  }

  #volume(name: string, value: JsonMap): JsonMap {
    const { spec } = value;
    const terms = listOf(at(spec, 'nodeAffinity', 'required', 'nodeSelectorTerms'));
    labelsOfTerms(terms, this.asked);
    this.#terms.set(name, terms.length === 0 ? 'anywhere' : terms);
    if (at(spec, 'claimRef') !== undefined) this.#taken.add(name);
    return compact({
      storageClass: classOf(value) ?? NO_CLASS,
      storage: storageOf(at(spec, 'capacity', 'storage')),
    });
  }

  #claim(value: JsonMap): JsonMap {
    const { spec, status } = value;
    const modes = listOf(at(spec, 'accessModes'));
    const volumeName = textOf(at(spec, 'volumeName'));
    this.#claimed.add(volumeName);
    return compact({
      storageClass: classOf(value),
      storage: storageOf(at(spec, 'resources', 'requests', 'storage')),
      accessMode: modes.find((mode) => mode !== 'ReadWriteOnce'),
      pending: at(status, 'phase') === 'Pending' ? 1 : undefined,
      volumeName,
    });
  }
}

/** Returns the class of a PVC or PV, like pkg/apis/core/helper `GetPersistentVolumeClaimClass`. */
export function classOf(value: Json): Json | undefined {
  const name =
    at(value, 'metadata', 'annotations', BETA_CLASS) ?? at(value, 'spec', 'storageClassName');
  return name === '' ? NO_CLASS : name;
}
