/** Shows the figures of a point as rows, and those of a sweep as columns. */

import { groupsBy } from '../../../engine/core/index.ts';
import type { PointSummary } from '../../analyze/causes/diagnosis.ts';
import type { AskedQuestion } from '../../analyze/cluster/question.ts';
import type { ScaleUpLimit } from '../../analyze/figures/scale-up.ts';
import type { ShownFigure } from '../../analyze/figures/subject-figures.ts';
import { span } from '../answer.ts';
import { figureText } from '../figures.ts';
import { NONE } from '../format.ts';
import type { CheckRow } from './check-rows.ts';
import { realText } from './real-range-text.ts';
import type { PointColumn } from './sweep-columns.ts';

export const POD_LIMITS: Readonly<Record<ScaleUpLimit, string>> = {
  arrivals: 'pod creation',
  'controller-qps': 'controller manager QPS',
  cycles: 'scheduler CPU',
  'rate-limit': 'scheduler QPS',
  bindings: 'slow bindings',
  nodes: 'start-up by the kubelets',
};

/** These say that users felt no harm, so a table keeps them even if they never change. */
export const ALWAYS_SHOWN = ['outage', 'nodes_not_ready', 'pods_evicted'];
export const LIMIT_HEAD = 'limited by';
const IN_BURST = 'above its QPS while its burst allowance lasts';
const RETRIES_FACTOR = 2;
/** From this length on, an outage restarts leaders, which list again. That can fill a host. */
const RELIST_OUTAGE_SECONDS = 10;
/** A figure answers a sweep if its largest value is this many times its smallest. */
const MOVES_FACTOR = 1.25;

export function figureOf({ figures }: PointSummary, name: string): ShownFigure | undefined {
  return figures?.find((figure) => figure.name === name);
}

export function isFelt({ subject }: Pick<ShownFigure, 'subject'>): boolean {
  return subject === 'disruption' || subject === 'scale-up';
}

const isBindingRate = ({ name }: ShownFigure): boolean => name === 'pods_bound';

/** It is shown with the binding rate, as a range. */
const LOW_RATE = 'pods_bound_low';

function rangeText(point: PointSummary, figure: ShownFigure): string {
  const low = isBindingRate(figure) ? figureOf(point, LOW_RATE) : undefined;
  return low ? `${figureText(low).replace('/s', '')}-${figureText(figure)}` : figureText(figure);
}

function limitText({ scaleUp, schedulerLimit }: PointSummary): string {
  const limit = scaleUp?.limit ?? schedulerLimit;
  return limit ? POD_LIMITS[limit] : NONE;
}

/** Whether the table of a sweep names this point's bottleneck. */
export function showsLimit({ figures = [], scaleUp, schedulerLimit }: PointSummary): boolean {
  return figures.some(isBindingRate) && (scaleUp?.limit ?? schedulerLimit) !== 'arrivals';
}

export function unmeasuredRow(name: string, where: string): CheckRow {
  return { state: null, name, value: NONE, remark: `not measured ${where}` };
}

function rowOf(figure: ShownFigure, remark = ''): CheckRow {
  return { state: null, name: figure.label, value: figureText(figure), remark };
}

/** The time with failed calls, unless it is only the outage and the retries that follow one. */
export function failingBeyondOutage(point: PointSummary): ShownFigure | undefined {
  const failing = figureOf(point, 'calls_failing');
  const outage = figureOf(point, 'outage')?.value ?? 0;
  return failing && failing.value > Math.max(1, RETRIES_FACTOR * outage) ? failing : undefined;
}

function memoryAfterOutage(point: PointSummary): CheckRow[] {
  const memory = figureOf(point, 'apiserver_memory');
  const isLong = (figureOf(point, 'outage')?.value ?? 0) >= RELIST_OUTAGE_SECONDS;
  return memory && isLong ? [rowOf(memory, 'peak of the run')] : [];
}

/** The figures of the question, in its order. */
export function askedFirst<T extends Pick<ShownFigure, 'asked'>>(figures: readonly T[]): T[] {
  return figures.filter(({ asked }) => asked !== undefined).sort((a, b) => a.asked! - b.asked!);
}

