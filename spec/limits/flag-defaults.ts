/** The defaults of flags that the scenario, the models and the import all need. */

/** --max-requests-inflight and --max-mutating-requests-inflight. */
export const IN_FLIGHT_DEFAULTS = { readOnly: 400, mutating: 200 } as const;

/** The timing of a leader election in the components and in controller-runtime, in seconds. */
export const ELECTION_DEFAULTS = { leaseDuration: 15, renewDeadline: 10, retryPeriod: 2 } as const;
