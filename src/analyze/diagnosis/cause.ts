/** Why work missed, and the setting that lifts it. */

export interface Remedy {
  /** The real flag or field, such as `--concurrent-job-syncs`. */
  readonly setting: string;
  /** `path=value` assignments that apply it to the scenario, as `--set` takes them. */
  readonly set: readonly string[];
}

export interface Cause {
  readonly kind: string;
  /** The priority level, webhook, host, fault, ... */
  readonly name: string;
  readonly remedy: Remedy | null;
}
