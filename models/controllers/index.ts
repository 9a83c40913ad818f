/** Models kube-controller-manager, with its controllers as reconcile loops. */
export { controllerConstants } from './constants.ts';
export { ControllerManager } from './controller-manager.ts';
export type { ControllerHooks } from './controllers.ts';
export { settledObjects } from './initial-state/settled.ts';
export { clientOfQueue, controllerLimits, disabledController } from './limits.ts';

export { type ScanningController, scanCostNs } from './scan-costs.ts';
