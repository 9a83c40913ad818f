/** Models kube-controller-manager, with its controllers as reconcile loops. */
export { controllerConstants } from './constants.ts';
export { ControllerManager, type ControllerManagerOptions } from './controller-manager.ts';
export type { ControllerHooks } from './controllers.ts';
export { type SettleOptions, settledObjects } from './initial-state/settled.ts';
export { clientOfQueue, controllerLimits, disabledController } from './limits.ts';
export { type VolumeProvisioner, volumeOf } from './persistent-volume.ts';
export { type ScanningController, scanCostNs } from './scan-costs.ts';
export type { CpuUsage } from './workloads/hpa.ts';
