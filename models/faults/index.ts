/** Injects a scenario's faults and records their effect on clients. */
export { FaultDriver } from './driver.ts';
export { cutsPeerPort } from './network.ts';
export type { OutageResult } from './outages.ts';
export { OutageTracker } from './outages.ts';
export { NEIGHBOUR_WRITES_IN_FLIGHT } from './resources.ts';
export { drawFaults, faultsOfRun } from './schedule.ts';
export type { FaultComponent, KubernetesWorld, WorldParts } from './world.ts';
