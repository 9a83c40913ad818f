/** Counts what an import read, what it converted, and why it skipped the rest. */

import { compareText } from '../../../engine/core/index.ts';
import type { Place } from './documents.ts';

export interface ImportNote {
  readonly level: 'error' | 'warning';
  readonly file: string;
  /** Position in the file: 'object 17 (Pod default/web-1)', 'line 5', or ''. */
  readonly where: string;
  readonly message: string;
  readonly hint: string;
}

export interface KindCount {
  readonly kind: string;
  readonly read: number;
  /** Number of objects imported into the scenario. */
  readonly used: number;
  /** Total size of the objects read. */
  readonly bytes: number;
  /** Number of skipped objects, by reason. */
  readonly skipped: readonly { readonly reason: string; readonly count: number }[];
}

/** Reports a part of an object that could not be imported. */
export type Note = (reason: string, detail: string) => void;

/** The position for messages that do not refer to an input file. */
export const NOWHERE: Place = { file: '', index: 0, line: 0 };

/** Maximum messages per reason. Further ones are summarized in one "and N more" message. */
const NOTES_PER_REASON_MAX = 5;

interface Counting {
  read: number;
  used: number;
  bytes: number;
  skipped: Map<string, number>;
}

export class Tally {
  /** Kinds that were taken as custom resources. */
  readonly customKinds = new Set<string>();
  readonly #kinds = new Map<string, Counting>();
  readonly #notes: ImportNote[] = [];
  readonly #warned = new Set<string>();
  readonly #byReason = new Map<string, number>();

  read(kind: string, bytes: number, count = 1): void {
    const counting = this.#of(kind);
    counting.read += count;
    counting.bytes += bytes;
  }

  used(kind: string, count = 1): void {
    this.#of(kind).used += count;
  }

  skipped(kind: string, reason: string, count = 1): void {
    const { skipped } = this.#of(kind);
    skipped.set(reason, (skipped.get(reason) ?? 0) + count);
  }

  /** Counts an invalid or unsupported object as skipped, and warns about it. */
  refuse(kind: string, reason: string, place: Place, name: string, detail = ''): void {
    this.skipped(kind, reason);
    const object = `${kind} ${name}`.trim();
    this.note('warning', place, object, reason, detail, 'The object is skipped.');
  }

  note(
    level: ImportNote['level'],
    place: Place,
    object: string,
    reason: string,
    detail = '',
    hint = '',
  ): void {
    const count = (this.#byReason.get(reason) ?? 0) + 1;
    this.#byReason.set(reason, count);
    if (count > NOTES_PER_REASON_MAX) return;
    const line = place.line > 0 ? `line ${place.line}` : '';
    const index = place.index > 0 ? `object ${place.index}` : '';
    const at = [line, index].filter((text) => text !== '').join(', ');
    const where = object === '' ? at : at === '' ? object : `${at} (${object})`;
    const message = detail === '' ? reason : `${reason}: ${detail}`;
    this.#notes.push({ level, file: place.file, where, message, hint });
  }

  /** Warns about a file-wide issue only at its first occurrence. */
  warnOnce(place: Place, reason: string, hint: string, key = reason): void {
    if (this.#warned.has(key)) return;
    this.#warned.add(key);
    this.note('warning', place, '', reason, '', hint);
  }

  get notes(): readonly ImportNote[] {
    const more: ImportNote[] = [];
    for (const [reason, count] of this.#byReason) {
      if (count <= NOTES_PER_REASON_MAX) continue;
      const message = `and ${count - NOTES_PER_REASON_MAX} more: ${reason}`;
      more.push({ level: 'warning', file: '', where: '', message, hint: '' });
    }
    return [...this.#notes, ...more];
  }

  /** Object counts per kind, sorted by kind in code-unit order. */
  get kinds(): readonly KindCount[] {
    const names = [...this.#kinds.keys()].sort(compareText);
    return names.map((kind) => {
      const { read, used, bytes, skipped } = this.#of(kind);
      const reasons = [...skipped].map(([reason, count]) => ({ reason, count }));
      return { kind, read, used, bytes, skipped: reasons };
    });
  }

  #of(kind: string): Counting {
    let counting = this.#kinds.get(kind);
    if (counting === undefined) {
      counting = { read: 0, used: 0, bytes: 0, skipped: new Map() };
      this.#kinds.set(kind, counting);
    }
    return counting;
  }
}
