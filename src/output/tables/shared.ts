/** Types and helpers that all tables share. */

import { compareText } from '../../../engine/core/index.ts';
import type { ControlPlaneComponent } from '../../../spec/scenario/index.ts';
import type { PointSummary } from '../../analyze/causes/diagnosis.ts';
import type { Axes, ScenarioPoint } from '../../analyze/figures/measured.ts';
import type { Summary } from '../../analyze/notes/notes.ts';
import { logfmt } from '../../analyze/runs/labels.ts';
import type { RunResult } from '../../run/result.ts';
import { type CsvColumn, column } from '../csv.ts';

export interface OutputInput {
  readonly summary: Summary;
  /** Sorted by point and replication. Each table iterates it anew, so it can load on demand. */
  readonly results: Iterable<RunResult>;
  readonly points: readonly ScenarioPoint[];
}

/** Yields each point of the summary with its runs. Only those are in memory at a time. */
export function* pointsWithRuns({
  summary,
  results,
}: OutputInput): Generator<[PointSummary, RunResult[]]> {
  const iterator = results[Symbol.iterator]();
  let next = iterator.next();
  for (const point of summary.points) {
    const runs: RunResult[] = [];
    for (; !next.done && next.value.point <= point.point; next = iterator.next())
      if (next.value.point === point.point) runs.push(next.value);
    yield [point, runs];
  }
}

export interface RunRowKey {
  readonly point: number;
  readonly replication: number;
}

export interface PointRowKey {
  readonly point: number;
  readonly axes: string;
}

/** Returns the key columns of tables that have one or more rows per run. */
export function runColumns<Row extends RunRowKey>(): CsvColumn<Row>[] {
  return [
    column(
      'point',
      '',
      'Index of the point in the sweep; 0 for a single scenario.',
      (r) => r.point,
    ),
    column(
      'replication',
      '',
      'Index of the replication; its seed is in runs.csv.',
      (r) => r.replication,
    ),
  ];
}

/** Returns the key columns of tables that aggregate the replications of a sweep point. */
export function pointColumns<Row extends PointRowKey>(): CsvColumn<Row>[] {
  return [
    column(
      'point',
      '',
      'Index of the point in the sweep; 0 for a single scenario.',
      (r) => r.point,
    ),
    column(
      'axes',
      '',
      'Axes of the point, `name=value` separated by spaces, sorted by name; empty for a single scenario.',
      (r) => r.axes,
    ),
  ];
}

/** Returns one column for each axis of a sweep. */
export function axisColumns<Row extends RunRowKey>({
  summary,
  points,
}: OutputInput): CsvColumn<Row>[] {
  return [...summary.axes]
    .sort(compareText)
    .map((axis) => column<Row>(axis, '', '', (row) => points[row.point].axes?.[axis] ?? null));
}

/** A component in the name of a column: 'controller_manager'. */
export function componentWord(component: ControlPlaneComponent): string {
  return component.replace('kube-', '').replace('-', '_');
}

export function axesText(axes: Axes): string {
  return logfmt(axes);
}
