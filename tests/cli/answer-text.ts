/** The text of a `call` for a snapshot. It is not wrapped, so long paths change nothing. */
import { type Answer, type Block, paragraphs } from '../../src/report/answer.ts';
import { leadBlocks } from '../../src/report/render/views.ts';
import { type Printed, replyOf } from './support.ts';

export function linesOf(part: Block): readonly string[] {
  switch (part.kind) {
    case 'paragraphs':
      return part.texts.map((text) => (part.label === '' ? text : `${part.label}: ${text}`));
    case 'table':
      return part.rows.map((row) =>
        row
          .map(({ text }) => text)
          .join(' | ')
          .trimEnd(),
      );
    case 'lines':
      return part.lines.map((line) => line.map(({ text }) => text).join(''));
    case 'verbatim':
      return part.lines;
  }
}

function textOf(printed: Printed, partsOf: (answer: Answer) => readonly Block[]): string {
  const { answers } = replyOf(printed);
  if (answers === undefined) throw new Error(`the command gave no answer:\n${printed.err}`);
  const leadOf = ({ cases, verdict }: Answer) => (cases ? linesOf(cases) : [verdict.text]);
  return answers.flatMap((one) => [...leadOf(one), ...partsOf(one).flatMap(linesOf)]).join('\n');
}

export const verdictText = (printed: Printed): string => textOf(printed, () => []);

/** The verdict, the facts below the table, and the remedy. */
export const openingText = (printed: Printed): string =>
  textOf(printed, ({ belowTable = [], next = [] }) => [
    paragraphs('', belowTable),
    paragraphs('', next),
  ]);

/** What stands under `Assumed`. */
export function notesText(printed: Printed): string[] {
  return replyOf(printed).answers?.flatMap(({ assumed = [] }) => assumed.filter(Boolean)) ?? [];
}

/** The screen without its last line. */
export const answerText = (printed: Printed): string =>
  textOf(printed, (answer) => leadBlocks({ ...answer, cluster: '' }));

/** The last line of the screen. That of a gate names the flag that allows the change. */
export const closingText = (printed: Printed): string | undefined =>
  replyOf(printed).answers?.[0].cluster;

/** The rows of the tables on the screen. */
export function tableText(printed: Printed): string[] {
  return replyOf(printed).answers?.flatMap(({ table }) => (table ? linesOf(table) : [])) ?? [];
}