/** The first line tells the other figures of a disruption, if they matter. */
function isHarm({ name, subject, value }: ShownFigure): boolean {
  return subject === 'scale-up' || (ALWAYS_SHOWN.includes(name) && value > 0);
}

/**
 * Each measured range is shown. That none is measured is said once, of the question's first
 * figure.
 */
function rangeRemark(figure: ShownFigure): string {
  return figure.real?.high || figure.asked === 0 ? realText(figure) : '';
}

function figureRow(point: PointSummary, figure: ShownFigure): CheckRow {
  const { runs, schedulerLimit, scaleUp } = point;
  if (isFelt(figure)) {
    const worst = figure.value > 0 && runs.length > 1 ? `worst of ${runs.length} runs` : '';
    return rowOf(figure, [worst, rangeRemark(figure)].filter(Boolean).join('; '));
  }
  const own = scaleUp?.limit === 'controller-qps' ? scaleUp.limit : schedulerLimit;
  const limit = own ? `, limited by ${POD_LIMITS[own]}` : '';
  const when = point.bindsInBurst ? IN_BURST : `while pods wait${limit}`;
  const row = rowOf(figure, isBindingRate(figure) ? when : rangeRemark(figure));
  return { ...row, value: rangeText(point, figure) };
}

/**
 * The first rows of a run: the figures of `show`, and what its users feel. A question with figures
 * of its own leaves out the harm that did not occur.
 */
export function leadRows(point: PointSummary, question?: AskedQuestion): CheckRow[] {
  const { shown = [], figures: asked = [] } = question ?? {};
  const felt = (point.figures ?? [])
    .filter((one) => isFelt(one) && !shown.some((name) => name === one.name))
    .filter(({ name }) => name !== 'calls_failing' || failingBeyondOutage(point))
    .filter((one) => asked.length === 0 || one.asked !== undefined || isHarm(one));
  const shownRows = shown.map((name): CheckRow => {
    const figure = figureOf(point, name);
    return figure ? figureRow(point, figure) : unmeasuredRow(name, 'in this run');
  });
  return [...shownRows, ...felt.map((one) => figureRow(point, one)), ...memoryAfterOutage(point)];
}

/** The other figures of the question. Without any, those of what the scenario exercises. */
export function askedRows(point: PointSummary, question?: AskedQuestion): CheckRow[] {
  const { shown = [], figures: asked = [] } = question ?? {};
  const others = (point.figures ?? []).filter(
    (one) => !isFelt(one) && one.name !== LOW_RATE && !shown.some((name) => name === one.name),
  );
  const exercised = ({ subject, name }: ShownFigure): boolean =>
    name === 'list_mean' ||
    (['clock', 'scheduler', 'operator'].includes(subject) && name !== 'pod_startup_p99');
  // The notes have the estimates of daily stalls, with what they rest on.
  const chosen =
    asked.length > shown.length
      ? askedFirst(others).filter(({ subject }) => subject !== 'stalls')
      : others.filter(exercised);
  return chosen.map((one) => figureRow(point, one));
}

/** What the API server and etcd use, one row for each. */
export function useRows(point: PointSummary): CheckRow[] {
  const text = (name: string, form: string): string[] => {
    const figure = figureOf(point, name);
    return figure ? [form.replace('*', figureText(figure))] : [];
  };
  const rowFor = (name: string, of: string, more: readonly string[] = []): CheckRow[] =>
    text(`${of}_cores`, '*').map((value) => {
      const remark = [...text(`${of}_memory`, 'memory *'), ...more].join(', ');
      return { state: null, name, value, remark };
    });
  const ofStore = [...text('etcd_database', 'database *'), ...text('disk_operations', '* IOPS')];
  return [
    ...rowFor('busiest API server', 'apiserver'),
    ...rowFor(
      'busiest etcd member',
      'etcd',
      ofStore.map((one) => one.replace('/s', '')),
    ),
  ];
}

/** One entry for each figure that any point has. The longest label has every qualifier. */
export function sweptFigures(points: readonly PointSummary[]): ShownFigure[] {
  const fullestFirst = points
    .map(({ figures = [] }) => figures.filter(({ name }) => name !== LOW_RATE))
    .sort((a, b) => b.length - a.length);
  return groupsBy(fullestFirst.flat(), ({ name }) => name).map((group) =>
    group.reduce((a, b) => (b.label.length > a.label.length ? b : a)),
  );
}

