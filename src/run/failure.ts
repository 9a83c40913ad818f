/**
 * Describes a failed run with everything needed to repeat it. It is plain data, so a worker can
 * return it.
 */
export interface RunFailureData {
  readonly point: number;
  readonly replication: number;
  readonly seed: string;
  readonly simulatedNs: number;
  readonly eventCount: number;
  readonly message: string;
  readonly stack: string;
  /** Set if the scenario exceeded a named limit; null if the failure is a bug in wavetank. */
  readonly limit: { readonly code: string; readonly hint: string } | null;
}

export class RunFailure extends Error {
  readonly data: RunFailureData;

  constructor(data: RunFailureData) {
    super(data.message);
    this.name = 'RunFailure';
    this.data = data;
  }
}
