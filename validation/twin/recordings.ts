/** Stores real results: a batch as lines of JSON, and a kept case as a scenario with its runs. */
import {
  appendFileSync,
  existsSync,
  mkdirSync,
  readdirSync,
  readFileSync,
  writeFileSync,
} from 'node:fs';
import { join } from 'node:path';
import { fileURLToPath } from 'node:url';
import { parse, stringify } from 'yaml';
import type { Recording } from './trial.ts';

const BATCHES = fileURLToPath(new URL('batches', import.meta.url));
const CASES = fileURLToPath(new URL('cases', import.meta.url));
const LARGE_CASES = fileURLToPath(new URL('large/cases', import.meta.url));
export const BATCH_CASES = fileURLToPath(new URL('../batch/cases', import.meta.url));

function filesOf(directory: string): string[] {
  mkdirSync(directory, { recursive: true });
  return readdirSync(directory).sort();
}

function linesOf<T>(file: string): T[] {
  const lines = readFileSync(file, 'utf8').trim().split('\n');
  return lines.map((line) => JSON.parse(line));
}

/** The scenarios of a directory by name, each with the real runs that it has so far. */
export function casesIn(directory: string): [string, Recording][] {
  const files = filesOf(directory).filter((file) => file.endsWith('.yaml'));
  return files.map((file) => {
    const name = file.slice(0, -'.yaml'.length);
    const scenario = parse(readFileSync(join(directory, file), 'utf8'));
    const runs = join(directory, `${name}.jsonl`);
    return [name, { scenario, real: existsSync(runs) ? linesOf(runs) : [] }];
  });
}

/** All recordings, by the seed of a batch's scenario, or by `cases/`, `batch/` or `large/NAME`. */
export function recordings(): Map<string, Recording> {
  const drawn = filesOf(BATCHES).flatMap((file) => linesOf<Recording>(join(BATCHES, file)));
  const all = new Map(drawn.map((recording) => [String(recording.scenario.seed), recording]));
  for (const [name, recording] of casesIn(CASES)) all.set(`cases/${name}`, recording);
  for (const [prefix, directory] of Object.entries({ batch: BATCH_CASES, large: LARGE_CASES })) {
    for (const [name, recording] of casesIn(directory))
      if (recording.real.length > 0) all.set(`${prefix}/${name}`, recording);
  }
  return all;
}

export function addToBatch(batch: string, recording: Recording): void {
  appendFileSync(join(BATCHES, `${batch}.jsonl`), `${JSON.stringify(recording)}\n`);
}

export function keepCase(name: string, { scenario, real }: Recording): void {
  const text = stringify({ ...scenario, metadata: { name } }, { aliasDuplicateObjects: false });
  writeFileSync(join(CASES, `${name}.yaml`), text);
  const lines = real.map((run) => `${JSON.stringify(run)}\n`);
  writeFileSync(join(CASES, `${name}.jsonl`), lines.join(''));
}
