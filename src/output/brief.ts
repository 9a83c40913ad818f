/** The one-screen answer of a command: labelled paragraphs and small tables, verdict first. */
import { VERDICT_ORDER, type Verdict } from '../analyze/index.ts';
import { briefLines } from './brief-text.ts';
import type { Colors } from './colors.ts';
import { type Block, lines, span, type Tone } from './report.ts';

const SCREEN_LINES = 24;
/** The length of a brief that leads with its answer. */
const ANSWER_LINES = 17;
const ITEMS_MAX = 12;

export interface Paragraphs {
  readonly kind: 'paragraphs';
  /** '' for a closing line. */
  readonly label: string;
  /** Each text starts on a new line. */
  readonly texts: readonly string[];
  readonly tone: Tone;
}

export interface Brief {
  readonly title: string;
  /** If set, the title is the answer itself, and the parts are indented below it. */
  readonly tone?: Tone;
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

export function hiddenRows(count: number, noun: string): Block[] {
  return count > 0 ? [lines([span(`and ${counted(count, `more ${noun}`)}`, 'dim')])] : [];
}

/** Shortens the lists until the answer fits the screen. */
export function briefText(briefOf: BriefOf, colors: Colors): string {
  let out: string[] = [];
  for (let items = ITEMS_MAX; items >= 1; items--) {
    const brief = briefOf(items);
    out = briefLines(brief, colors);
    if (out.length <= (brief.tone === undefined ? SCREEN_LINES : ANSWER_LINES)) break;
  }
  return `${out.join('\n')}\n`;
}
