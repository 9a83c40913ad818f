/** Counts what an import read, what it converted, and why it skipped the rest. */

import { compareText } from '../../../engine/core/index.ts';
import type { Omission } from '../../../spec/scenario/index.ts';
import { Diagnostics, type Place } from '../diagnostics.ts';
import type { ImportOmission } from './omissions.ts';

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

/** Reports a part of an object that could not be imported. `isInvalid`: a cluster may reject it. */
export type NoteTaker = (
  reason: string,
  detail: string,
  omission?: ImportOmission,
  isInvalid?: boolean,
) => void;

/** An object or a setting that is invalid, or that a scenario cannot hold. */
export interface Rejection extends Pick<Omission, 'object' | 'field'> {
  /** The kind of an object; '' for a part of the scenario. */
  readonly kind: string;
  readonly what: string;
  readonly reason: string;
}

interface Counting {
  read: number;
  used: number;
  bytes: number;
  skipped: Map<string, number>;
}

export class ImportTally extends Diagnostics {
  /** Kinds that were taken as custom resources. */
  readonly customKinds = new Set<string>();
  /** By kind: objects that are invalid, and valid ones that the scenario does not store. */
  readonly lost = new Map<string, { refused: number; unstored: number }>();
  readonly omissions: ImportOmission[] = [];
  readonly rejections: Rejection[] = [];
  /** The comments of the scenario's assumed values, by path. */
  readonly assumptions = new Map<string, string>();
  readonly #kinds = new Map<string, Counting>();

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

  /** Counts an object as skipped that the real cluster stores and the simulated one does not. */
  unstored(kind: string, reason: string): void {
    this.skipped(kind, reason);
    this.#lose(kind, 'unstored');
  }

  /** Counts an invalid or unsupported object as skipped, and warns about it. */
  refuse(kind: string, reason: string, place: Place, name: string, detail = ''): void {
    this.discard(kind, reason, place, name, detail);
    this.#lose(kind, 'refused');
    const why = [reason, detail].filter(Boolean).join(': ');
    this.rejections.push({ kind, what: `${kind} ${name}`.trim(), reason: why });
  }

  /** Like `refuse`, for a repeat or for a document that is no object of a cluster. */
  discard(kind: string, reason: string, place: Place, name: string, detail = ''): void {
    this.skipped(kind, reason);
    const object = `${kind} ${name}`.trim();
    this.note('warning', place, object, reason, detail, 'The object is skipped.');
  }

  /** Returns the function that warns about the parts of one object. */
  noteAt(place: Place, object: string, hint = ''): NoteTaker {
    return (reason, detail, omission, isInvalid) => {
      if (isInvalid) this.rejections.push({ kind: '', what: detail, reason });
      this.note('warning', place, object, reason, detail, hint);
      if (omission !== undefined) this.omissions.push(omission);
    };
  }

  omit({ kind, text, object, field, hint }: Omission, place: Place, detail = ''): void {
    if (kind !== 'unread-field')
      this.note('warning', place, object ? { object, field } : '', text, detail, hint);
  }

  #lose(kind: string, how: 'refused' | 'unstored'): void {
    const counts = this.lost.get(kind) ?? { refused: 0, unstored: 0 };
    counts[how]++;
    this.lost.set(kind, counts);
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
