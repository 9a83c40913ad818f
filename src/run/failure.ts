/**
 * Describes a failed run with everything needed to repeat it. It is plain data, so a worker can
 * return it.
 */
import type { RunResult } from './result.ts';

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
  /** What the run had measured when it ran out of memory. It is marked interrupted. */
  readonly partial?: RunResult;

  constructor(data: RunFailureData, partial?: RunResult) {
    super(data.message);
    this.name = 'RunFailure';
    this.data = data;
    this.partial = partial;
  }
}
