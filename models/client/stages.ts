/**
 * Breaks request latency down into named stages, per request kind. Slow requests get a separate
 * breakdown, so that a summary can explain the p99.
 */

import type { Tally } from '../../engine/metrics/index.ts';
import {
  type EtcdCluster,
  opNames,
  RequestStages,
  type RequestTable,
  stageNames,
  stagesOf,
} from '../etcd/index.ts';

/** Number of requests per window. A window's p99 defines which requests are slow in the next. */
const WINDOW = 1024;

export class StageRecorder {
  readonly #requests: RequestTable;
  readonly #measured: RequestStages;
  readonly #all: Tally[];
  readonly #slow: Tally[];
  readonly #stages: readonly number[];
  /** Latencies in the current window. */
  readonly #window = new Float64Array(WINDOW);
  #filled = 0;
  #slowAboveNs = Infinity;

  constructor(cluster: EtcdCluster, op: number) {
    const { metrics, requests } = cluster.shared;
    this.#requests = requests;
    this.#measured = new RequestStages(cluster);
    this.#stages = stagesOf(op);
    const tally = (name: string, stage: number, help: string): Tally =>
      metrics.tally(name, { op: opNames[op], stage: stageNames[stage] }, { unit: 'ns', help });
    this.#all = this.#stages.map((s) =>
      tally('wavetank_request_stage_duration_seconds', s, 'Time that requests spent in a stage.'),
    );
    this.#slow = this.#stages.map((s) =>
      tally(
        'wavetank_request_slow_stage_duration_seconds',
        s,
        'Time that the slowest 1 % of requests spent in a stage.',
      ),
    );
  }

  /** Records the stage durations of the request in `slot`, whose response has just arrived. */
  record(slot: number, now: number): void {
    this.#measured.measure(slot, now);
    const { lengths } = this.#measured;
    const total = now - this.#requests.planned[slot];
    const slow = total > this.#slowAboveNs;
    this.#window[this.#filled++] = total;
    if (this.#filled === WINDOW) {
      this.#window.sort();
      this.#slowAboveNs = this.#window[Math.floor(0.99 * WINDOW)];
      this.#filled = 0;
    }
    for (let i = 0; i < this.#stages.length; i++) {
      const length = lengths[this.#stages[i]];
      this.#all[i].record(length);
      if (slow) this.#slow[i].record(length);
    }
  }
}
