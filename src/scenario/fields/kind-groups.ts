/** The kinds that share a field of an object set. */
import { kindsWith } from '../../../spec/objects/index.ts';

export const kindsWithPods = [...kindsWith('declarable', 'workload'), 'Pod'] as const;
export const WITH_PODS: readonly string[] = kindsWithPods;
export const JOBS = kindsWith('batch');
export const VOLUMES = ['PersistentVolume', 'PersistentVolumeClaim'];
export const AUTOSCALER = ['HorizontalPodAutoscaler'];

/** The kinds with maxSurge and maxUnavailable. */
export const SURGING = ['Deployment', 'DaemonSet'];
