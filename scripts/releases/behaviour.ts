/** Runs programs and scenarios, and compares their results across model revisions. */
import { writeFileSync } from 'node:fs';
import { join } from 'node:path';
import type { Summary } from '../../src/analyze/index.ts';
import type { Run } from './outcome.ts';

export interface ScenarioFacts {
  readonly code: number;
  /** By threshold. */
  readonly verdicts: Readonly<Record<string, string>>;
  /** The work that the scenario asks for, by metric and load. */
  readonly counts: Readonly<Record<string, number>>;
  readonly metrics: readonly string[];
}

/** Sources have a normal form, so that equal ones of several releases run once. */
export interface Behaviour {
  readonly programs: Record<string, { readonly source: string; readonly lines: string[] }>;
  readonly scenarios: Record<string, { readonly source: string; readonly facts: ScenarioFacts }>;
}

const WORK = /^wavetank_(load_request|client_request|kubectl|pod_startup|step)_duration_seconds$/;
/** A count below this is not random, so it must stay the same. */
const EXACT_BELOW = 20;
const TOLERANCE = 0.25;
/** A number that is not a part of a name. */
const COUNT = /(?<![\w-])(\d+)/;

export function isClose(then: number, now: number): boolean {
  return Math.abs(now - then) <= (then < EXACT_BELOW ? 0 : then * TOLERANCE);
}

export function isSameLine(then: string, now: string): boolean {
  const [a, b] = [then, now].map((line) => line.split(COUNT));
  const isSame = (part: string, i: number): boolean =>
    i % 2 === 0 ? part === b[i] : isClose(Number(part), Number(b[i]));
  return a.length === b.length && a.every(isSame);
}

/** What a CommonJS program prints, with `library` as the package. */
export function linesOf(source: string, library: object): string[] {
  const lines: string[] = [];
  new Function('require', 'console', source)(() => library, {
    log: (line: string) => lines.push(line),
  });
  return lines;
}

/** `run` must work in `folder`. Null if the scenario gives no result. */
export async function factsOf(
  source: string,
  folder: string,
  run: Run,
): Promise<ScenarioFacts | null> {
  writeFileSync(join(folder, 'scenario.yaml'), source);
  const { code, out } = await run('run scenario.yaml --replications 1 --jobs 1 -o json'.split(' '));
  if (!out.startsWith('{')) return null;
  const [{ thresholds, metrics }]: Summary['points'] = JSON.parse(out).points;
  const counts: Record<string, number> = {};
  for (const { name, labels, estimates } of metrics.filter((one) => WORK.test(one.name))) {
    const key = `${name} ${labels.load ?? labels.workload ?? ''}`;
    counts[key] = (counts[key] ?? 0) + (estimates.count?.mean ?? 0);
  }
  return {
    code,
    verdicts: Object.fromEntries(
      thresholds.map(({ metric, expect, window, verdict }) => [
        `${metric} ${expect} ${window}`,
        verdict,
      ]),
    ),
    counts,
    metrics: [...new Set(metrics.map(({ name }) => name))],
  };
}
