/** What can limit a cluster, and the settings that lift a limit. */
export * from './limit.ts';
export * from './sync-flags.ts';
