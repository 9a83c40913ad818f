/**
 * The events in the file of an audit log. An API server writes one a line, and a line may be torn:
 * by a crash, by rotation, by `tail -c`. Tools print them as JSON of any other shape.
 */
import type { ImportInput } from '../kubernetes/documents.ts';
import { at, isMap, type Json, type JsonMap, listOf } from '../kubernetes/json.ts';
import { JsonObjects } from '../kubernetes/read-json.ts';
import type { Tally } from '../kubernetes/tally.ts';
import { TRACE_KIND } from './arrivals.ts';
import type { AuditLog } from './audit.ts';
import { linesOfChunks } from './lines.ts';

/** By the first two lines of a file. */
export function isJsonLines([first, second = '']: readonly string[]): boolean {
  return !/^\s*\[\s*$/.test(first) && (mapIn(first) ?? mapIn(second)) !== null;
}

export function readAuditLines({ name, chunks }: ImportInput, log: AuditLog, tally: Tally): void {
  let line = 0;
  for (const text of linesOfChunks(chunks)) {
    const place = { file: name, index: 0, line: ++line };
    if (text.trim() === '') continue;
    const value = mapIn(text);
    if (value === null) {
      tally.read(TRACE_KIND, 0);
      tally.refuse(TRACE_KIND, 'a line that is no whole JSON', place, '');
      continue;
    }
    // A webhook is sent an EventList for each batch.
    const items = at(value, 'items');
    for (const event of items === undefined ? [value] : listOf(items)) log.add(event, place);
  }
}

export function readAuditJson({ name, chunks }: ImportInput, log: AuditLog, tally: Tally): void {
  const reader = new JsonObjects(name, {
    object: (value, place) => log.add(value, place),
    broken: ({ place, message }) => {
      tally.note('error', place, '', message, '', 'The events before it are used.');
    },
  });
  for (const chunk of chunks) if (!reader.push(chunk)) return;
  reader.end();
}

function mapIn(line: string): JsonMap | null {
  try {
    const value: Json = JSON.parse(line);
    return isMap(value) ? value : null;
  } catch {
    return null;
  }
}
