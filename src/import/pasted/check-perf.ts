/** Reads the output of `etcdctl check perf`. Source: etcdctl/ctlv3/command/check.go. */

import type { Line, LineAccount, LineReader, LineUse } from '../text/account.ts';
import { formatCount } from '../text/units.ts';

export interface CheckPerf {
  readonly line: number;
  readonly writesPerSecond: number | undefined;
  readonly slowestSeconds: number | undefined;
  readonly errors: number | undefined;
  readonly hasFailed: boolean;
}

/** The lines of a run, in the order in which etcdctl prints them. */
const PARTS = [
  ['errors', /\bFAIL:? +(?:too many errors|ERROR\(.*\) -> (\d+))/],
  ['throughput', /\bThroughput +(?:is|too low:) +(\d[\d,]*) writes\/s/],
  ['slowest', /\bSlowest request took(?: too long:)? +(\d+(?:[.,]\d+)?) ?s\b/],
  ['deviation', /\bStddev (?:is|too high:) +(\d+(?:[.,]\d+)?) ?s\b/],
  ['verdict', /^\W*(?:PASS|FAIL)\W*$/],
] as const;
const FAILURE = /\bFAIL\b|too (?:low|long|high):/;
const PROGRESS = /^\s*\d+ \/ \d+ .*\d%/;

type Part = (typeof PARTS)[number][0];

interface Run {
  readonly start: Line;
  /** The index in `PARTS` of the last line. */
  stage: number;
  readonly figures: Partial<Record<Part, number>>;
  readonly failures: Line[];
}

export function looksLikeCheckPerf(text: string): boolean {
  return PARTS.slice(0, 3).some(([, pattern]) => pattern.test(text));
}

export class CheckPerfReader implements LineReader<CheckPerf> {
  readonly #account: LineAccount;
  readonly #runs: Run[] = [];

  constructor(account: LineAccount) {
    this.#account = account;
  }

  read(line: Line): LineUse | undefined {
    let use: LineUse | undefined;
    for (const [stage, [part, pattern]] of PARTS.entries()) {
      const match = pattern.exec(line.text);
      if (match === null || (part === 'verdict' && this.#runs.length === 0)) continue;
      const { figures, failures } = this.#runAt(stage, line);
      const digits = match[1]?.replaceAll(',', part === 'throughput' ? '' : '.');
      if (digits !== undefined) figures[part] = (figures[part] ?? 0) + Number(digits);
      if (FAILURE.test(line.text)) failures.push(line);
      use = 'read';
    }
    return use ?? (PROGRESS.test(line.text) ? 'progress' : undefined);
  }

  /** Only the lines with errors repeat within a run. */
  #runAt(stage: number, line: Line): Run {
    const last = this.#runs.at(-1);
    const continues = last !== undefined && (stage > last.stage || last.stage === 0);
    const run = continues ? last : { start: line, stage, figures: {}, failures: [] };
    if (!continues) this.#runs.push(run);
    run.stage = stage;
    return run;
  }

  finish(): CheckPerf[] {
    return this.#runs.map(({ start, figures: { errors, throughput, slowest }, failures }) => {
      const count = errors === undefined ? '' : ` with ${formatCount(errors)} errors`;
      for (const line of failures) {
        this.#account.trouble(line, 'failed-check', `etcdctl check perf failed${count}`);
      }
      if (throughput === undefined) {
        this.#account.caution(start, 'a run of etcdctl check perf has no throughput');
      }
      return {
        line: start.first,
        writesPerSecond: throughput,
        slowestSeconds: slowest,
        errors,
        hasFailed: failures.length > 0,
      };
    });
  }
}
