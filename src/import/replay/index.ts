/** Traces in, arrivals of pods and loads of requests out. */
import type { LoadScenario } from '../../scenario/index.ts';
import type { ImportInput, Place } from '../kubernetes/documents.ts';
import { Tally } from '../kubernetes/tally.ts';
import { Arrivals, TRACE_KIND } from './arrivals.ts';
import { AuditLog } from './audit.ts';
import { isJsonLines, readAuditJson, readAuditLines } from './audit-file.ts';
import { addOpenb, addOwn, isOpenb, isOwnCsv, unknownColumns } from './csv-traces.ts';
import { LINE_END } from './lines.ts';
import { columnsOf, readRows } from './rows.ts';
import type { Trace, TraceOptions } from './types.ts';

export { TRACE_IMAGE } from './arrivals.ts';
export { withHashedSubjects } from './audit.ts';
export { linesOfChunks } from './lines.ts';
export { nodeGroupsOf } from './node-list.ts';
export type { Trace, TraceCounts, TraceOptions } from './types.ts';

/** Of two events with their bodies; JSON without line ends is read on as it comes. */
const HEAD_CHARS_MAX = 16 * 1024 * 1024;

/** Of what is no trace that is known the notes say so, and there is nothing. */
export function readTrace(input: ImportInput, options: TraceOptions): Trace {
  const tally = new Tally();
  const chunks = input.chunks[Symbol.iterator]();
  const head = headOf(chunks);
  const all = withHead(head, chunks);
  const place = (line: number): Place => ({ file: input.name, index: 0, line });
  const lines = head.replace(/^\uFEFF/, '').split(LINE_END, 2);
  const isLines = isJsonLines(lines);
  if (isLines || /^\s*[{[]/.test(head)) {
    const log = new AuditLog(tally, options);
    (isLines ? readAuditLines : readAuditJson)({ name: input.name, chunks: all }, log, tally);
    return traceOf('audit', [], log.finish(), log.spanNs, tally);
  }
  const header = columnsOf(lines[0]);
  const arrivals = new Arrivals(tally, options);
  const openb = isOpenb(header);
  if (!openb && !isOwnCsv(header)) {
    const hint =
      'Known are audit logs, openb, and a CSV with the columns time and cpu: docs/import.md.';
    tally.note('error', place(1), '', 'this is no trace that is known', '', hint);
    return traceOf('csv', [], [], 0, tally);
  }
  if (!openb) {
    for (const name of unknownColumns(header)) {
      tally.note('warning', place(1), '', `the column ${name} is not read`);
    }
  }
  for (const name of header.filter((one, i) => one !== '' && header.indexOf(one) < i)) {
    tally.note('warning', place(1), '', `the column ${name} stands twice: the last one is read`);
  }
  readRows(
    all,
    (row, line) => {
      tally.read(TRACE_KIND, 0);
      (openb ? addOpenb : addOwn)(row, place(line), arrivals, tally);
    },
    (message, line) => {
      tally.read(TRACE_KIND, 0);
      tally.refuse(TRACE_KIND, 'a row that is broken', place(line), '', message);
    },
  );
  const pods = arrivals.finish();
  return traceOf(openb ? 'openb' : 'csv', pods, [], pods.at(-1)?.atNs ?? 0, tally);
}

/** Two lines at least, which tell the format. */
function headOf(chunks: Iterator<string>): string {
  let head = '';
  for (let ends = 0; ends < 2 && head.length < HEAD_CHARS_MAX; ) {
    const next = chunks.next();
    if (next.done === true) break;
    head += next.value;
    ends += next.value.split('\n', 3).length - 1;
  }
  return head;
}

function* withHead(head: string, rest: Iterator<string>): Generator<string, void, void> {
  yield head;
  for (let next = rest.next(); next.done !== true; next = rest.next()) yield next.value;
}

function traceOf(
  format: Trace['format'],
  pods: Trace['pods'],
  loads: readonly LoadScenario[],
  spanNs: number,
  tally: Tally,
): Trace {
  const [rows] = tally.kinds;
  const counts = { rows: rows?.read ?? 0, used: rows?.used ?? 0, skipped: rows?.skipped ?? [] };
  return { format, pods, loads, spanNs, counts, notes: tally.notes };
}
