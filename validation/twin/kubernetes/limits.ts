/** The fields and values of a Kubernetes scenario that the rig can reproduce. */
import { execFileSync } from 'node:child_process';
import { existsSync } from 'node:fs';
import { join } from 'node:path';
import { resourceOf } from '../../../models/workload/objects.ts';
import {
  type FaultScenario,
  type KubernetesScenario,
  type LoadScenario,
  type Scenario,
  withOwned,
} from '../../../spec/scenario/index.ts';
import { faultRefusals } from '../etcd/faults.ts';
import { CLUSTER_FIELDS, clusterRefusals, FAULT_FIELDS, fieldsUnder } from '../etcd/settings.ts';
import { BIN } from './cluster.ts';
import { isClusterFault } from './faults.ts';
import { setsOf, templatesOf } from './initial-state.ts';
import { contentOf } from './manifests.ts';
import { operatorRefusals } from './operators.ts';
import { initialPods } from './simulate.ts';

const TEMPLATE = `labels cpu memory extended readyAfter readinessProbe runsFor exitCode stopsAfter
  terminationGracePeriodSeconds restartPolicy nodeSelector spreadOver antiAffinity affinity priority
  schedulerName tolerations.* finalizers.*`;
const OBJECT = `kind name copies namespace namespaces replicas size labels selector service nodes
  storageClass storage accessMode provisioner volumeBindingMode strategy maxSurge maxUnavailable
  minAvailable podManagementPolicy completions parallelism concurrencyPolicy minReadySeconds paused
  progressDeadlineSeconds partition completionMode backoffLimit activeDeadlineSeconds suspend
  ttlSecondsAfterFinished successfulJobsHistoryLimit revisionHistoryLimit claims.* hard.pods
  hard.cpu hard.memory queue jobs maxRestarts`;
const SECTIONS = {
  controlPlane: 'topology cores cpuSpeed',
  kubeAPIServer: 'extraArgs.*',
  'kubeAPIServer.webhooks': `name kind resources verbs namespaces exceptNamespaces latency.* timeout
    failurePolicy`,
  kubeControllerManager: 'extraArgs.*',
  kubeScheduler: 'extraArgs.* config.clientConnection.*',
  nodeGroups: `name names count joining joinAt joinRate zones cpu memory extended reservedCpu
    reservedMemory labels taints.* kubelet.maxPods`,
  // The rig's own CRDs have no schema. The size only tells the model so.
  crds: 'name kind schemaSize',
  operators: `preset for name triggers workers qps burst queues.* reconcile.time.* reconcile.calls.*
    reconcile.status reconcile.requeueAfter`,
  'operators.owns': OBJECT,
  'operators.owns.template': TEMPLATE,
  objects: OBJECT,
  'objects.template': TEMPLATE,
  load: `name start stop rate kubectl scale.target scale.replicas rollout rollout.target patch.*
    read.* delete.*`,
  'load.create': OBJECT,
  'load.create.template': TEMPLATE,
  'load.rollout.template': TEMPLATE,
  'load.churn': 'pods kind replicas lifetime namespaces',
  'load.churn.template': TEMPLATE,
  'load.requests': 'verb resource rate size',
};

export const FIELDS: readonly string[] = [
  'kubernetes.version',
  'kubernetes.operators',
  ...Object.entries(SECTIONS).flatMap(([path, names]) => fieldsUnder(`kubernetes.${path}`, names)),
  ...CLUSTER_FIELDS,
  ...FAULT_FIELDS,
  ...fieldsUnder('faults', 'cordon uncordon drain parallel grace force ignoreDaemonSets'),
  ...fieldsUnder('faults', 'disableEviction clockStep by webhook outage latency.* restarts'),
];

let installed: string | undefined;

export function versionRefusals(version: string): string[] {
  const kubectl = join(BIN, 'kubectl');
  if (!existsSync(kubectl)) return [`${kubectl} does not exist. Set KUBERNETES_BIN`];
  installed ??= /\d+\.\d+/.exec(execFileSync(kubectl, ['version', '--client']).toString())?.[0];
  return installed === version
    ? []
    : [`kubernetes.version is ${version}, but ${installed} is installed`];
}

