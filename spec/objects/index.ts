/** API objects, calls and watch events as plain data. */
export * from './api.ts';
export * from './build.ts';
export * from './changes.ts';
export * from './claims.ts';
export * from './defaults.ts';
export * from './kubectl-arguments.ts';
export * from './node-labels.ts';
export * from './observer.ts';
export * from './resources.ts';
export * from './selectors.ts';
export * from './targets.ts';
export * from './timestamps.ts';
export * from './types.ts';
export * from './users.ts';
export { minorVersion, WATCH_LIST_SINCE } from './version.ts';
export * from './volumes.ts';
export type * from './workload-types.ts';
