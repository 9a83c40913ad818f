/** Selects a report's charts and places them next to its tables. */
import { busyBars } from './busy-bars.ts';
import { curves } from './curves.ts';
import { type PageInput, type ReportPoint, reportPoints } from './inputs.ts';
import type { Picture } from './picture.ts';
import { spectra, spreadOut } from './spectra.ts';
import { stageBars } from './stage-bars.ts';
import { storePictures } from './store-chart.ts';
import { timeLines } from './time-lines.ts';
import { topology } from './topology.ts';

export interface PictureGroup {
  readonly title: string;
  /** Title of the summary section that shows these charts. If absent, they get their own. */
  readonly beside?: string;
  readonly pictures: readonly Picture[];
}

/** The most sweep points shown in detail: the first and last, and two that do not pass. */
const DETAILED_MAX = 4;

function pictureGroups(
  { summary, findings }: PageInput,
  points: readonly ReportPoint[],
): PictureGroup[] {
  const [first] = points;
  const single = points.length === 1;
  const replications = single && first.runs.length > 1 ? ' (first replication)' : '';
  const groups: PictureGroup[] = [
    { title: 'Results by parameter', pictures: curves(points, summary.axes) },
    { title: 'The cluster', pictures: single ? topology(first, '') : [] },
    { title: `Over time${replications}`, pictures: single ? timeLines(first, '') : [] },
    {
      title: 'Database forecast',
      pictures: single && !findings ? storePictures(first.summary.store) : [],
    },
    { title: 'Percentiles', pictures: spectra(points) },
    { title: 'Stages', beside: 'Latency by stage', pictures: stageBars(points) },
    { title: 'Resources', beside: 'Utilization', pictures: single ? busyBars(first, '') : [] },
  ];
  return groups.filter(({ pictures }) => pictures.length > 0);
}

export interface DetailedPoint {
  readonly point: ReportPoint;
  readonly pictures: readonly Picture[];
}

function detailedPoints(points: readonly ReportPoint[]): DetailedPoint[] {
  const bad = points.filter(({ summary }) => summary.thresholds.some((t) => t.verdict !== 'pass'));
  const chosen = new Set([
    ...spreadOut(bad, DETAILED_MAX / 2),
    ...spreadOut(points, DETAILED_MAX / 2),
  ]);
  return points
    .filter((point) => chosen.has(point))
    .map((point) => ({ point, pictures: picturesOf(point) }));
}

function picturesOf(point: ReportPoint): Picture[] {
  const { name } = point;
  return [...topology(point, name), ...busyBars(point, name), ...timeLines(point, name)];
}

export interface PictureLayout {
  readonly groups: readonly PictureGroup[];
  readonly detailed: readonly DetailedPoint[];
}

/** Lays out all charts of a page. Their ids are unique. */
export function pictureLayout(input: PageInput): PictureLayout {
  const points = reportPoints(input);
  const seen = new Map<string, number>();
  // Truncated ids can collide, so duplicates get a number.
  const unique = (picture: Picture): Picture => {
    const times = (seen.get(picture.id) ?? 0) + 1;
    seen.set(picture.id, times);
    return times === 1 ? picture : { ...picture, id: `${picture.id}-${times}` };
  };
  const renamed = <T extends { readonly pictures: readonly Picture[] }>(all: readonly T[]): T[] =>
    all.map((one) => ({ ...one, pictures: one.pictures.map(unique) }));
  const groups = renamed(pictureGroups(input, points));
  return { groups, detailed: points.length > 1 ? renamed(detailedPoints(points)) : [] };
}

/** Returns every chart of a report. Their ids serve as file names. */
export function reportPictures(input: PageInput): Picture[] {
  const { groups, detailed } = pictureLayout(input);
  const found = input.findings?.pictures ?? [];
  return [...found, ...[...groups, ...detailed].flatMap(({ pictures }) => pictures)];
}
