/** One thing that a cluster's users depend on, and how it fared. */

export type HealthKind =
  | 'requests'
  | 'pods'
  | 'endpoints'
  | 'nodes'
  | 'etcd'
  | 'processes'
  | 'leaders'
  | 'redundancy';

/** In an outage, users are not served. A degraded service works with less than it should have. */
export type HealthState = 'healthy' | 'degraded' | 'outage';

/** Describes the run in which the signal was worst. */
export interface HealthSignal {
  readonly kind: HealthKind;
  /** The load, workload or component; '' for the whole cluster. */
  readonly subject: string;
  readonly state: HealthState;
  /** The lowest value, such as the pods that served. */
  readonly worst: number;
  /** The value in good health at that time, such as the desired pods. */
  readonly wanted: number;
  /** When ill health began; null if the signal is healthy. */
  readonly sinceNs: number | null;
  /** Total time in ill health. */
  readonly durationNs: number;
  /** Whether it was healthy at the end of the run. */
  readonly recovered: boolean;
  /** The number of runs with ill health. */
  readonly runsAffected: number;
}
