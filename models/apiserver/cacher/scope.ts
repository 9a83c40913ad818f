/** Defines the scope of a list or watch: namespace, label selector and field selector. */
import type { FieldSelector, KubeObject, LabelSelector } from '../../../spec/objects/index.ts';
import { fieldOf, isBundle, matches } from '../../../spec/objects/index.ts';

export interface Scope {
  /** '' = all. */
  readonly namespace: string;
  readonly labelSelector: LabelSelector | null;
  readonly fieldSelector: FieldSelector | null;
  /** See `ApiCall.only`. */
  readonly only?: string;
}

export const EVERYTHING_IN_SCOPE: Scope = {
  namespace: '',
  labelSelector: null,
  fieldSelector: null,
};

/** Whether the object is in the key range that etcd would read for the scope. */
export function inRange({ namespace, only }: Scope, { meta }: KubeObject): boolean {
  if (namespace !== '' && meta.namespace !== namespace) return false;
  if (only === undefined) return true;
  return meta.name.startsWith(only) && (meta.name[only.length] ?? '-') === '-';
}

export function inScope(scope: Scope, object: KubeObject): boolean {
  const { labelSelector, fieldSelector } = scope;
  if (!inRange(scope, object)) return false;
  if (
    fieldSelector !== null &&
    (isBundle(object) || fieldOf(object, fieldSelector.field) !== fieldSelector.value)
  ) {
    return false;
  }
  return labelSelector === null || matches(labelSelector, object.meta.labels);
}

export function isEverything(scope: Scope): boolean {
  const { namespace, labelSelector, fieldSelector, only } = scope;
  return namespace === '' && labelSelector === null && fieldSelector === null && only === undefined;
}
