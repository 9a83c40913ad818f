/** Renders the summary, the data behind the console tables, as one JSON document. */
import type { Summary } from '../analyze/index.ts';

/** Renders a summary as JSON, in Summary's field order. NaN and infinities become null. */
export function renderJson(summary: Summary): string {
  return `${JSON.stringify({ kind: 'wavetank/summary/v1', ...summary }, null, 2)}\n`;
}
