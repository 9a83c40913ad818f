/** Renders an answer for a terminal, with LF line endings and no trailing spaces. */

import { printable } from '../../host/printable.ts';
import {
  type Answer,
  type Block,
  type Span,
  span,
  type Table,
  type TableColumn,
  type Tone,
} from '../answer.ts';
import type { Colors } from '../colors.ts';
import { fullView, leadBlocks, textSections } from './views.ts';

// Renders text columns without borders. cli-table3 is not used because its colours need Node's `os`
// and `util`, and no borders or wrapping are needed here.

export type Paint = (text: string) => string;

/** A table cell. Its colour is kept separate so that it does not count towards the width. */
export type TextCell = string | { readonly text: string; readonly paint: Paint };

const GAP = '  ';

/** Renders a table as lines without trailing spaces. `head` colours the header. */
export function textTable(
  columns: readonly TableColumn[],
  rows: readonly (readonly TextCell[])[],
  head: Paint,
  indent = '  ',
): string[] {
  const widths = columns.map((column, i) => {
    let width = lengthOf(column.head);
    for (const row of rows) width = Math.max(width, lengthOf(plain(row[i] ?? '')));
    return width;
  });
  const line = (cells: readonly TextCell[]): string =>
    indent +
    columns
      .map((column, i) => {
        const cell = cells[i] ?? '';
        const last = i === columns.length - 1;
        return padded(cell, widths[i], column.align, last);
      })
      .join(GAP)
      .trimEnd();
  const hasHead = columns.some((column) => column.head !== '');
  const heads = columns.map((column) => ({ text: column.head, paint: head }));
  return [...(hasHead ? [line(heads)] : []), ...rows.map(line)];
}

function plain(cell: TextCell): string {
  return typeof cell === 'string' ? cell : cell.text;
}

/** Counts code points, assuming that each is one terminal column wide. */
function lengthOf(text: string): number {
  let length = 0;
  for (const _ of text) length++;
  return length;
}

function padded(cell: TextCell, width: number, align: TableColumn['align'], last: boolean): string {
  const text = plain(cell);
  const space = ' '.repeat(Math.max(0, width - lengthOf(text)));
  const painted = typeof cell === 'string' || text === '' ? text : cell.paint(text);
  if (align === 'right') return space + painted;
  return last ? painted : painted + space;
}

// Fits text and tables into 100 columns. Text that is too long wraps; it is never cut.

const SCREEN_COLUMNS = 100;
/** A column is not narrowed below this width. */
const CELL_WIDTH_MIN = 8;
const WORD_BREAK =
  /(?<![ (]-s)\s+(?<!`kubectl[^`]{0,80})(?!(?:%|[µmn]?s|min|[KMG]iB)(?:[\s.,;:)]|$))/;

/** A verdict of two lines breaks between its clauses or sentences, if both fit. */
function verdictLines(text: string): string[] {
  if (text === '') return [];
  const filled = wrapped(text, SCREEN_COLUMNS);
  const choices = [/(?<=;) /, /(?<=\.) /].map((at) =>
    text.split(at).flatMap((part) => wrapped(part, SCREEN_COLUMNS)),
  );
  return choices.find(({ length }) => length === filled.length) ?? filled;
}

/**
 * Wraps text at spaces, but not between a number and its unit, or after the option `-s`. A command
 * at the end, or of kubectl, stays on one line, so that it can be copied.
 */
function wrapped(text: string, width: number): string[] {
  const [prose, ...command] = text.trim().split(/(?:^|(?<=:) )(npx .*)/s);
  const words = [...prose.split(WORD_BREAK), ...command].filter(Boolean);
  const out: string[] = [];
  for (const word of words.map(printable)) {
    const last = out.length - 1;
    if (last >= 0 && out[last].length + 1 + word.length <= width) out[last] += ` ${word}`;
    else out.push(word);
  }
  return out;
}

