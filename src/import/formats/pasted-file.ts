/** A file of output that people paste, after it was read once. */
import { plainText } from '../../scenario/syntax/saved-text.ts';
import type { CalibrateInput } from '../disk/types.ts';
import { type Paste, readPaste } from '../pasted/paste.ts';
import { type DetectedInput, detected, type InputKind } from './detect.ts';

/** Of a streamed log, `text` is only the start. */
export interface PastedFile extends CalibrateInput, Paste {
  readonly kinds: readonly InputKind[];
}

const READ_BY_LINE: readonly InputKind[] = [
  'fio-text',
  'fio-json',
  'etcd-perf',
  'etcd-log',
  'endpoint-status',
  'talos-status',
  'endpoint-health',
  'alarm-list',
  'check-perf',
  'ping',
  'mtr',
  'peer-histogram',
];

export function isPasted(kinds: readonly InputKind[]): boolean {
  return kinds.some((kind) => kind === 'fio-log' || READ_BY_LINE.includes(kind));
}

/** A CSV or a latency log has one format throughout, and its reader names each faulty row. */
function pasteOf(kinds: readonly InputKind[], chunks: Iterable<string>): Paste {
  const hasMetrics = kinds.includes('prometheus');
  const isRead = hasMetrics || kinds.some((kind) => READ_BY_LINE.includes(kind));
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
