/** What `gate --details` prints: the answer, and every check. */
import { briefLines } from '../brief-text.ts';
import { type CheckReport, thresholdName } from '../ci.ts';
import { type Colors, paintVerdict } from '../colors.ts';
import { columnsOf, textTable } from '../text-table.ts';
import { gateChecks, gateLead } from './gate-brief.ts';

export function gateDetails(report: CheckReport, colors: Colors): string {
  const rows = gateChecks(report).map((check) => [
    { text: check.verdict, paint: paintVerdict(check.verdict, colors) },
    check.axes,
    check.change === undefined ? thresholdName(check.threshold) : check.change.text,
    check.row.value,
    (check.change === undefined ? check.threshold : check.change).note,
  ]);
  const columns = columnsOf('left', 'verdict', 'point', 'expected', 'found', '');
  const table = rows.length === 0 ? [] : ['', ...textTable(columns, rows, colors.dim)];
  return `${[...briefLines(gateLead(report), colors), ...table].join('\n')}\n`;
}
