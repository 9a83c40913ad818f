/** Turns the axes of a sweep into columns of numbers: `network.peerRtt` becomes `peer_rtt_ms`. */

import { parseUnit } from '../../../spec/units/index.ts';
import type { Axes } from '../../analyze/figures/measured.ts';
import { type CsvColumn, column } from '../csv.ts';

/** An axis takes the first kind that reads all of its values. */
const UNITS = [
  { kind: 'number', suffix: '', divisor: 1 },
  { kind: 'duration', suffix: '_ms', divisor: 1e6 },
  { kind: 'rate', suffix: '_per_second', divisor: 1 },
  { kind: 'ratio', suffix: '_ratio', divisor: 1 },
  { kind: 'bytes', suffix: '_bytes', divisor: 1 },
  { kind: 'bandwidth', suffix: '_bytes_per_second', divisor: 1 },
  { kind: 'cpu', suffix: '_cores', divisor: 1000 },
  { kind: 'ppm', suffix: '_ppm', divisor: 1 },
] as const;

/** Parts of a path that say little without the part before them. */
const VAGUE = /^(constant|value|mean|p\d+|lognormal|by|count)$/;

function snakeCase(text: string): string {
  return text
    .replace(/([a-z\d])([A-Z])/g, '$1_$2')
    .replace(/[^\p{L}\d]+/gu, '_')
    .toLowerCase();
}

function shortName(axis: string): string {
  const parts = axis.split('.');
  const from = Math.max(
    0,
    parts.findLastIndex((part) => !VAGUE.test(part)),
  );
  return snakeCase(
    parts
      .slice(from)
      .join('.')
      .replace(/\.(constant|value|lognormal)\b/g, ''),
  );
}

/** Axes with the same short name get their whole paths. A name that is `taken` gets a prefix. */
export function numericAxes<Row extends { readonly axes: Axes }>(
  rows: readonly Row[],
  taken: readonly string[],
): CsvColumn<Row>[] {
  const all = [...new Set(rows.flatMap(({ axes }) => Object.keys(axes)))];
  return all.map((axis) => {
    const texts = rows.flatMap(({ axes }) => axes[axis] ?? []).map(String);
    // 500m is a duration too.
    const units = /(cpu|cores|cpuQuota)$/.test(axis)
      ? UNITS.filter(({ kind }) => kind !== 'duration')
      : UNITS;
    const unit = units.find(({ kind }) => texts.every((text) => 'value' in parseUnit(kind, text)));
    const suffix = unit?.suffix ?? '';
    const isShared = all.some((other) => other !== axis && shortName(other) === shortName(axis));
    const name = (isShared ? snakeCase(axis) : shortName(axis)) + suffix;
    return column<Row>(taken.includes(name) ? `axis_${name}` : name, '', '', ({ axes }) => {
      if (unit === undefined) return axes[axis] ?? null;
      const parsed = parseUnit(unit.kind, String(axes[axis]));
      return 'value' in parsed ? parsed.value / unit.divisor : null;
    });
  });
}
