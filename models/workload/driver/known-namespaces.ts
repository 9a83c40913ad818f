/**
 * The namespaces of the scenario, and those that a benchmark creates. Any other one can exist in
 * the real cluster, so its objects are accepted and the run is inconclusive.
 */
import type { ApiResult } from '../../../spec/objects/index.ts';
import type { BenchmarkLog } from './benchmark-log.ts';
import type { Task } from './driver.ts';

export class KnownNamespaces {
  readonly #known: Set<string>;
  /** A real server waits 50 ms for a namespace, so a request just behind its creation succeeds. */
  readonly #inFlight = new Set<string>();
  readonly #log: BenchmarkLog;

  constructor(initial: readonly string[], log: BenchmarkLog) {
    this.#known = new Set(initial);
    this.#log = log;
  }

  *creating(name: string, request: Task<ApiResult>): Task<ApiResult> {
    this.#known.add(name);
    this.#inFlight.add(name);
    const result = yield* request;
    this.#inFlight.delete(name);
    return result;
  }

  /** Whether the simulated cluster decides if it exists. Logs a namespace that nothing creates. */
  isKnown(name: string): boolean {
    if (name === '' || this.#inFlight.has(name)) return false;
    if (this.#known.has(name)) return true;
    const reason = 'nothing creates it, so its objects get HTTP 404 unless your cluster has it';
    this.#log.skip('field', `namespace: ${name}`, reason, true);
    return false;
  }
}
