/** A file of output that people paste, after it was read once. */

import { plainText } from '../../scenario/syntax/saved-text.ts';
import type { CalibrateInput } from '../disk/types.ts';
import { type Paste, readPaste } from '../pasted/paste.ts';
import { type DetectedInput, detected } from './detect.ts';
import type { InputKind } from './input-kinds.ts';
import { formatOf } from './input-kinds.ts';

/** Of a streamed log, `text` is only the start. */
export interface PastedFile extends CalibrateInput, Paste {
  readonly kinds: readonly InputKind[];
}

function isReadByLine(kind: InputKind): boolean {
  return kind === 'etcd-log' || (kind !== 'prometheus' && formatOf(kind).isOutput !== undefined);
}

export function isPasted(kinds: readonly InputKind[]): boolean {
  return kinds.some((kind) => kind === 'fio-log' || isReadByLine(kind));
}

/** A CSV or a latency log has one format throughout, and its reader names each faulty row. */
function pasteOf(kinds: readonly InputKind[], chunks: Iterable<string>): Paste {
  const hasMetrics = kinds.includes('prometheus');
  const isRead = hasMetrics || kinds.some(isReadByLine);
  return readPaste(isRead ? chunks : [], {
    hasLog: kinds.includes('etcd-log'),
    hasMetrics: hasMetrics && !kinds.includes('peer-histogram'),
  });
}

export function pastedLog({ name, kinds, head, chunks }: DetectedInput): PastedFile {
  return { name, kinds, text: plainText(head), ...pasteOf(kinds, chunks) };
}

export function pastedText({ name, text }: CalibrateInput): PastedFile {
  const { kinds } = detected(name, [text]);
  return { name, kinds, text: plainText(text), ...pasteOf(kinds, [text]) };
}

/** The file's name without its directory, which results must not store. */
export function baseName(path: string): string {
  return path.split(/[\\/]/).at(-1) ?? path;
}
