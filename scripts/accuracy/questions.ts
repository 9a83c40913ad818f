/** Scores each question of limitations.ts by its pairs in the ledger. */
import { groupsBy } from '../../engine/core/index.ts';
import { markdownTable } from '../../src/report/render/markdown.ts';
import { isBlind, isWithin, type Pair, ratioOf } from '../../validation/ledger/pairs.ts';
import { LIMITATIONS, type Limitation, WITHOUT_BLIND_ERROR } from './limitations.ts';

export type Question = keyof typeof LIMITATIONS;

/** Each matches `source, figure, situation, case` of the pairs that answer a question. */
const EVIDENCE: Readonly<Record<Question, RegExp>> = {
  disk: /^twin\/third-disk,/,
  link: /, write_p99, long link,/,
  transfer: /^twin\/windows-link, time/,
  clock: /^twin\/clock,/,
  scheduler: /, pods_bound, scheduler CPU,/,
  failover: /^twin\/frozen-replicated, outcome/,
  memory: /, apiserver_memory, no import,/,
  cpu: /, apiserver_cores, no import,/,
  growth: /^own-cluster\/forecasts,/,
  rate: /^operators\/cluster, .*at the limit$/,
  nodes: /^twin\/thousands-large, (?!outcome)/,
  restart: /^twin\/thousands-large, until the API server is ready/,
  overload: /^overload\/predicted, outcome/,
  benchmark: /^benchmarks\//,
  operator: /^batch\/cases, time/,
  maintenance: /^twin\/maintenance,/,
  gate: /^gate\/stopped-commits,/,
};
/** A case of these counts only if all its figures are within tolerance. */
const BY_CASE: readonly Question[] = ['disk'];

export function pairsOf(ledger: readonly Pair[], question: Question): Pair[] {
  return ledger.filter((pair) =>
    EVIDENCE[question].test([pair.source, pair.figure, pair.situation, pair.case].join(', ')),
  );
}

/** How many of a question's predictions are within tolerance. */
export function countOf(
  question: Question,
  pairs: readonly Pair[],
): { within: number; all: number } {
  const units = BY_CASE.includes(question)
    ? groupsBy(pairs, (pair) => pair.case)
    : pairs.map((pair) => [pair]);
  return { within: units.filter((own) => own.every(isWithin)).length, all: units.length };
}

function scoreOf(question: Question, pairs: readonly Pair[]): string {
  if (pairs.length === 0) return 'not repeated';
  const { within, all } = countOf(question, pairs);
  const count = `${within} of ${all}`;
  if (pairs[0].figure === 'outcome') return `${count} outcomes`;
  const ratios = pairs.map(ratioOf).filter((ratio) => ratio > 0 && Number.isFinite(ratio));
  const [low, high] = [Math.min(...ratios), Math.max(...ratios)].map((ratio) =>
    Number(ratio.toPrecision(2)),
  );
  return `${count} (${low} to ${high})`;
}

/** The scores of docs/accuracy.md. */
export function questionTable(ledger: readonly Pair[]): string[] {
  const rows = (Object.keys(LIMITATIONS) as Question[]).map((key) => {
    const { topic, section, measured }: Limitation = LIMITATIONS[key];
    const own = pairsOf(ledger, key);
    const scores = [own.filter(isBlind), own.filter((pair) => !isBlind(pair))].map((some) =>
      scoreOf(key, some),
    );
    return [`[${topic}](#${section})`, ...scores, measured];
  });
  return markdownTable(['topic', 'blind', 'current', 'measured'], rows);
}

export function unscoredTable(): string[] {
  const rows = WITHOUT_BLIND_ERROR.map(({ topic, section, known, measured }) => [
    `[${topic}](#${section})`,
    known,
    measured,
  ]);
  return markdownTable(['topic', 'what is known', 'measured'], rows);
}
