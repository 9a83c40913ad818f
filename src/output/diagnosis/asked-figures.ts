/** Shows the figures of what a run or a sweep asks about. */
import type { PointSummary, SchedulerLimit, ShownFigure } from '../../analyze/index.ts';
import { span } from '../answer.ts';
import { formatValue, NONE } from '../format.ts';
import type { CheckRow } from './check-rows.ts';
import type { PointColumn } from './sweep-table.ts';

const LIMITS: Readonly<Record<SchedulerLimit, string>> = {
  arrivals: 'pod creation',
  cycles: 'scheduler CPU',
  'rate-limit': 'scheduler QPS',
  bindings: 'slow bindings',
};

const isBindingRate = ({ name }: ShownFigure): boolean => name === 'pods_bound';

/** Whether the table of a sweep names this point's bottleneck. */
export function showsLimit({ figures = [], schedulerLimit }: PointSummary): boolean {
  return figures.some(isBindingRate) && schedulerLimit !== 'arrivals';
}

export function askedRows({ figures = [], schedulerLimit }: PointSummary): CheckRow[] {
  const limit = schedulerLimit ? `, limited by ${LIMITS[schedulerLimit]}` : '';
  return figures.map((figure) => ({
    state: null,
    name: figure.label,
    value: formatValue(figure.value, figure.unit),
    remark: isBindingRate(figure) ? `while pods wait${limit}` : '',
  }));
}

export function askedColumns(points: readonly PointSummary[]): PointColumn[] {
  const all = points.flatMap(({ figures = [] }) => figures);
  const limit: PointColumn = {
    head: 'limited by',
    cell: ({ schedulerLimit }) => span(schedulerLimit ? LIMITS[schedulerLimit] : NONE),
  };
  return [...new Map(all.map((figure) => [figure.name, figure])).values()].flatMap((figure) => {
    const cell: PointColumn['cell'] = ({ figures = [] }) => {
      const own = figures.find(({ name }) => name === figure.name);
      return span(formatValue(own?.value ?? null, figure.unit));
    };
    return [{ head: figure.label, cell }, ...(isBindingRate(figure) ? [limit] : [])];
  });
}

/** The range of a sweep's main figure, as a sentence; '' without one. */
export function curveText(points: readonly PointSummary[]): string {
  const all = points.flatMap(({ figures = [] }) => figures);
  if (all.length === 0) return '';
  const [{ name, label, unit }] = all;
  const values = all.flatMap((figure) => (figure.name === name ? figure.value : []));
  const ends = [Math.min(...values), Math.max(...values)].map((end) => formatValue(end, unit));
  const range = [...new Set(ends)].join(' to ');
  if (isBindingRate(all[0])) return `The scheduler binds pods at ${range}.`;
  return `The ${unit === 's' ? '' : 'number of '}${label} is ${range}.`;
}
