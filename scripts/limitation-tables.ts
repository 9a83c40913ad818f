/** Formats the limitations of src/analyze/notes/limitations.ts for their page and the README. */
import type { Bias } from '../spec/scenario/index.ts';
import { LIMITATIONS, type Limitation } from '../src/analyze/notes/limitations.ts';
import { markdownTable } from '../src/output/index.ts';

const ALL: readonly Limitation[] = Object.values(LIMITATIONS);
const HEADS = ['question', 'blind error', 'direction'];
const directionOf = (bias: Bias): string => (bias === 'unknown' ? 'either' : bias);

/** `accuracy` is the path from the page to docs/accuracy.md. */
function cellsOf({ question, section, blind, bias }: Limitation, accuracy: string): string[] {
  return [`[${question}](${accuracy}#${section})`, blind, directionOf(bias)];
}

export function headlineTable(): string[] {
  const rows = ALL.map((one) => cellsOf(one, 'docs/accuracy.md'));
  return markdownTable(HEADS, rows);
}

export function limitationTable(): string[] {
  const rows = ALL.map((one) => [...cellsOf(one, '../accuracy.md'), one.measured, one.outside]);
  return markdownTable([...HEADS, 'measured', 'what to do'], rows);
}

export function cautionList(): string[] {
  return ALL.flatMap(({ cautions = {} }) => Object.values(cautions)).map((text) => `- ${text}`);
}
