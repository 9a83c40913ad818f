/**
 * Collects the observations of all histograms of a run, and counts them in batches. Counting one
 * touches about eight cache lines, which the models evict between two observations.
 */

const SAMPLES_MAX = 32_768;

export interface SampleSink {
  count(value: number): void;
}

export class SampleBuffer {
  readonly #sinks: SampleSink[] = [];
  /** Pairs of a sink's id and a value. */
  readonly #samples = new Int32Array(2 * SAMPLES_MAX);
  #length = 0;

  register(sink: SampleSink): number {
    return this.#sinks.push(sink) - 1;
  }

  /** `value` is a 31-bit integer. */
  add(id: number, value: number): void {
    const at = this.#length;
    this.#samples[at] = id;
    this.#samples[at + 1] = value;
    this.#length = at + 2;
    if (at === 2 * SAMPLES_MAX - 2) this.flush();
  }

  flush(): void {
    const samples = this.#samples;
    for (let at = 0; at < this.#length; at += 2) this.#sinks[samples[at]].count(samples[at + 1]);
    this.#length = 0;
  }
}
