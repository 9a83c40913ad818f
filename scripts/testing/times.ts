/** Keeps the CPU time that each test file last took on this machine. */
import { existsSync, readFileSync, writeFileSync } from 'node:fs';

/** CPU seconds by path. */
export type Times = ReadonlyMap<string, number>;

export function readTimes(file: string): Times {
  const lines = (existsSync(file) ? readFileSync(file, 'utf8') : '').matchAll(/^([\d.]+) (.+)$/gm);
  return new Map([...lines].map(([, seconds, path]) => [path, Number(seconds)]));
}

/** Adds the measured times to the file, and sorts it with the longest first. */
export function storeTimes(file: string, measured: Times): void {
  const times = new Map([...readTimes(file), ...measured]);
  const sorted = [...times].sort(([, a], [, b]) => b - a);
  writeFileSync(file, sorted.map(([path, seconds]) => `${seconds.toFixed(1)} ${path}\n`).join(''));
}

/** With the longest files first, no core is left idle at the end. A new file counts as long. */
export function longestFirst(paths: readonly string[], times: Times): string[] {
  const secondsOf = (path: string): number => times.get(path) ?? Number.MAX_VALUE;
  return paths.toSorted((a, b) => secondsOf(b) - secondsOf(a));
}
