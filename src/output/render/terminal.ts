/** Renders an answer for a terminal, with LF line endings and no trailing spaces. */
import type { Answer, Block, Label, Span, Tone } from '../answer.ts';
import type { Colors } from '../colors.ts';
import { type Paint, textTable } from './text-table.ts';
import {
  fullView,
  screenBlocks,
  textSections,
  withFirstCause,
  withFirstRemedy,
  withFirstRows,
} from './views.ts';
import { narrowed, SCREEN_COLUMNS, verdictLines, wrapped } from './wrap.ts';

/** Empty lines do not count. */
const SCREEN_LINES = 12;
const ITEMS_MAX = 12;
const ROWS_MIN = 2;
/** The paragraphs that a full screen leaves to the details, the least important first. */
const OPTIONAL: readonly Label[] = [
  'Detail',
  'Assumed',
  'Cost',
  'Headroom',
  'Not tried',
  'Caution',
  'Tried',
  'Effect',
  'Note',
];
/** From the fullest screen to the shortest: the entries of each list, and what is left out. */
const FITS: readonly (readonly [number, readonly Label[]])[] = [
  ...Array.from({ length: ITEMS_MAX }, (_, i) => [ITEMS_MAX - i, []] as const),
  ...OPTIONAL.map((_, i) => [1, OPTIONAL.slice(0, i + 1)] as const),
];
/** Shorter labels are padded to these widths. Below the verdict, it is that of 'Cause: '. */
const LEAD_LABEL_WIDTH = 7;
const SECTION_LABEL_WIDTH = 12;
const PAINTS = { strong: 'bold', good: 'green', bad: 'red', warn: 'yellow', dim: 'dim' } as const;

function paintOf(tone: Tone, colors: Colors): Paint {
  return tone === 'plain' ? (text) => text : colors[PAINTS[tone]];
}

/** The lead is fitted to the screen. The details keep each row and sentence on one line. */
function blockLines(block: Block, isLead: boolean, colors: Colors, above?: Block): string[] {
  const painted = ({ text, tone }: Span): string => paintOf(tone, colors)(text);
  switch (block.kind) {
    case 'table': {
      const { columns, rows } = isLead ? narrowed(block) : block;
      const cells = rows.map((row) =>
        row.map(({ text, tone }) => ({ text, paint: paintOf(tone, colors) })),
      );
      return textTable(columns, cells, colors.dim);
    }
    case 'paragraphs': {
      const { label, texts, tone } = block;
      const head =
        label === ''
          ? '  '
          : `  ${`${label}: `.padEnd(isLead ? LEAD_LABEL_WIDTH : SECTION_LABEL_WIDTH)}`;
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
function leadLines({ text, tone }: Span, blocks: readonly Block[], colors: Colors): string[] {
  const out = verdictLines(text).map((line) => colors.bold(paintOf(tone, colors)(line)));
  let isInTable = false;
  for (const [i, block] of blocks.entries()) {
    if (block.kind === 'table' || (isInTable && block.kind !== 'lines')) out.push('');
    if (block.kind !== 'lines') isInTable = block.kind === 'table';
    out.push(...blockLines(block, true, colors, blocks[i - 1]));
  }
  return out;
}

/** Shortens the tables, then also the remedies, and then also the causes. */
function* tighterScreens(answer: Answer, blocks: readonly Block[]): Generator<readonly Block[]> {
  if (answer.details === undefined) return;
  const oneRemedy = withFirstRemedy(blocks);
  for (const kept of [blocks, oneRemedy, withFirstCause(oneRemedy)]) {
    for (let rows = ITEMS_MAX; rows >= ROWS_MIN; rows--)
      yield withFirstRows(kept, rows + (answer.moreLines ?? 0));
  }
}

function hasWarning(blocks: readonly Block[]): boolean {
  return blocks.some((one) => one.kind === 'paragraphs' && ['Caution', 'Note'].includes(one.label));
}

/**
 * The lists are shortened first, then the remarks are left out, and last the further causes. A
 * warning that could change the answer is worth more than the last rows of a table.
 */
function* shorterScreens(answer: Answer): Generator<readonly Block[]> {
  let blocks: readonly Block[] = [];
  for (const [items, omitted] of FITS) {
    if (omitted.at(-1) === 'Caution' && hasWarning(blocks)) yield* tighterScreens(answer, blocks);
    blocks = screenBlocks(answer, items, omitted);
    yield blocks;
  }
  yield* tighterScreens(answer, blocks);
}

/** One screen: the fullest that fits. */
export function screenText(answer: Answer, colors: Colors): string {
  const { screenLines = SCREEN_LINES, moreLines = 0 } = answer;
  const fits = (lines: readonly string[]): boolean =>
    lines.filter(Boolean).length <= screenLines + moreLines;
  let out: string[] = [];
  for (const blocks of shorterScreens(answer)) {
    out = leadLines(answer.verdict, blocks, colors);
    if (fits(out)) break;
  }
  return `${out.join('\n')}\n`;
}

/** The whole answer, as --details prints it. */
export function detailsText(answer: Answer, colors: Colors): string {
  const view = fullView(answer);
  const { verdict, lead, title, facts = [] } = view;
  const groups = [
    leadLines(verdict, lead, colors),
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
