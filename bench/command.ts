/** CPU time and peak memory of whole commands, measured with GNU time. */
import { spawnSync } from 'node:child_process';
import { existsSync, mkdtempSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { fileURLToPath } from 'node:url';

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

export function inTemporaryDirectory<T>(work: (directory: string) => T): T {
  const directory = mkdtempSync(join(tmpdir(), 'wavetank-bench-'));
  try {
    return work(directory);
  } finally {
    rmSync(directory, { recursive: true, force: true });
  }
}

export function measureCommand(directory: string, argv: readonly string[], exitCodes = [0]): Usage {
  const report = join(directory, 'time.txt');
  const done = spawnSync(GNU_TIME, ['-f', '%U %S %M', '-o', report, ...argv], {
    cwd: directory,
    env: { ...process.env, RUST_LOG: 'error' },
    stdio: ['ignore', 'ignore', 'pipe'],
    encoding: 'utf8',
  });
  if (!exitCodes.includes(done.status ?? -1)) throw new Error(`${argv[0]} failed: ${done.stderr}`);
  // After a non-zero exit code, GNU time writes a line above the figures.
  const figures = readFileSync(report, 'utf8').trim().split('\n').at(-1) ?? '';
  const [user, system, kibibytes] = figures.split(' ').map(Number);
  return { cpuSeconds: user + system, rssMegabytes: (kibibytes * 1024) / 1e6 };
}

/** The CPU time of a question in one thread. It may pass, be inconclusive or fail. */
export function commandSeconds(directory: string, argv: readonly string[]): number {
  const command = [process.execPath, WAVETANK, ...argv, '--jobs', '1'];
  return measureCommand(directory, command, [0, 98, 99]).cpuSeconds;
}

/** `wavetank run` on this scenario, with all its result files. */
export function measureRun(directory: string, scenario: string): Usage {
  writeFileSync(join(directory, 'scenario.yaml'), scenario);
  const argv = [process.execPath, WAVETANK, 'run', 'scenario.yaml', '--out', 'out'];
  return measureCommand(directory, argv);
}
