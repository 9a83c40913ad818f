/** Detects what a file is from its first text, for every command. The file name is ignored. */

import { shellWord } from '../../../engine/core/index.ts';
import { jsonStart, plainText } from '../../scenario/syntax/saved-text.ts';
import { looksLikeCsv } from '../disk/csv-latencies.ts';
import { looksLikeFioLog } from '../disk/fio-log.ts';
import { isOfEtcd } from '../pasted/etcd-log-lines.ts';
import { unescaped } from '../pasted/log-wrapping.ts';
import { withoutQuotation } from '../pasted/records.ts';
import type { InputKind } from './input-kinds.ts';
import { formatOf, INPUT_KINDS, QUOTING } from './input-kinds.ts';

/** The message and the hint for a file that cannot be used where it was passed. */
export function unusable(kind: InputKind, file: string): { message: string; hint: string } {
  const { is, hint } = formatOf(kind);
  return {
    message: kind === 'binary' || kind === 'empty' ? `the file is ${is}` : `this is ${is}`,
    hint: hint.replaceAll('FILE', () => shellWord(file)),
  };
}

export function kindName(kind: InputKind): string {
  return formatOf(kind).is;
}

/** The log of k3s, or of a whole host, can have thousands of other lines before etcd's first. */
const DETECT_CHARS = 1024 * 1024;
const HEAD_CHARS = 65_536;
const TOP_CHARS = 8192;

/** Returns the kinds that a file holds: at least one. `start` is its text, or its first chunks. */
export function detect(start: string): readonly InputKind[] {
  const text = plainText(start.slice(0, DETECT_CHARS));
  if (text.trim() === '') return ['empty'];
  const head = text.trimStart().slice(0, HEAD_CHARS);
  if (!QUOTING.test(head)) {
    const output = withoutQuotation(head);
    const kinds = INPUT_KINDS.filter((kind) => formatOf(kind).isOutput?.(output));
    if (isOfEtcd(unescaped(text))) kinds.push('etcd-log');
    if (kinds.length > 0) return kinds;
  }
  const top = text.slice(0, TOP_CHARS);
  const known = INPUT_KINDS.find((kind) => formatOf(kind).top?.test(top));
  return [known ?? kindOfShape(head)];
}

function kindOfShape(head: string): InputKind {
  if (isBinary(head)) return 'binary';
  if (QUOTING.test(head)) return 'manifest';
  if (/^(\{|\[(?![ \t]*[a-zµ]))/i.test(head) || jsonStart(head) >= 0) return 'json';
  if (looksLikeFioLog(head)) return 'fio-log';
  return looksLikeCsv(head) ? 'csv' : 'unknown';
}

/** A short table in another encoding has a few, in its header. */
const ODD_CHARS_OF_TEXT = 4;
const ODD_SHARE_OF_TEXT = 0.25;

/** Whether the text has a NUL, or control and replacement characters are over 1 % and many. */
function isBinary(head: string): boolean {
  let odd = 0;
  for (let i = 0; i < head.length; i++) {
    const code = head.charCodeAt(i);
    if (code === 0) return true;
    const control = code < 32 && code !== 9 && code !== 10 && code !== 13;
    if (control || code === 0xfffd) odd++;
  }
  const few = Math.min(ODD_CHARS_OF_TEXT, ODD_SHARE_OF_TEXT * head.length);
  return odd > few && odd * 100 > head.length;
}

/** A file whose kinds are known, and whose text can still be read from its start. */
export interface DetectedInput {
  readonly name: string;
  readonly kinds: readonly InputKind[];
  /** The text that was read to detect the kinds. */
  readonly head: string;
  /** The whole text, with `head`. It can be iterated once. */
  readonly chunks: Iterable<string>;
}

export function detected(name: string, chunks: Iterable<string>): DetectedInput {
  const rest = chunks[Symbol.iterator]();
  let head = '';
  while (head.length < DETECT_CHARS) {
    const next = rest.next();
    if (next.done) break;
    head += next.value;
  }
  function* whole(): Generator<string> {
    try {
      yield head;
      for (let next = rest.next(); !next.done; next = rest.next()) yield next.value;
    } finally {
      rest.return?.();
    }
  }
  return { name, kinds: detect(head), head, chunks: whole() };
}
