/** Selects the controllers to run: all except those that the scenario disables. */

import { type ControllerName, controllerNames } from '../../spec/objects/index.ts';
import { AttachDetachController } from './attach-detach.ts';
import { GarbageCollector } from './cleanup/garbage-collector.ts';
import { NamespaceController } from './cleanup/namespace.ts';
import { PodGarbageCollector } from './cleanup/pod-gc.ts';
import { TtlAfterFinishedController } from './cleanup/ttl-after-finished.ts';
import type { ControllerEnvironment } from './environment.ts';
import { NodeIpamController } from './nodes/node-ipam.ts';
import { NodeLifecycleController } from './nodes/node-lifecycle.ts';
import { NodeTtlController } from './nodes/node-ttl.ts';
import { TaintEvictionController } from './nodes/taint-eviction.ts';
import { PersistentVolumeController, type VolumeProvisioner } from './persistent-volume.ts';
import { ResourceClaimController } from './resource-claim.ts';
import { ResourceQuotaController } from './resource-quota.ts';
import { SelectedPods } from './selected-pods.ts';
import { NamespacePublisher } from './serviceaccount.ts';
import { EndpointsController } from './services/endpoints.ts';
import { EndpointSliceController } from './services/endpointslice.ts';
import { CronJobController } from './workloads/cronjob.ts';
import { DaemonSetController } from './workloads/daemonset.ts';
import { DeploymentController } from './workloads/deployment.ts';
import { DisruptionController } from './workloads/disruption.ts';
import { type CpuUsage, HorizontalController } from './workloads/hpa.ts';
import { JobController } from './workloads/job.ts';
import { ReplicaSetController } from './workloads/replicaset.ts';
import { StatefulSetController } from './workloads/statefulset.ts';

/** Substitutes for systems outside the control plane. */
export interface ControllerHooks {
  /** In-tree provisioner. If absent, an external CSI provisioner creates the volumes. */
  readonly provisioner?: VolumeProvisioner;
  /** Pod CPU usage as metrics-server reports it. Defaults to the containers' configured usage. */
  readonly cpuUsage?: CpuUsage;
}

interface Parts {
  readonly hooks: ControllerHooks;
  /** Pods by service, shared by the Endpoints and EndpointSlice controllers. */
  services(): SelectedPods;
}

type Start = (env: ControllerEnvironment, parts: Parts) => object;

const STARTS: Readonly<Record<ControllerName, Start>> = {
  'endpoints-controller': (env, parts) => new EndpointsController(env, parts.services()),
  'endpointslice-controller': (env, parts) => new EndpointSliceController(env, parts.services()),
  'replicationcontroller-controller': (env) =>
    new ReplicaSetController(env, 'replicationcontrollers'),
  'pod-garbage-collector-controller': (env) => new PodGarbageCollector(env),
  'resourcequota-controller': (env) => new ResourceQuotaController(env),
  'namespace-controller': (env) => new NamespaceController(env),
  'serviceaccount-controller': (env) => new NamespacePublisher(env, 'serviceaccounts'),
  'garbage-collector-controller': (env) => new GarbageCollector(env),
  'daemonset-controller': (env) => new DaemonSetController(env),
  'job-controller': (env) => new JobController(env),
  'deployment-controller': (env) => new DeploymentController(env),
  'replicaset-controller': (env) => new ReplicaSetController(env, 'replicasets'),
  'horizontal-pod-autoscaler-controller': (env, parts) =>
    new HorizontalController(env, parts.hooks.cpuUsage),
  'disruption-controller': (env) => new DisruptionController(env),
  'statefulset-controller': (env) => new StatefulSetController(env),
  'cronjob-controller': (env) => new CronJobController(env),
  'ttl-controller': (env) => new NodeTtlController(env),
  'node-ipam-controller': (env) => new NodeIpamController(env),
  'node-lifecycle-controller': (env) => new NodeLifecycleController(env),
  'taint-eviction-controller': (env) => new TaintEvictionController(env),
  'persistentvolume-binder-controller': (env, parts) =>
    new PersistentVolumeController(env, parts.hooks.provisioner ?? null),
  'persistentvolume-attach-detach-controller': (env) => new AttachDetachController(env),
  'resourceclaim-controller': (env) => new ResourceClaimController(env),
  'ttl-after-finished-controller': (env) => new TtlAfterFinishedController(env),
  'root-ca-certificate-publisher-controller': (env) => new NamespacePublisher(env, 'configmaps'),
};

function isEnabled(disabledControllers: readonly string[], name: string): boolean {
  return !disabledControllers.some((disabled) => fullName(disabled) === name);
}

export function startControllers(env: ControllerEnvironment, hooks: ControllerHooks): void {
  let members: SelectedPods | null = null;
  const services = () => {
    members ??= new SelectedPods(env, env.informer('services'));
    return members;
  };
  const parts: Parts = { hooks, services };
  const { disabledControllers } = env.scenario;
  for (const name of controllerNames) {
    if (isEnabled(disabledControllers, name)) STARTS[name](env, parts);
  }
}

/** Scenarios may omit the suffix. */
function fullName(name: string): string {
  return name.endsWith('-controller') ? name : `${name}-controller`;
}
