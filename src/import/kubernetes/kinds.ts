/** Distinguishes built-in Kubernetes kinds from custom resources with the same names. */
import { resourceInfos } from '../../../spec/objects/index.ts';
import { at, type Json, textOf } from './json.ts';

const BUILT_IN_GROUPS = /^(apps|batch|autoscaling|policy|extensions|events\.k8s\.io|.*\.k8s\.io|)$/;
/** Groups of Kubernetes' own that are custom resources all the same. */
const CUSTOM = /^(gateway\.networking|snapshot\.storage|metrics|cluster|.*\.x-k8s\.io$)/;
const OWN_KINDS = new Set([...resourceInfos.map(({ kind }) => kind), 'ClusterConfiguration']);

export function isBuiltInGroup(group: string): boolean {
  return BUILT_IN_GROUPS.test(group) && !CUSTOM.test(group);
}

/** Of an object, or of a reference to one; '': the core group. */
export function groupOf(value: Json | undefined): string {
  const version = textOf(at(value, 'apiVersion'));
  return version.slice(0, Math.max(0, version.indexOf('/')));
}

/** A Service of Knative, a Job of Volcano, a Node of Longhorn are none: `Node.longhorn.io`. */
export function kindInGroup(kind: string, group: string): string {
  return OWN_KINDS.has(kind) && !isBuiltInGroup(group) ? `${kind}.${group}` : kind;
}

/** Of an object, or of a reference to one. */
export function kindOf(value: Json | undefined): string {
  return kindInGroup(textOf(at(value, 'kind')), groupOf(value));
}
