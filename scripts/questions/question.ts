/** A question for wavetank, what refutes its answer, and the file that holds it. */
import { parse, stringify } from 'yaml';
import type { Plain } from '../fuzz-draw.ts';

export interface FieldRange {
  readonly path: string;
  readonly low: string;
  readonly high: string;
}

export interface Question {
  /** Asked of `run`, with and without reruns. */
  readonly scenario: Plain;
  /** Asked of `capacity` and `sweep`. */
  readonly vary?: FieldRange;
  /** Asked of `size` at both ends. The high end needs more. */
  readonly need?: FieldRange;
  /** In a stored question: the law that was violated. Its test checks only this one. */
  readonly law?: Law;
}

/** `answers` is violated by a crash. docs/dev/questions.md states the others. */
export const LAWS = [
  'limit',
  'cause',
  'advice',
  'lasts',
  'ends',
  'need',
  'seeds',
  'answers',
] as const;
export type Law = (typeof LAWS)[number];

export interface Violation {
  readonly law: Law;
  readonly message: string;
  /** The answer called something safe that a run refutes. */
  readonly isFalsePass?: boolean;
}

const HEADER = '# question: ';

/** A scenario that `wavetank run` takes, with the rest of the question in a comment. */
export function questionText({ scenario, ...rest }: Question): string {
  return `${HEADER}${JSON.stringify(rest)}\n${stringify(scenario)}`;
}

export function parseQuestion(text: string): Question {
  const line = text.split('\n').find((one) => one.startsWith(HEADER));
  return { ...JSON.parse(line?.slice(HEADER.length) ?? '{}'), scenario: parse(text) };
}
