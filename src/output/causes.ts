/** Prints the largest causes of the control plane's CPU and memory use. */

import type { ComponentCauses, RankedCauses } from '../analyze/index.ts';
import { formatCores } from './cluster-lines.ts';
import { formatBytes } from './format.ts';
import { left, right, type Section, span, table } from './report.ts';

const CAUSES_IN_LINE = 3;
const CAUSES_IN_TABLE = 4;
const coresText = (cores: number): string => `${formatCores(cores)} cores`;

/** A negative calibration is left out of the shares, so that they never exceed 100 %. */
function sharesText({ causes }: RankedCauses, count: number): string {
  const positive = causes.filter(({ amount }) => amount > 0);
  const total = positive.reduce((sum, { amount }) => sum + amount, 0);
  return positive
    .slice(0, count)
    .map(({ name, amount }) => `${name} ${Math.round((100 * amount) / total)} %`)
    .join(', ');
}

/** One line each for the largest user of memory and of CPU. */
export function causeLines(components: readonly ComponentCauses[] = []): string[] {
  if (components.length === 0) return [];
  return (['memory', 'cpu'] as const).map((resource) => {
    const largest = components.reduce((a, b) => (b[resource].total > a[resource].total ? b : a));
    const what = resource === 'cpu' ? 'CPU' : `peak of ${formatBytes(largest.memory.total)}`;
    return `${largest.component} ${what}: ${sharesText(largest[resource], CAUSES_IN_LINE)}.`;
  });
}

export function causesSection(components: readonly ComponentCauses[] = []): Section[] {
  if (components.length === 0) return [];
  const rows = components.flatMap(({ component, cpu, memory }) => [
    [component, coresText(cpu.total), sharesText(cpu, CAUSES_IN_TABLE)],
    ['', formatBytes(memory.total), sharesText(memory, CAUSES_IN_TABLE)],
  ]);
  const columns = [left('busiest replica'), right('use'), left('largest causes')];
  const blocks = [
    table(
      columns,
      rows.map((row) => row.map((text) => span(text))),
    ),
  ];
  return [{ title: 'CPU and peak memory by cause', blocks }];
}
