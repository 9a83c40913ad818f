/** The one-screen answer of a command: labelled paragraphs and small tables, verdict first. */
import { VERDICT_ORDER, type Verdict } from '../analyze/index.ts';
import type { Colors } from './colors.ts';
import { type Block, type Span, span, type Tone } from './report.ts';
import { blockLines, paintOf } from './text.ts';

const SCREEN_COLUMNS = 100;
const SCREEN_LINES = 24;
const LABEL_WIDTH = 12;
/** A column is not clipped below this width. */
const CELL_WIDTH_MIN = 12;
const ITEMS_MAX = 12;

export interface Paragraphs {
  readonly kind: 'paragraphs';
  readonly label: string;
  /** Each text starts on a new line. */
  readonly texts: readonly string[];
  readonly tone: Tone;
}

export interface Brief {
  readonly title: string;
  readonly parts: readonly (Paragraphs | Block)[];
}

/** Builds the brief with at most `items` entries in each list. */
export type BriefOf = (items: number) => Brief;

export function paragraphs(label: string, texts: readonly string[], tone?: Tone): Paragraphs {
  return { kind: 'paragraphs', label, texts, tone: tone ?? 'plain' };
}

export function counted(count: number, noun: string): string {
  return `${count} ${noun}${count === 1 ? '' : 's'}`;
}

/** The first `items` texts, and a count of the rest. */
export function firstOf(texts: readonly string[], items: number): string[] {
  if (texts.length <= items) return [...texts];
  return [...texts.slice(0, items - 1), `${texts[items - 1]} (+${texts.length - items} more)`];
}

/** The overall verdict of several checks, with the exit code that it causes. */
export function verdictParagraph(verdicts: readonly Verdict[], noun: string): Paragraphs {
  const count = (verdict: Verdict): number => verdicts.filter((one) => one === verdict).length;
  if (verdicts.length === 0) return paragraphs('Verdict', [`None: there are no ${noun}s.`]);
  const passed = `${count('pass')} of ${counted(verdicts.length, noun)} passed`;
  if (count('pass') === verdicts.length) {
    return paragraphs('Verdict', [`Pass: ${passed}.`], 'good');
  }
  const words = { fail: 'failed', 'no-data': 'without data' } as Record<string, string>;
  const others = VERDICT_ORDER.filter((verdict) => verdict !== 'pass' && count(verdict) > 0).map(
    (verdict) => `${count(verdict)} ${words[verdict] ?? verdict}`,
  );
  const counts = `${[passed, ...others].join(', ')}.`;
  return count('fail') > 0
    ? paragraphs('Verdict', [`Fail (exit 99): ${counts}`], 'bad')
    : paragraphs('Verdict', [`Inconclusive (exit 98): ${counts}`], 'warn');
}

/** Shortens the lists until the answer fits the screen. */
export function briefText(briefOf: BriefOf, colors: Colors): string {
  let out: string[] = [];
  for (let items = ITEMS_MAX; items >= 1; items--) {
    const { title, parts } = briefOf(items);
    out = [
      ...wrapped(title, SCREEN_COLUMNS).map((line) => colors.bold(line)),
      ...parts.flatMap((part) =>
        part.kind === 'paragraphs' ? paragraphLines(part, colors) : blockLines(fit(part), colors),
      ),
    ];
    if (out.length <= SCREEN_LINES) break;
  }
  return `${out.join('\n')}\n`;
}

function paragraphLines({ label, texts, tone }: Paragraphs, colors: Colors): string[] {
  const paint = paintOf(tone, colors);
  // A command stays on one line, so that it can be copied.
  const linesOf = (text: string): string[] =>
    text.startsWith('npx ') ? [text] : wrapped(text, SCREEN_COLUMNS - LABEL_WIDTH);
  return texts.flatMap(linesOf).map((line, i) => {
    return (i === 0 ? `${label}:` : '').padEnd(LABEL_WIDTH) + paint(line);
  });
}

/** Wraps text at spaces, but not between a number and its unit. */
function wrapped(text: string, width: number): string[] {
  const out: string[] = [];
  for (const word of text.trim().split(/\s+(?!(?:%|[µmn]?s|min|[KMG]iB)(?:[\s.,;:)]|$))/)) {
    const last = out.length - 1;
    if (last >= 0 && out[last].length + 1 + word.length <= width) out[last] += ` ${word}`;
    else out.push(word);
  }
  return out;
}

/** Truncates text in the middle, because metric and field names often differ only at the end. */
function clipped(text: string, width: number): string {
  const letters = [...text];
  if (letters.length <= width) return text;
  const head = Math.floor((width - 1) / 2);
  return [...letters.slice(0, head), '…', ...letters.slice(head + 1 - width)].join('');
}

/** Clips the widest columns of a table until it fits the screen. */
function fit(block: Block): Block {
  if (block.kind !== 'table') return block;
  const widths = block.columns.map(({ head }, i) =>
    Math.max(head.length, ...block.rows.map((row) => row[i].text.length)),
  );
  let excess = widths.reduce((sum, width) => sum + width + 2, 0) - SCREEN_COLUMNS;
  for (; excess > 0 && Math.max(...widths) > CELL_WIDTH_MIN; excess--) {
    widths[widths.indexOf(Math.max(...widths))]--;
  }
  const cell = ({ text, tone }: Span, i: number): Span => span(clipped(text, widths[i]), tone);
  return {
    kind: 'table',
    columns: block.columns.map(({ head, align }, i) => ({ head: clipped(head, widths[i]), align })),
    rows: block.rows.map((row) => row.map(cell)),
  };
}
