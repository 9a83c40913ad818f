/** Summarizes what changed and its effect, in one sentence and a few numbers. */
import type { HeadFigure } from '../src/output/html/what-if.ts';
import { make } from './dom.ts';
import type { PageChange } from './state.ts';

/** Smallest relative change to report. One seed cannot resolve smaller changes. */
const NOTICED = 0.03;

interface Difference {
  readonly words: string;
  readonly tone: 'better' | 'worse' | 'same';
  /** Size of the change, for ranking; 0 if it is negligible. */
  readonly weight: number;
}

const SAME: Difference = { words: 'as before', tone: 'same', weight: 0 };

function wordsFor({ unit }: HeadFigure): readonly string[] {
  if (unit === 'bytes') return ['much', 'more', 'less'];
  return unit === '1/s' ? ['many', 'more', 'fewer'] : ['long', 'longer', 'shorter'];
}

/** Compares percentages in percentage points, and other values as a ratio. */
export function differenceOf(now: HeadFigure, before: HeadFigure | undefined): Difference | null {
  if (before === undefined || now.value === null || before.value === null) return null;
  const rises = now.value > before.value;
  const tone = rises === (now.better === 'higher') ? 'better' : 'worse';
  if (now.unit === 'ratio') {
    const points = Math.abs(now.value - before.value) * 100;
    if (points < 0.05) return SAME;
    const text = points >= 9.95 ? points.toFixed(0) : points.toFixed(1);
    return { words: `${rises ? '+' : '−'}${text} points`, tone, weight: points / 100 };
  }
  if (!(before.value > 0)) return null;
  if (now.value === 0) return { words: 'none', tone, weight: Infinity };
  const times = now.value / before.value;
  if (Math.abs(times - 1) < NOTICED) return SAME;
  const weight = Math.abs(Math.log(times));
  const [much, more, less] = wordsFor(now);
  if (times >= 2)
    return { words: `${times.toFixed(times < 10 ? 1 : 0)} times as ${much}`, tone, weight };
  const percent = Math.abs(times - 1) * 100;
  return { words: `${percent.toFixed(0)} % ${rises ? more : less}`, tone, weight };
}

export function figureTiles(
  figures: readonly HeadFigure[],
  before: readonly HeadFigure[],
): HTMLElement[] {
  return figures.map((figure) => {
    const earlier = before.find(({ name }) => name === figure.name);
    const difference = differenceOf(figure, earlier);
    const parts = [
      make('dt', {}, figure.name),
      make('dd', { class: 'value' }, figure.text),
      make('dd', { class: 'of' }, figure.lost ?? figure.of),
    ];
    if (difference !== null && earlier !== undefined) {
      const was = difference.tone === 'same' ? '' : `, was ${earlier.text}`;
      parts.push(make('dd', { class: `change ${difference.tone}` }, difference.words + was));
    }
    return make('div', { class: 'tile' }, ...parts);
  });
}

const INVITATION =
  'Change a setting or inject a fault. Blue curves show the new result; grey dashed curves ' +
  'show the baseline.';

/** Renders the changed settings ('fsync, median: 1 ms → 10 ms') and their largest effect. */
export function headline(
  changes: readonly PageChange[],
  figures: readonly HeadFigure[],
  before: readonly HeadFigure[],
): Node[] {
  if (changes.length === 0) return [make('span', {}, INVITATION)];
  const chips = changes.map(({ what, before: from, now }) => {
    const move = from === '' ? now : `${from} → ${now}`;
    return make('span', { class: 'chip' }, move === '' ? what : `${what}: ${move}`);
  });
  const found = figures.flatMap((figure) => {
    const earlier = before.find(({ name }) => name === figure.name);
    const difference = differenceOf(figure, earlier);
    return difference === null || figure.of !== '' ? [] : [{ figure, earlier, difference }];
  });
  const [largest] = found.sort((a, b) => b.difference.weight - a.difference.weight);
  // Latencies cover only the work that was done, so they can improve when work is lost.
  const loss = found.find(({ figure, difference }) => figure.lost && difference.tone === 'worse');
  const most = loss ?? largest;
  if (most === undefined) return chips;
  const { figure, earlier, difference } = most;
  const words =
    difference.weight === 0
      ? 'Little effect on clients.'
      : `${figure.name}: ${difference.words} (${earlier?.text} → ${figure.text}).`;
  return [...chips, make('strong', { class: difference.tone }, words)];
}
