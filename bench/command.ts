/** CPU time and peak memory of whole commands, measured with GNU time. */

import { spawn, spawnSync } from 'node:child_process';
import { once } from 'node:events';
import {
  type DisposableTempDir,
  existsSync,
  mkdtempDisposableSync,
  readFileSync,
  writeFileSync,
} from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { createInterface } from 'node:readline';
import { fileURLToPath } from 'node:url';
import { NS_PER_S } from '../engine/core/index.ts';
import { parseGoDuration } from '../spec/units/index.ts';

export interface Usage {
  /** User and system time of all threads. */
  readonly cpuSeconds: number;
  readonly rssMegabytes: number;
}

const GNU_TIME = '/usr/bin/time';
export const WAVETANK = fileURLToPath(new URL('../bin/wavetank.mjs', import.meta.url));

export function canMeasure(): boolean {
  return process.platform === 'linux' && existsSync(GNU_TIME);
}

export function temporaryDirectory(): DisposableTempDir {
  return mkdtempDisposableSync(join(tmpdir(), 'wavetank-bench-'));
}

export function inTemporaryDirectory<T>(work: (directory: string) => T): T {
  using directory = temporaryDirectory();
  return work(directory.path);
}

const REPORT = 'time.txt';
const TIME_FLAGS = ['-f', '%U %S %M', '-o', REPORT];
/** A pass, an inconclusive answer and a failure. */
const VERDICT_CODES = [0, 98, 99];

function usageIn(directory: string): Usage {
  // After a non-zero exit code, GNU time writes a line above the figures.
  const figures = readFileSync(join(directory, REPORT), 'utf8').trim().split('\n').at(-1) ?? '';
  const [user, system, kibibytes] = figures.split(' ').map(Number);
  return { cpuSeconds: user + system, rssMegabytes: (kibibytes * 1024) / 1e6 };
}

export function measureCommand(directory: string, argv: readonly string[], exitCodes = [0]): Usage {
  const done = spawnSync(GNU_TIME, [...TIME_FLAGS, ...argv], {
    cwd: directory,
    env: { ...process.env, RUST_LOG: 'error' },
    stdio: ['ignore', 'ignore', 'pipe'],
    encoding: 'utf8',
  });
  if (!exitCodes.includes(done.status ?? -1)) throw new Error(`${argv[0]} failed: ${done.stderr}`);
  return usageIn(directory);
}

export interface QuestionUsage extends Usage {
  /** Each printed waiting time, and the time that really remained, in seconds. */
  readonly waits: readonly (readonly [estimated: number, real: number])[];
}

/** Asks a question in one thread, and reads its progress lines. */
export async function measureQuestion(
  directory: string,
  argv: readonly string[],
): Promise<QuestionUsage> {
  const command = [...TIME_FLAGS, process.execPath, WAVETANK, ...argv, '--jobs', '1'];
  const child = spawn(GNU_TIME, command, { cwd: directory, stdio: ['ignore', 'ignore', 'pipe'] });
  const closed = once(child, 'close');
  const lines: { text: string; atMs: number }[] = [];
  for await (const text of createInterface(child.stderr))
    lines.push({ text, atMs: performance.now() });
  const [code] = await closed;
  if (!VERDICT_CODES.includes(code))
    throw new Error(`${argv.join(' ')} failed: ${lines.map(({ text }) => text).join('\n')}`);
  const endMs = performance.now();
  const waits = lines.flatMap(({ text, atMs }): [number, number][] => {
    const [, left] = /, ([^,]+) to go$/.exec(text) ?? [];
    if (left === undefined) return [];
    const estimatedNs = parseGoDuration(left.replace('min', 'm').replaceAll(' ', ''));
    return [[estimatedNs / NS_PER_S, (endMs - atMs) / 1000]];
  });
  return { ...usageIn(directory), waits };
}

/** `wavetank run` on this scenario, with all its result files. */
export function measureRun(directory: string, scenario: string): Usage {
  writeFileSync(join(directory, 'scenario.yaml'), scenario);
  const argv = [process.execPath, WAVETANK, 'run', 'scenario.yaml', '--out', 'out'];
  return measureCommand(directory, argv);
}
