/** Shows what became of the offered work. */

import type { PointSummary } from '../analyze/causes/diagnosis.ts';
import { logfmt } from '../analyze/runs/labels.ts';
import { lostShare, lostWorkText, workName } from '../analyze/runs/work.ts';
import { lines, right, type Section, section, span, table } from './answer.ts';
import { formatCount } from './format.ts';

const COLUMNS = [
  ['succeeded', 'succeeded'],
  ['failed', 'failed'],
  ['overdue', 'overdue'],
  ['neverAttempted', 'never attempted'],
  ['pending', 'not yet due'],
  ['unschedulable', 'cannot fit'],
] as const;

/** One sentence for each point and kind of work that lost some, worst first. */
function lostWorkTexts(points: readonly PointSummary[]): string[] {
  return points
    .flatMap(({ work = [], axes }) => work.map((one) => ({ one, where: logfmt(axes) })))
    .filter(({ one }) => lostShare(one) > 0)
    .sort((a, b) => lostShare(b.one) - lostShare(a.one))
    .map(({ one, where }) => `${lostWorkText(one)}${where && ` at ${where}`}.`);
}

export function workSection(points: readonly PointSummary[]): Section[] {
  const { work = [] } = points.length === 1 ? points[0] : {};
  const rows = work.map((one) => [
    span(workName(one), 'strong'),
    ...COLUMNS.map(([count]) => formatCount(one[count])),
  ]);
  const columns = ['per run', ...COLUMNS.map(([, head]) => right(head))];
  const lost = lostWorkTexts(points).map((text) => span(text, 'warn'));
  return [section('Offered work', table(columns, rows), lines(...lost))];
}
