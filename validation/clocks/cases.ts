/** The clock errors that measure/run.ts stages on real components, and simulate.ts predicts. */

export const MIN_READY_S = 10;
export const TTL_S = 60;
export const DEADLINE_S = 90;
/** A node's Lease is watched for this long, which is twice the grace period. */
export const WATCHED_S = 100;

/** What each kind of case measures, in seconds. */
export const FIGURES = {
  token: 'a new token gets 401',
  certificate: 'a new client certificate gets 401',
  'min-ready': `Ready to available, \`minReadySeconds: ${MIN_READY_S}\``,
  'job-backoff': "a Job's pod fails, until its replacement",
  'job-ttl': `Job finished to deleted, TTL ${TTL_S} s`,
  'job-deadline': `Job started to failed, deadline ${DEADLINE_S} s`,
  'progress-deadline': `last progress to timeout, deadline ${DEADLINE_S} s`,
  'lease-renewed': `NotReady within ${WATCHED_S} s of renewals`,
  'lease-stopped': 'last Lease renewal to NotReady',
} as const;

export type Kind = keyof typeof FIGURES;

export interface Case {
  readonly kind: Kind;
  /** How far the clock that writes the timestamp is ahead of the clock that reads it. */
  readonly aheadS: number;
  readonly version: string;
}

const casesOf = (kind: Kind, offsets: readonly number[], version = '1.34'): Case[] =>
  offsets.map((aheadS) => ({ kind, aheadS, version }));

export const CASES: readonly Case[] = [
  ...casesOf('token', [50, 90, 150]),
  ...casesOf('certificate', [280, 360]),
  ...casesOf('min-ready', [-30, 0, 25, 120]),
  ...casesOf('min-ready', [-30, 0, 25, 120], '1.29'),
  ...casesOf('job-backoff', [-30, 0, 45]),
  ...casesOf('job-ttl', [-30, 45]),
  ...casesOf('job-deadline', [-45, 45]),
  ...casesOf('progress-deadline', [-45, 45]),
  ...casesOf('lease-renewed', [-3600]),
  ...casesOf('lease-stopped', [3600]),
];
