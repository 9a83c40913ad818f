/** Reduces what a command prints and writes to the names that a program can depend on. */
import { cpSync, readdirSync, readFileSync, statSync } from 'node:fs';
import { join } from 'node:path';

export interface Outcome {
  readonly code: number;
  /** Files, JSON keys, CSV columns in their order, scenario fields and metrics. */
  readonly names: readonly string[];
}

export interface Release {
  readonly outcomes: Readonly<Record<string, Outcome>>;
  readonly exports: readonly string[];
  /** By command. */
  readonly flags: Readonly<Record<string, readonly string[]>>;
  /** The columns in its reference, by file. Recorded from 0.8.0, which fixed their order. */
  readonly columns?: Readonly<Record<string, readonly string[]>>;
  /** The JSON that the storing commands printed. */
  readonly answers: readonly string[];
  /** The scenarios that its `validate` accepted: paths in `files`. */
  readonly accepted: readonly string[];
  /** Scenarios and stored results by path, with one character per byte. */
  readonly files: Readonly<Record<string, string>>;
}

export type Run = (argv: string[]) => Promise<{ readonly code: number; readonly out: string }>;

export const FIXTURES = 'tests/testdata/released';

export function copyInputs(root: string, folder: string): void {
  for (const name of ['calibrate', 'import', 'prometheus', 'flux', 'benchmarks']) {
    cpSync(join(root, 'examples', name), join(folder, name), { recursive: true });
  }
  for (const name of ['tiny.yaml', 'cluster.yaml', 'new-pod.yaml', 'needs-setting.yaml']) {
    cpSync(join(root, FIXTURES, name), join(folder, name));
  }
}

export function filesIn(folder: string): string[] {
  const paths = readdirSync(folder, { recursive: true, encoding: 'utf8' });
  return paths.filter((path) => statSync(join(folder, path)).isFile()).sort();
}

/** The keys of these maps are data, such as the names of the constants that a run used. */
const MAPS = /\.(constants|labels|repeats|eventsByType)$/;

/** `a.b[].c`, and `a.b[].c: number` for a scalar. */
export function keysOf(value: unknown, path: string): string[] {
  if (value === null) return [path];
  if (typeof value !== 'object') return [path, `${path}: ${typeof value}`];
  if (Array.isArray(value))
    return [path, `${path}: list`, ...value.flatMap((item) => keysOf(item, `${path}[]`))];
  const inner = Object.entries(value).flatMap(([key, item]) =>
    keysOf(item, MAPS.test(path) ? `${path}[]` : `${path}.${key}`),
  );
  return [path, `${path}: map`, ...inner];
}

/** The fields of a JSON Schema and their choices, however it nests its alternatives. */
function fieldsOf(schema: unknown, path: string): string[] {
  if (schema === null || typeof schema !== 'object') return [];
  return Object.entries(schema).flatMap(([key, inner]) => {
    if (key === 'enum') return inner.map((choice: unknown) => `${path}=${choice}`);
    if (key !== 'properties') return fieldsOf(inner, path);
    return Object.keys(inner).flatMap((name) => [
      `${path}/${name}`,
      ...fieldsOf(inner[name], `${path}/${name}`),
    ]);
  });
}

function printedNames(line: string, out: string): string[] {
  if (line === 'schema') return fieldsOf(JSON.parse(out), '');
  if (line === 'list metrics') return out.match(/(?<=^ {2})\w+/gm) ?? [];
  return /^[{[]/.test(out) ? keysOf(JSON.parse(out), 'stdout') : [];
}

function writtenNames(folder: string, file: string): string[] {
  // A stored run is named by a hash of the version.
  if (file.endsWith('.gz')) return [];
  const text = readFileSync(join(folder, file), 'utf8');
  if (file.endsWith('.json')) return keysOf(JSON.parse(text), file);
  const columns = file.endsWith('.csv') ? text.split(/\r?\n/, 1)[0].split(',') : [];
  return [file, ...columns.map((column) => `${file} ${column}`)];
}

/** `run` must work in `folder`. */
export async function outcomeOf(
  line: string,
  folder: string,
  run: Run,
): Promise<Outcome & { out: string }> {
  const before = new Set(filesIn(folder));
  const { code, out } = await run(line.split(' '));
  const written = filesIn(folder).filter((file) => !before.has(file));
  const names = [
    ...printedNames(line, out),
    ...written.flatMap((file) => writtenNames(folder, file)),
  ];
  return { code, out, names: [...new Set(names)] };
}