function spreadOf(points: readonly PointSummary[], { name }: ShownFigure): number {
  const values = points.flatMap((point) => figureOf(point, name)?.value || []);
  return Math.max(...values) / Math.min(...values);
}

/** A sweep's screen has these only if they differ between its points. */
export function isOptional({ subject }: ShownFigure): boolean {
  return subject === 'failover' || subject === 'use';
}

/** The figures that change twofold between the points, or that only some of them have. */
export function doubledFigures(points: readonly PointSummary[]): ShownFigure[] {
  const appears = ({ name }: ShownFigure): boolean =>
    new Set(points.flatMap((one) => (figureOf(one, name) ? figureOf(one, name)!.value > 0 : [])))
      .size > 1;
  return sweptFigures(points).filter((one) => spreadOf(points, one) >= 2 || appears(one));
}

/** The optional figures that differ. The times of a failover come first, then what differs most. */
export function movedOptions(points: readonly PointSummary[]): ShownFigure[] {
  const isUse = ({ subject }: ShownFigure): number => Number(subject === 'use');
  return sweptFigures(points)
    .filter((figure) => isOptional(figure) && spreadOf(points, figure) >= MOVES_FACTOR)
    .sort((a, b) => isUse(a) - isUse(b) || spreadOf(points, b) - spreadOf(points, a));
}

/** The main figure of the sweep's subject. If that stays the same, it is one that differs. */
export function leadingFigure(points: readonly PointSummary[]): ShownFigure | undefined {
  const all = sweptFigures(points).filter(({ subject }) => subject !== 'disruption');
  const main = askedFirst(all)[0] ?? all.find((one) => !isOptional(one));
  // What a harmed cluster uses is a side effect.
  const isHarmed = points.some(({ figures = [] }) =>
    figures.some((one) => ALWAYS_SHOWN.includes(one.name) && one.value > 0),
  );
  const [moved] = movedOptions(points).filter(({ subject }) => !isHarmed || subject !== 'use');
  const isAnswer = main && (main.subject === 'scale-up' || spreadOf(points, main) >= MOVES_FACTOR);
  return isAnswer ? main : (moved ?? main);
}

export function figureColumnsOf(figure: ShownFigure): PointColumn[] {
  const cell: PointColumn['cell'] = (point) => {
    const own = figureOf(point, figure.name);
    return own ? span(rangeText(point, own)) : span(NONE, 'dim');
  };
  const limit: PointColumn = { head: LIMIT_HEAD, cell: (point) => span(limitText(point)) };
  return [{ head: figure.label, cell }, ...(isBindingRate(figure) ? [limit] : [])];
}

export function rangeOf(points: readonly PointSummary[], name: string): string {
  const all = points.flatMap((one) => figureOf(one, name) ?? []).sort((a, b) => a.value - b.value);
  return [...new Set([...all.slice(0, 1), ...all.slice(-1)].map(figureText))].join(' to ');
}

/** The range of a sweep's main figure, as a sentence; '' without one. */
export function curveText(points: readonly PointSummary[]): string {
  const main = leadingFigure(points);
  // Beside nodes that are lost, the latency of the rest is no answer.
  const losesNodes = points.some((point) => figureOf(point, 'nodes_not_ready')?.value);
  if (main === undefined || (losesNodes && main.subject !== 'failover')) return '';
  const range = rangeOf(points, main.name);
  const rate = rangeOf(points, 'pods_bound');
  const burst = points.some((point) => point.bindsInBurst) ? `, ${IN_BURST}` : '';
  const binding = rate && `The scheduler binds pods at ${rate}${burst}.`;
  if (main.name === 'rollout') return `The rollout takes ${range}.`;
  if (isOptional(main)) return `The ${main.label} is ${range}.`;
  if (main.subject === 'scale-up') return `All pods run after ${range}. ${binding}`.trim();
  if (isBindingRate(main)) return binding;
  const measure = { s: '', bytes: '', '1/s': 'rate of ', '1': 'number of ', ratio: 'share of ' }[
    main.unit
  ];
  return `The ${measure}${main.label} is ${range}.`;
}
