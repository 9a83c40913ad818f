/**
 * Remembers what a resource did in the recent past, so that work which has ended can look up why it
 * waited. Recording a span takes three stores. Nothing here affects a run.
 *
 * When the history is full, its older part keeps only the spans that contain an instant of a
 * regular grid. That preserves their shares of the time.
 */
import { DOUBLE_ZERO, grown } from '../core/index.ts';

const NO_SPAN = -1;

const FROM = 0;
const UNTIL = 1;
const VALUE = 2;
const FIELDS = 3;
const SPANS_MAX = 4096;
/** The newest spans stay exact. */
const EXACT_SPANS = 1024;
const THINNED_SPANS_MAX = 2048;
/** No usual timer is a multiple of this. The thinned spans reach back at least 60 s. */
const GRID_NS = 29_618_033;

export class SpanHistory {
  #spans = new Float64Array(2 * FIELDS);
  /** The offset of the newest span. The first one is empty, so that there always is one. */
  #last = 0;
  #thinnedUntilNs = DOUBLE_ZERO;

  /** Adds a span. Returns false instead if an earlier one outlasts it. */
  add(fromNs: number, untilNs: number, value = 0): boolean {
    if (untilNs <= this.#spans[this.#last + UNTIL]) return false;
    if (this.#last + FIELDS === this.#spans.length) this.#makeRoom();
    const spans = this.#spans;
    const at = this.#last + FIELDS;
    spans[at + FROM] = Math.max(fromNs, spans[this.#last + FROM]);
    spans[at + UNTIL] = untilNs;
    spans[at + VALUE] = value;
    this.#last = at;
    return true;
  }

  /** Like `add`, but extends the newest span if the two touch. */
  extend(fromNs: number, untilNs: number): void {
    const lastUntilNs = this.#spans[this.#last + UNTIL];
    if (fromNs > lastUntilNs) this.add(fromNs, untilNs);
    else if (untilNs > lastUntilNs) this.#spans[this.#last + UNTIL] = untilNs;
  }

  /** Ends the current span, and begins one that lasts until `end`. */
  begin(atNs: number, value = 0): void {
    this.end(atNs);
    this.add(atNs, Infinity, value);
  }

  /** Ends the current span, and drops those that would have begun later. */
  end(atNs: number): void {
    const spans = this.#spans;
    while (this.#last > 0 && spans[this.#last + FROM] >= atNs) this.#last -= FIELDS;
    if (spans[this.#last + UNTIL] > atNs) spans[this.#last + UNTIL] = atNs;
  }

  /** The span that contains an instant, or NO_SPAN. It is valid until the next change. */
  #find(instantNs: number): number {
    const spans = this.#spans;
    if (instantNs >= spans[this.#last + UNTIL]) return NO_SPAN;
    const atNs = instantNs < this.#thinnedUntilNs ? nextOnGrid(instantNs) : instantNs;
    let high = this.#last / FIELDS;
    let low = high;
    // Most instants are recent, so the search doubles its steps back from the newest span.
    for (let step = 1; low > 0 && spans[low * FIELDS + FROM] > atNs; step *= 2) {
      high = low - 1;
      low = Math.max(0, low - step);
    }
    while (low < high) {
      const middle = (low + high + 1) >> 1;
      if (spans[middle * FIELDS + FROM] <= atNs) low = middle;
      else high = middle - 1;
    }
    const at = low * FIELDS;
    return spans[at + FROM] <= atNs && atNs < spans[at + UNTIL] ? at : NO_SPAN;
  }

  has(atNs: number): boolean {
    return this.#find(atNs) !== NO_SPAN;
  }

  /** The value of the span that contains an instant, or else `otherwise`. */
  valueAt(atNs: number, otherwise: number): number {
    const span = this.#find(atNs);
    return span === NO_SPAN ? otherwise : this.#spans[span + VALUE];
  }

  /** The length of the span that contains an instant, up to `nowNs`; 0 if there is none. */
  lengthAt(atNs: number, nowNs: number): number {
    const span = this.#find(atNs);
    if (span === NO_SPAN) return 0;
    return Math.max(0, Math.min(nowNs, this.#spans[span + UNTIL]) - this.#spans[span + FROM]);
  }

  #makeRoom(): void {
    const spans = this.#spans;
    if (spans.length < SPANS_MAX * FIELDS) {
      this.#spans = grown(spans, Math.min(8 * spans.length, SPANS_MAX * FIELDS));
      return;
    }
    const exact = spans.length - EXACT_SPANS * FIELDS;
    let kept = 0;
    for (let at = 0; at < exact; at += FIELDS) {
      const untilNs = Math.min(spans[at + UNTIL], spans[at + FIELDS + FROM]);
      if (nextOnGrid(spans[at + FROM]) >= untilNs) continue;
      for (let field = 0; field < FIELDS; field++) spans[kept++] = spans[at + field];
    }
    const dropped = Math.max(0, kept - THINNED_SPANS_MAX * FIELDS);
    this.#thinnedUntilNs = spans[exact + FROM];
    spans.copyWithin(0, dropped, kept);
    spans.copyWithin(kept - dropped, exact);
    this.#last = kept - dropped + (EXACT_SPANS - 1) * FIELDS;
  }
}

function nextOnGrid(ns: number): number {
  return Math.ceil(ns / GRID_NS) * GRID_NS;
}
