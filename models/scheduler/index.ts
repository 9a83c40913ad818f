/** Models kube-scheduler: queues, plugins and preemption. */
export { schedulerConstants } from './constants.ts';
export { nodesToFind } from './framework/algorithm.ts';
export type { SchedulerPlugin } from './framework/custom-plugins.ts';
export { defaultProfile } from './framework/profile.ts';
export { schedulerLimits } from './limits.ts';
export { Scheduler } from './scheduler.ts';
export { SchedulingSimulation } from './simulation.ts';
