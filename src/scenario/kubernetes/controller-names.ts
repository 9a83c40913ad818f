/** --controllers: which of the modelled controllers do not run. */
import type { FlagReader } from './flags.ts';

/** Maps controllers to their pre-1.28 names, still accepted (cmd/kube-controller-manager/names). */
export const controllerAliases: Readonly<Record<string, string>> = {
  'endpoints-controller': 'endpoint',
  'endpointslice-controller': 'endpointslice',
  'replicationcontroller-controller': 'replicationcontroller',
  'pod-garbage-collector-controller': 'podgc',
  'resourcequota-controller': 'resourcequota',
  'namespace-controller': 'namespace',
  'serviceaccount-controller': 'serviceaccount',
  'garbage-collector-controller': 'garbagecollector',
  'daemonset-controller': 'daemonset',
  'job-controller': 'job',
  'deployment-controller': 'deployment',
  'replicaset-controller': 'replicaset',
  'horizontal-pod-autoscaler-controller': 'horizontalpodautoscaling',
  'disruption-controller': 'disruption',
  'statefulset-controller': 'statefulset',
  'cronjob-controller': 'cronjob',
  'ttl-controller': 'ttl',
  'node-ipam-controller': 'nodeipam',
  'node-lifecycle-controller': 'nodelifecycle',
  'taint-eviction-controller': 'taint-eviction',
  'persistentvolume-binder-controller': 'persistentvolume-binder',
  'persistentvolume-attach-detach-controller': 'attachdetach',
  'resourceclaim-controller': 'resource-claim-controller',
  'ttl-after-finished-controller': 'ttl-after-finished',
  'root-ca-certificate-publisher-controller': 'root-ca-cert-publisher',
};

/**
 * Parses --controllers. The first entry that names a controller decides. Unlisted controllers run
 * only if the list has `*` (controller-manager app/helper.go `IsControllerEnabled`).
 */
export function disabledControllersOf(flags: FlagReader): string[] {
  const words = flags.text('controllers', '*').split(',');
  const names = Object.keys(controllerAliases);
  const means = (word: string, name: string) =>
    [name, controllerAliases[name], name.replace(/-controller$/, '')].includes(
      word.replace(/^-/, ''),
    );
  for (const word of words) {
    if (!word.startsWith('-') || names.some((name) => means(word, name))) continue;
    flags.withoutEffect.push(`${flags.component} controllers=${word}`);
  }
  return names.filter(
    (name) => words.find((word) => means(word, name))?.startsWith('-') ?? !words.includes('*'),
  );
}
