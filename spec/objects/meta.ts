/**
 * Copies of object metadata with some fields changed. Class instances can share their number
 * fields, while each object literal would hold its own copy (docs/dev/performance.md).
 */
import type { Labels, ObjectMeta, OwnerReference } from './types.ts';

export class Meta implements ObjectMeta {
  readonly uid: number;
  readonly name: string;
  readonly namespace: string;
  readonly path: string;
  readonly labels: Labels;
  readonly owners: readonly OwnerReference[];
  readonly finalizers: readonly string[];
  readonly createdNs: number;
  readonly deletedNs: number;
  readonly deletionGraceNs: number;
  readonly generation: number;

  constructor(meta: ObjectMeta, change: Partial<ObjectMeta>) {
    this.uid = change.uid ?? meta.uid;
    this.name = change.name ?? meta.name;
    this.namespace = change.namespace ?? meta.namespace;
    this.path = change.path ?? meta.path;
    this.labels = change.labels ?? meta.labels;
    this.owners = change.owners ?? meta.owners;
    this.finalizers = change.finalizers ?? meta.finalizers;
    this.createdNs = change.createdNs ?? meta.createdNs;
    this.deletedNs = change.deletedNs ?? meta.deletedNs;
    this.deletionGraceNs = change.deletionGraceNs ?? meta.deletionGraceNs;
    this.generation = change.generation ?? meta.generation;
  }
}