/** Wraps a cell. A name that is too long breaks after its punctuation, or else at a word in it. */
function cellLines(text: string, width: number): string[] {
  if (text.length <= width) return [printable(text)];
  return wrapped(text, width).flatMap((line) => {
    const out = [''];
    const pieces = line
      .split(/(?<=[,{|/_]|\.(?!\d))/)
      .flatMap((one) =>
        one.length > width ? one.split(/(?<=[a-z]{2})(?=[A-Z])|(?<=\w[-=])/) : one,
      );
    for (const piece of pieces.flatMap(
      (one) => one.match(new RegExp(`.{1,${width}}`, 'gu')) ?? [],
    )) {
      if (out[out.length - 1].length + piece.length <= width) out[out.length - 1] += piece;
      else out.push(piece);
    }
    return out;
  });
}

/** The least width at which a heading takes two lines. */
function twoLineWidth(head: string): number {
  const breaks = [...head.matchAll(/ /g)].map(({ index }) =>
    Math.max(index, head.length - index - 1),
  );
  return Math.min(head.length, ...breaks);
}

/** Narrows the columns until they fit: to two lines, a word, their cells, and then the widest. */
function widthsOf(heads: readonly string[], rows: readonly (readonly Span[])[]): number[] {
  const cells = heads.map((_, i) => Math.max(0, ...rows.map((row) => row[i].text.length)));
  const widths = heads.map((head, i) => Math.max(head.length, cells[i]));
  const excess = (): number => widths.reduce((sum, width) => sum + width + 2, 0) - SCREEN_COLUMNS;
  const halves = heads.map((head, i) => Math.max(cells[i], twoLineWidth(head)));
  const words = heads.map((head, i) =>
    Math.max(cells[i], ...head.split(/[ .]/).map(({ length }) => length)),
  );
  for (const floors of [halves, words, cells, cells.map(() => 0)]) {
    while (excess() > 0) {
      const open = widths.map((width, i) =>
        width > Math.max(floors[i], CELL_WIDTH_MIN) ? width : 0,
      );
      if (Math.max(...open) === 0) break;
      widths[open.indexOf(Math.max(...open))]--;
    }
  }
  return widths;
}

/** Continues the cells that are too wide, and their headings, on further rows. */
export function narrowed(block: Table): Table {
  const heads = block.columns.map(({ head }) => head);
  const widths = widthsOf(heads, block.rows);
  const folded = (row: readonly Span[]): Span[][] => {
    const cells = row.map(({ text }, i) => cellLines(text, widths[i]));
    const height = Math.max(...cells.map(({ length }) => length));
    return Array.from({ length: height }, (_, line) =>
      cells.map((cell, i) => span(cell[line] ?? '', row[i].tone)),
    );
  };
  const [first, ...more] = folded(heads.map((head) => span(head, 'dim')));
  return {
    kind: 'table',
    columns: block.columns.map(({ align }, i) => ({ head: first[i].text, align })),
    rows: [...more, ...block.rows.flatMap(folded)],
  };
}

const PAINTS = { strong: 'bold', good: 'green', bad: 'red', warn: 'yellow', dim: 'dim' } as const;

function paintOf(tone: Tone, colors: Colors): Paint {
  return tone === 'plain' ? (text) => text : colors[PAINTS[tone]];
}

/** The lead wraps to the screen's width. The details keep each row and sentence on one line. */
function blockLines(block: Block, isLead: boolean, colors: Colors, above?: Block): string[] {
  const painted = ({ text, tone }: Span): string => paintOf(tone, colors)(text);
  switch (block.kind) {
    case 'table': {
      const bare = block.columns.map((column) => ({ ...column, head: '' }));
      const shown = block.isHeadless ? { ...block, columns: bare } : block;
      const { columns, rows } = isLead ? narrowed(shown) : shown;
      const cells = rows.map((row) =>
        row.map(({ text, tone }) => ({ text, paint: paintOf(tone, colors) })),
      );
      return textTable(columns, cells, colors.dim);
    }
    case 'paragraphs': {
      const { label, texts, tone } = block;
      const head = label === '' ? '  ' : `  ${label}: `;
      const isRepeated = above?.kind === 'paragraphs' && above.label === label;
      return texts
        .flatMap((text) => wrapped(text, isLead ? SCREEN_COLUMNS - head.length : Infinity))
        .map(
          (text, i) =>
            (i === 0 && !isRepeated ? head : ' '.repeat(head.length)) + painted({ text, tone }),
        );
    }
    case 'lines':
      return block.lines.map((row) => `  ${row.map(painted).join('')}`);
    case 'verbatim':
      return block.lines.map((line) => `  ${line}`);
  }
}

/** The verdict and what follows it. Empty lines set a table apart from the text. */
function leadLines(
  { verdict, cases }: Pick<Answer, 'verdict' | 'cases'>,
  blocks: readonly Block[],
  colors: Colors,
): string[] {
  const out = cases
    ? blockLines(cases, true, colors).map((line) => line.slice(2))
    : verdictLines(verdict.text).map((line) => colors.bold(paintOf(verdict.tone, colors)(line)));
  let isInTable = false;
  for (const [i, block] of blocks.entries()) {
    const isClosing = block.kind === 'paragraphs' && block.isClosing === true;
    if (block.kind === 'table' || (isInTable && isClosing)) out.push('');
    isInTable = block.kind === 'table' || (isInTable && !isClosing);
    out.push(...blockLines(block, true, colors, blocks[i - 1]));
  }
  return out;
}

export function screenText(answer: Answer, colors: Colors): string {
  const blocks = leadBlocks(answer, answer.details && 'More: --details');
  return `${leadLines(answer, blocks, colors).join('\n')}\n`;
}

/** The whole answer, as --details prints it. */
export function detailsText(answer: Answer, colors: Colors): string {
  const view = fullView(answer);
  const { lead, title, facts = [] } = view;
  const groups = [
    leadLines(view, lead, colors),
    title === '' ? [] : [colors.bold(title), ...facts.map((fact) => colors.dim(fact))],
    ...textSections(view).map(({ title, blocks }) => [
      colors.bold(title),
      ...blocks.flatMap((block, i) => blockLines(block, false, colors, blocks[i - 1])),
    ]),
  ];
  return groups
    .filter(({ length }) => length > 0)
    .map((group) => `${group.join('\n')}\n`)
    .join('\n');
}
