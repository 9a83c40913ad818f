/** Builds DaemonSets, StatefulSets, budgets and Jobs for the test bed. */
import {
  type DaemonSet,
  type Job,
  metaOf,
  type PodDisruptionBudget,
  type PodTemplate,
  type StatefulSet,
  selectorOf,
} from '../../../spec/objects/index.ts';
import type { Bed } from './bed.ts';
import { template } from './objects.ts';

/** The parts of a test bed that builders need, so that they also work before it exists. */
type Maker = Pick<Bed, 'uids'> & { readonly sim: { readonly nowNs: number } };

export const base = (bed: Maker, name: string) => ({
  meta: metaOf(bed.uids, bed.sim.nowNs, { name, namespace: 'default', labels: { app: name } }),
  bytes: 2500,
  resourceVersion: 0,
});

export function daemonSet(bed: Maker, pods: PodTemplate = template({ app: 'agent' })): DaemonSet {
  return {
    ...base(bed, 'agent'),
    resource: 'daemonsets',
    spec: {
      selector: selectorOf({ app: 'agent' }),
      template: pods,
      strategy: 'RollingUpdate',
      maxSurge: { kind: 'number', value: 0 },
      maxUnavailable: { kind: 'number', value: 1 },
      minReadyNs: 0,
    },
    status: { observedGeneration: 0, desired: 0, current: 0, ready: 0 },
  };
}

export function statefulSet(bed: Maker, spec: Partial<StatefulSet['spec']> = {}): StatefulSet {
  return {
    ...base(bed, 'db'),
    resource: 'statefulsets',
    spec: {
      replicas: 3,
      selector: selectorOf({ app: 'db' }),
      template: template({ app: 'db' }),
      podManagementPolicy: 'OrderedReady',
      strategy: 'RollingUpdate',
      partition: 0,
      minReadyNs: 0,
      volumeClaimTemplates: [{ name: 'data', storageClass: 'standard', bytes: 1e9 }],
      ...spec,
    },
    status: {
      observedGeneration: 0,
      replicas: 0,
      readyReplicas: 0,
      current: null,
      updateHash: '',
    },
  };
}

export function budget(bed: Maker, o: Partial<PodDisruptionBudget['spec']>): PodDisruptionBudget {
  return {
    ...base(bed, 'budget'),
    resource: 'poddisruptionbudgets',
    spec: { selector: selectorOf({ app: 'web' }), minAvailable: null, maxUnavailable: null, ...o },
    status: {
      disruptionsAllowed: 0,
      currentHealthy: 0,
      desiredHealthy: 0,
      expectedPods: 0,
      disruptedPods: {},
    },
  };
}

export function jobSpec(name: string, spec: Partial<Job['spec']> = {}): Job['spec'] {
  return {
    parallelism: 2,
    completions: 5,
    indexed: false,
    backoffLimit: 6,
    activeDeadlineNs: Number.POSITIVE_INFINITY,
    ttlAfterFinishedNs: Number.POSITIVE_INFINITY,
    template: template({ app: name }, 'h1', { restartPolicy: 'Never' }),
    ...spec,
  };
}

export function job(bed: Bed, name: string, spec: Partial<Job['spec']> = {}): Job {
  return {
    ...base(bed, name),
    resource: 'jobs',
    spec: jobSpec(name, spec),
    status: { active: 0, succeeded: 0, failed: 0, ready: 0, finished: '', finishedNs: Number.NaN },
  };
}