function isSendable(load: LoadScenario, { objects }: KubernetesScenario): boolean {
  if (load.kind !== 'requests') return true;
  if (load.resource !== 'configmaps' && load.resource !== 'secrets') return false;
  const hasTargets = objects.some((set) => resourceOf(set).name === load.resource);
  return load.verb === 'create' || (hasTargets && ['get', 'list', 'patch'].includes(load.verb));
}

function refusalsOfFault(fault: FaultScenario): string[] {
  const { name, action, everyNs } = fault;
  if (isClusterFault(fault)) return everyNs > 0 ? [`${name}: the rig does not repeat it`] : [];
  const restarts = action.kind === 'restoreSnapshot' && action.restarts !== 'none';
  return restarts ? [`${name}: the rig needs restarts: none`] : faultRefusals(fault);
}

/** A real controller creates no further pod of such a set, but the model starts with all. */
function blockedSets(scenario: Scenario): string[] {
  const ordered = scenario.kubernetes!.objects.filter(
    (set) => set.kind === 'StatefulSet' && set.podManagementPolicy === 'OrderedReady',
  );
  const pending =
    ordered.length > 0 ? initialPods(scenario).filter((pod) => pod.nodeName === '') : [];
  return ordered
    .filter(({ name }) => pending.some(({ meta }) => meta.name.startsWith(`${name}-`)))
    .map(({ name }) => `${name}: the rig cannot start an ordered StatefulSet with Pending pods`);
}

/** Initial objects exist long before time 0, so their pods must not end. */
function endingSets({ objects, operators }: KubernetesScenario): string[] {
  const operated = withOwned(objects, operators).filter(
    (set) => set.jobSet || !objects.includes(set),
  );
  return operated
    .filter(
      ({ template }) => template && template.spec.containers[0].behaviour.runsForNs < Infinity,
    )
    .map(
      ({ name }) => `${name}: the rig needs runsFor: forever for the initial pods of an operator`,
    );
}

function crdRefusals({ written }: KubernetesScenario): string[] {
  // The scenario's reader has checked this shape.
  const listed = (written.crds ?? []) as { kind?: string }[];
  return listed.some(({ kind }) => kind === undefined)
    ? ['crds: the rig needs a kind for each']
    : [];
}

export function refusals(scenario: Scenario): string[] {
  const kubernetes = scenario.kubernetes!;
  const found = [
    ...versionRefusals(kubernetes.version),
    ...clusterRefusals(scenario),
    ...blockedSets(scenario),
    ...crdRefusals(kubernetes),
    ...operatorRefusals(kubernetes),
    ...endingSets(kubernetes),
    ...scenario.faults.flatMap(refusalsOfFault),
  ];
  for (const set of setsOf(kubernetes)) {
    const isPadded = set.kind === 'ConfigMap' || set.kind === 'Secret';
    if (contentOf(set, {}) === null) found.push(`${set.name}: the rig has no ${set.kind}`);
    if (!isPadded && set.bytes !== resourceOf({ kind: set.kind }).typicalBytes)
      found.push(`${set.name}: the rig cannot set its size`);
  }
  for (const { spec } of templatesOf(kubernetes)) {
    if (spec.restartPolicy !== 'Never' && spec.containers[0].behaviour.runsForNs < Infinity) {
      found.push('runsFor: scripted nodes restart no container, so it needs restartPolicy: Never');
    }
    if ((spec.finalizers?.length ?? 0) > 1) found.push('finalizers: the rig removes only one');
  }
  for (const { name } of kubernetes.load.filter((load) => !isSendable(load, kubernetes))) {
    found.push(`${name}: the rig creates ConfigMaps and Secrets, and reads or patches listed ones`);
  }
  for (const { name, kind } of kubernetes.apiServer.webhooks) {
    if (kind === 'conversion') found.push(`${name}: the rig has no conversion webhook`);
  }
  return found;
}
