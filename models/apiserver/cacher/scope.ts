/** Defines the scope of a list or watch: namespace, label selector and field selector. */
import type { FieldSelector, KubeObject, LabelSelector } from '../../../spec/objects/index.ts';
import { fieldOf, matches } from '../../../spec/objects/index.ts';

export interface Scope {
  /** '' = all. */
  readonly namespace: string;
  readonly labelSelector: LabelSelector | null;
  readonly fieldSelector: FieldSelector | null;
}

export const EVERYTHING_IN_SCOPE: Scope = {
  namespace: '',
  labelSelector: null,
  fieldSelector: null,
};

export function inScope(scope: Scope, object: KubeObject): boolean {
  const { namespace, labelSelector, fieldSelector } = scope;
  if (namespace !== '' && object.meta.namespace !== namespace) return false;
  if (fieldSelector !== null && fieldOf(object, fieldSelector.field) !== fieldSelector.value) {
    return false;
  }
  return labelSelector === null || matches(labelSelector, object.meta.labels);
}

export function isEverything(scope: Scope): boolean {
  return scope.namespace === '' && scope.labelSelector === null && scope.fieldSelector === null;
}
