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
  /** Each printed remaining time of a step, and the time that really remained, in seconds. */
  readonly waits: readonly (readonly [estimated: number, real: number])[];
}

function isLaterInStep(text: string, earlier: string): boolean {
  const [own, other] = [text, earlier].map((one) =>
    /^(.*): (\d+) %, (?:\d+(\/\d+)|(\d+)) runs?/.exec(one),
  );
  if (own === null || other === null) return false;
  return [1, 3, 4].every((i) => own[i] === other[i]) && Number(own[2]) >= Number(other[2]);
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
  const waits = lines.flatMap(({ text, atMs }, i): [number, number][] => {
    const [, left] = /, ([^,]+) to go in this step$/.exec(text) ?? [];
    if (left === undefined) return [];
    const next = lines.findIndex((one, at) => at > i && !isLaterInStep(one.text, text));
    // Lines are seconds apart, and the step ends between two of them.
    const [last, after] =
      next < 0 ? [lines.at(-1)!.atMs, endMs] : [lines[next - 1].atMs, lines[next].atMs];
    const estimatedNs = parseGoDuration(left.replace('min', 'm').replaceAll(' ', ''));
    return [[estimatedNs / NS_PER_S, ((last + after) / 2 - atMs) / 1000]];
  });
  return { ...usageIn(directory), waits };
}

/** `wavetank run` on this scenario, with all its result files. */
export function measureRun(directory: string, scenario: string): Usage {
  writeFileSync(join(directory, 'scenario.yaml'), scenario);
  const argv = [process.execPath, WAVETANK, 'run', 'scenario.yaml', '--out', 'out'];
  return measureCommand(directory, argv);
}
