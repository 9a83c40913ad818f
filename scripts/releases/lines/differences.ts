/** Compares what two builds reply to one command line. Simulated figures are not compared. */
import { parse as parseCsv } from 'csv-parse/sync';
import { keysOf } from '../outcome.ts';
import { type Reply, scenarioIn } from './build-process.ts';
import { type Line, PRINT_CONFIG } from './line.ts';
import { isMap, nameOf, type Tree, textOf } from './tree.ts';

export interface Difference {
  readonly kind: 'refused' | 'exit' | 'resolved' | 'file' | 'key' | 'column' | 'order';
  /** The same for each line with this difference: an error code, a field, a key or a file. */
  readonly subject: string;
  readonly detail: string;
}

const VERDICTS = [0, 98, 99];
/** The fields that no change of a bundled cluster may touch. */
const ASKED = ['faults', 'randomFaults', 'thresholds'];
const NAMES_SHOWN_MAX = 4;

function some(names: readonly string[]): string {
  const more = names.length - NAMES_SHOWN_MAX;
  return names.slice(0, NAMES_SHOWN_MAX).join(', ') + (more > 0 ? ` and ${more} more` : '');
}

/** A map can gain fields. A list keeps its items, in any order. */
function changedFields(then: unknown, now: unknown, path: string): Difference[] {
  if (Array.isArray(then) && Array.isArray(now)) return changedItems(then, now, path);
  if (isMap(then) && isMap(now)) {
    return Object.keys(then).flatMap((key) =>
      changedFields(then[key], now[key], path === '' ? key : `${path}.${key}`),
    );
  }
  if (then === now) return [];
  const detail = `${textOf(then)}, now ${now === undefined ? 'absent' : textOf(now)}`;
  return [{ kind: 'resolved', subject: path, detail }];
}

function changedItems(then: unknown[], now: unknown[], path: string): Difference[] {
  const left = [...now];
  const found: Difference[] = [];
  for (const item of then) {
    const name = nameOf(item);
    const index = left.findIndex((other) =>
      name === undefined ? changedFields(item, other, path).length === 0 : nameOf(other) === name,
    );
    if (index >= 0) found.push(...changedFields(item, left.splice(index, 1)[0], `${path}[]`));
    else found.push({ kind: 'resolved', subject: path, detail: `lost ${name ?? textOf(item)}` });
  }
  for (const item of left)
    found.push({ kind: 'resolved', subject: path, detail: `new ${nameOf(item) ?? textOf(item)}` });
  return found;
}

function changedScenario(then: Tree, now: Tree, isBundled: boolean): Difference[] {
  const fields = new Set([...ASKED, ...(isBundled ? [] : Object.keys(then))]);
  return [...fields].flatMap((field) => changedFields(then[field] ?? [], now[field] ?? [], field));
}

/** The columns that are new, but come before a released one, and the released ones that moved. */
export function misplacedColumns(then: readonly string[], now: readonly string[]): string[] {
  const kept = then.filter((name) => now.includes(name));
  const end = Math.max(0, ...kept.map((name) => now.indexOf(name) + 1));
  const added = now.slice(0, end).filter((name) => !kept.includes(name));
  const moved = now.filter((name) => kept.includes(name)).filter((name, i) => name !== kept[i]);
  return [...added, ...moved];
}

/** runs.csv has a column for each series that occurred, which is a simulated result. */
export function isSeriesColumn(name: string): boolean {
  return /:[\w.]+$/.test(name);
}

function changedColumns(file: string, thenText: string, nowText: string): Difference[] {
  const [then, now] = [thenText, nowText].map((text): string[] =>
    (parseCsv(text, { to: 1 })[0] ?? []).filter((name) => !isSeriesColumn(name)),
  );
  const misplaced = misplacedColumns(then, now);
  const found: Difference[] = then
    .filter((name) => !now.includes(name))
    .map((name) => ({ kind: 'column', subject: `${file} ${name}`, detail: 'absent' }));
  if (misplaced.length > 0) found.push({ kind: 'order', subject: file, detail: some(misplaced) });
  return found;
}

/**
 * A key is lost if its map is still there, and a type if the key has only others. The items of a
 * list are findings, whose number and optional keys depend on the simulated figures.
 */
function lostKeys(file: string, thenText: string, nowText: string): Difference[] {
  const [then, now] = [thenText, nowText].map((text) => new Set(keysOf(JSON.parse(text), file)));
  const isLost = (key: string): boolean => {
    const [path, type] = key.split(': ');
    if (type !== undefined) return [...now].some((other) => other.startsWith(`${path}: `));
    return !path.endsWith('[]') && now.has(`${path.slice(0, path.lastIndexOf('.'))}: map`);
  };
  return [...then]
    .filter((key) => !now.has(key) && isLost(key))
    .map((subject) => ({ kind: 'key', subject, detail: 'absent' }));
}

function changedText(file: string, then: string, now: string): Difference[] {
  if (file.endsWith('.csv')) return changedColumns(file, then, now);
  return file.endsWith('.json') ? lostKeys(file, then, now) : [];
}

function changedFiles(then: Reply['files'], now: Reply['files']): Difference[] {
  // A stored run is named by a hash of the version.
  const paths = Object.keys(then).filter((path) => !path.endsWith('.gz'));
  return paths.flatMap((path) => {
    const name = path.slice(path.lastIndexOf('/') + 1);
    if (!(path in now)) return [{ kind: 'file', subject: name, detail: `${path} is absent` }];
    const [before, after] = [then[path], now[path]];
    return before === null || after === null ? [] : changedText(name, before, after);
  });
}

function changedOutput({ head, parts }: Line, then: string, now: string): Difference[] {
  const [, format] = parts.find(([flag]) => flag === '--output') ?? [];
  if (then === '' || format === undefined) return [];
  const name = `${head[0]}-output.${format}`;
  if (now === '') return [{ kind: 'file', subject: name, detail: 'nothing is printed' }];
  // --plot prints its chart after the document.
  const document = (text: string): string =>
    format === 'json' ? text.replace(/^(\})\n.*/ms, '$1') : text;
  return changedText(name, document(then), document(now));
}

function refusal({ code, err }: Reply): Difference {
  const [message = err.trim(), errorCode] = /(WT\d{4}).*/.exec(err) ?? [];
  return { kind: 'refused', subject: errorCode ?? `exit ${code}`, detail: message };
}

/** `then` is the reply of the older release. A newer build may accept what that refused. */
export function differences(line: Line, then: Reply, now: Reply): Difference[] {
  const [wasAccepted, isAccepted] = [then, now].map(({ code }) => VERDICTS.includes(code));
  if (wasAccepted && !isAccepted) return [refusal(now)];
  if (!wasAccepted && isAccepted) return [];
  // Another verdict has other keys and files.
  if (then.code !== now.code) {
    const subject = `${line.head[0]} ${then.code} to ${now.code}`;
    return [{ kind: 'exit', subject, detail: 'needs a decision' }];
  }
  if (!wasAccepted) return [];
  if (line.tail.includes(PRINT_CONFIG))
    return changedScenario(scenarioIn(then), scenarioIn(now), line.isBundled);
  return [...changedOutput(line, then.out, now.out), ...changedFiles(then.files, now.files)];
}
