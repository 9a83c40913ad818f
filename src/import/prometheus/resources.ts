/** Maps the `resource` and `group` labels of API server metrics to scenario resources. */
import { resourceNames } from '../../../spec/objects/index.ts';
import type { Labels } from './series.ts';

/** API groups that kube-apiserver serves itself. Others under k8s.io are custom resources. */
const BUILT_IN = new RegExp(
  '^(|apps|batch|autoscaling|policy|extensions|(admissionregistration|apiextensions|' +
    'apiregistration|authentication|authorization|certificates|coordination|discovery|events|' +
    'flowcontrol\\.apiserver|internal\\.apiserver|networking|node|rbac\\.authorization|resource|' +
    'scheduling|storage|storagemigration)\\.k8s\\.io)$',
);
/** Answered without etcd: access and token reviews, and the metrics APIs. */
const VIRTUAL_GROUP = /^(authentication|authorization|(.*\.)?metrics)\.k8s\.io$/;
const VIRTUAL_RESOURCE =
  /(accessreviews|rulesreviews|tokenreviews)$|^(bindings|componentstatuses)$/;

/** A built-in resource that has no model, such as ControllerRevisions. */
export const UNMODELLED = 'unmodelled';

/** One metric says 'deployments.apps', another 'deployments' with a label `group`. */
function nameAndGroup({ resource = '', group = '' }: Labels): readonly [string, string] {
  const [name, ...rest] = resource.split('.');
  return [name, rest.join('.') || group];
}

/** The same text for both spellings, and for a built-in resource that two groups serve. */
export function resourceKey(labels: Labels): string {
  const [name, group] = nameAndGroup(labels);
  return BUILT_IN.test(group) ? name : `${name}.${group}`;
}

/** A resource of the simulator, 'customresources', `UNMODELLED`, or '' for what is never stored. */
export function resourceOf(labels: Labels): string {
  const [name, group] = nameAndGroup(labels);
  if (name === '' || VIRTUAL_GROUP.test(group) || VIRTUAL_RESOURCE.test(name)) return '';
  if (!BUILT_IN.test(group)) return 'customresources';
  return resourceNames.find((one) => one === name) ?? UNMODELLED;
}

/** Only kube-apiserver stores these; an aggregated API server has groups of its own. */
export function isBuiltInResource(labels: Labels): boolean {
  return !['', 'customresources'].includes(resourceOf(labels));
}
