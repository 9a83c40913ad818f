/** Decides which objects act on the control plane itself, and so must be judged. */

import { hostObjectOfMap } from '../../../import/configuration/host-files.ts';
import { installerObjectOf } from '../../../import/configuration/installers.ts';
import { groupOf } from '../../../import/reader/kinds.ts';
import { at, isMap, textOf } from '../../../import/text/json.ts';
import type { Manifest } from './manifests.ts';

/** Every kind of these API groups admits, queues, serves or stores requests. */
const GROUPS: ReadonlySet<string> = new Set([
  'admissionregistration.k8s.io',
  'apiregistration.k8s.io',
  'apiserver.config.k8s.io',
  'apiserver.k8s.io',
  'audit.k8s.io',
  'controlplane.cluster.x-k8s.io',
  'flowcontrol.apiserver.k8s.io',
  'kubescheduler.config.k8s.io',
  // The webhooks of policy engines enforce these.
  'constraints.gatekeeper.sh',
  'mutations.gatekeeper.sh',
  'templates.gatekeeper.sh',
  'policies.kubewarden.io',
]);

const KINDS: Readonly<Record<string, RegExp>> = {
  'kubeadm.k8s.io': /^ClusterConfiguration$/,
  'kyverno.io': /^(Cluster)?Policy$/,
  'policies.kyverno.io': /Policy$/,
};

const COMPONENTS = /^(etcd|kube-(apiserver|controller-manager|scheduler))$/;

export function actsOnControlPlane({ kind, namespace, name, value, place }: Manifest): boolean {
  if (!isMap(value)) return false;
  const group = groupOf(value);
  if (GROUPS.has(group) || (Object.hasOwn(KINDS, group) && KINDS[group].test(kind))) return true;
  if (kind === 'ConfigMap') return namespace === 'kube-system' && name === 'kubeadm-config';
  if (kind === 'Pod' && namespace === 'kube-system')
    return COMPONENTS.test(textOf(at(value, 'metadata', 'labels', 'component')));
  return (
    installerObjectOf(value) !== null ||
    (kind === '' && hostObjectOfMap(value, place.file) !== null)
  );
}
