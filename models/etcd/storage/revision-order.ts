/**
 * Records the revisions in the order of bbolt's leaves, and when each was superseded. A compaction
 * learns from it where live revisions lie among removed ones. A large store keeps a uniform sample.
 */
import { grown } from '../../../engine/core/index.ts';
import type { Stretch } from './compaction-batches.ts';

const ROWS_MAX = 1 << 16;
const ROWS_PER_STRETCH = 200;
/** The columns of a row. `rank` is in 0..1, and the sample has the rows with the lowest ranks. */
const Column = { key: 0, written: 1, superseded: 2, copies: 3, bytes: 4, rank: 5 } as const;
const WIDTH = 6;
/** Multiples of this ratio do not fall into step with a periodic load. */
const GOLDEN_RATIO = 0.6180339887498949;

export class RevisionOrder {
  #cells = new Float64Array(256 * WIDTH);
  #end = 0;
  /** Per key: the end of the row of its latest revision; 0 if that is not in the sample. */
  #rowEnd = new Int32Array(1024);
  #rank = 0;
  #sampledShare = 1;

  /** Adds `copies` elements of `bytes` each, which supersede the key's previous revision. */
  add(key: number, revision: number, copies: number, bytes: number): void {
    this.supersede(key, revision);
    this.#rank += this.#rank < 1 - GOLDEN_RATIO ? GOLDEN_RATIO : GOLDEN_RATIO - 1;
    if (this.#rank >= this.#sampledShare) return;
    if (key >= this.#rowEnd.length) this.#rowEnd = grown(this.#rowEnd, 2 * key);
    const cells = this.#cells;
    const row = this.#end;
    cells[row + Column.key] = key;
    cells[row + Column.written] = revision;
    cells[row + Column.superseded] = Infinity;
    cells[row + Column.copies] = copies;
    cells[row + Column.bytes] = bytes;
    cells[row + Column.rank] = this.#rank;
    this.#end += WIDTH;
    this.#rowEnd[key] = this.#end;
    while (this.#end === ROWS_MAX * WIDTH) {
      this.#sampledShare /= 2;
      this.compact(0);
    }
    if (this.#end === cells.length) this.#cells = grown(cells, 2 * cells.length);
  }

  supersede(key: number, revision: number): void {
    if (key >= this.#rowEnd.length || this.#rowEnd[key] === 0) return;
    this.#cells[this.#rowEnd[key] - WIDTH + Column.superseded] = revision;
    this.#rowEnd[key] = 0;
  }

  /** What a compaction up to `revision` scans, and the number of later revisions. */
  scan(revision: number): { readonly stretches: Stretch[]; readonly later: number } {
    const cells = this.#cells;
    const stretches: Record<keyof Stretch, number>[] = [];
    let later = 0;
    for (let row = 0; row < this.#end; row += WIDTH) {
      const count = cells[row + Column.copies] / this.#sampledShare;
      if (cells[row + Column.written] > revision) {
        later += count;
        continue;
      }
      if (row % (ROWS_PER_STRETCH * WIDTH) === 0)
        stretches.push({ revisions: 0, kept: 0, bytes: 0, keptBytes: 0 });
      const stretch = stretches[stretches.length - 1];
      stretch.revisions += count;
      stretch.bytes += count * cells[row + Column.bytes];
      if (cells[row + Column.superseded] <= revision) continue;
      stretch.kept += count;
      stretch.keptBytes += count * cells[row + Column.bytes];
    }
    return { stretches, later };
  }

  /** Drops the rows that were superseded by `revision`, and those outside the sample. */
  compact(revision: number): void {
    const cells = this.#cells;
    let end = 0;
    for (let row = 0; row < this.#end; row += WIDTH) {
      const superseded = cells[row + Column.superseded];
      const stays = superseded > revision && cells[row + Column.rank] < this.#sampledShare;
      if (stays) for (let i = 0; i < WIDTH; i++) cells[end++] = cells[row + i];
      if (superseded === Infinity) this.#rowEnd[cells[row + Column.key]] = stays ? end : 0;
    }
    this.#end = end;
  }
}
