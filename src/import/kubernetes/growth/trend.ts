/** What an import finds out about the growth of one kind. */
import { formatCount, significant } from '../../text/units.ts';

export const HOUR_S = 3600;
export const DAY_S = 86_400;
export const WEEK_S = 7 * DAY_S;

/** The number of these follows from the nodes, the workloads or a limit that the model has. */
export const FOLLOWS_CLUSTER = `nodes csinodes leases events deployments replicasets statefulsets
  daemonsets replicationcontrollers cronjobs endpoints endpointslices volumeattachments`.split(
  /\s+/,
);

/** In ascending order. */
export const CONFIDENCES = ['low', 'medium', 'high'] as const;

export interface GrowthTrend {
  /** Objects added per second; 0 if their number is level. */
  readonly perSecond: number;
  /** Present if the objects expire. */
  readonly lifetimeSeconds?: number;
  readonly confidence: (typeof CONFIDENCES)[number];
  /** The kind is taken as level, but the input would also fit growth. */
  readonly mayGrow?: boolean;
  /** What the input shows, as a clause. */
  readonly evidence: string;
}

export interface KindGrowth extends GrowthTrend {
  readonly name: string;
  readonly resource: string;
  /** The mean size of an object, if it is known. */
  readonly bytes?: number;
  /** Objects that exist, and that no object set of the scenario has. */
  readonly stored?: number;
}

export function spanText(seconds: number): string {
  if (seconds >= 2 * DAY_S) return `${Math.round(seconds / DAY_S)} days`;
  if (seconds >= 2 * HOUR_S) return `${Math.round(seconds / HOUR_S)} h`;
  return seconds >= 120 ? `${Math.round(seconds / 60)} min` : `${Math.round(seconds)} s`;
}

export function dailyText(perSecond: number): string {
  const daily = perSecond * DAY_S;
  return daily < 10 ? significant(daily) : formatCount(Math.round(daily));
}

function growthText({
  name,
  perSecond,
  lifetimeSeconds,
  confidence,
  evidence,
}: KindGrowth): string {
  const kept =
    lifetimeSeconds === undefined
      ? 'more per day'
      : `per day, kept for ${spanText(lifetimeSeconds)}`;
  const trend = perSecond === 0 ? 'level' : `${dailyText(perSecond)} ${kept}`;
  return `${name}: ${trend} (${confidence} confidence: ${evidence}).`;
}

const LINES_MAX = 5;

/** One line for each of the first kinds, and how to become more certain. */
export function growthLines(all: readonly KindGrowth[]): string[] {
  const lines = all.slice(0, LINES_MAX).map(growthText);
  if (all.length > LINES_MAX)
    lines.push(`${all.length - LINES_MAX} more in kubernetes.accumulation.`);
  if (all.length === 0) lines.push('None found. A short capture or a young cluster can hide it.');
  if (all.every(({ confidence }) => confidence !== 'low')) return lines;
  return [...lines, 'For more confidence, import with --from-prometheus URL --last 7d.'];
}
