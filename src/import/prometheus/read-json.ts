/**
 * Parses Prometheus HTTP API responses: `query_range`, or `query` of an instant or a range
 * selector. https://prometheus.io/docs/prometheus/latest/querying/api/
 */
import type { SeriesCollector } from './collector.ts';
import { publicLabels } from './public-metrics.ts';

type Point = readonly [time: number, value: string];

interface Result {
  readonly metric?: Readonly<Record<string, string>>;
  readonly values?: readonly Point[];
  readonly value?: Point;
}

interface Answer {
  readonly status?: string;
  readonly error?: string;
  readonly warnings?: readonly string[];
  readonly data?: { readonly resultType?: string; readonly result?: readonly Result[] };
}

/** Reads one response, an array of responses, or JSON lines. Returns an error message or null. */
export function readAnswers(
  text: string,
  collector: SeriesCollector,
  warn: (warning: string) => void,
): string | null {
  let answers: Answer[];
  try {
    answers = parsed(text);
  } catch {
    return 'the JSON is truncated or invalid';
  }
  for (const answer of answers) {
    const reason = readAnswer(answer, collector);
    if (reason !== null) return reason;
    for (const warning of [answer.warnings ?? []].flat()) warn(String(warning));
  }
  return null;
}

function parsed(text: string): Answer[] {
  try {
    const value: Answer | Answer[] = JSON.parse(text);
    return Array.isArray(value) ? value : [value];
  } catch (error) {
    const lines = text.split('\n').filter((line) => line.trim() !== '');
    if (lines.length < 2 || !lines[0].trimEnd().endsWith('}')) throw error;
    return lines.map((line) => JSON.parse(line));
  }
}

function readAnswer(answer: Answer, collector: SeriesCollector): string | null {
  if (answer?.status === 'error') return `Prometheus returned: ${answer.error ?? 'an error'}`;
  const { resultType, result } = answer?.data ?? {};
  if (!Array.isArray(result)) return 'the JSON is not a Prometheus query response';
  if (resultType !== 'matrix' && resultType !== 'vector') {
    return `the response is a ${resultType ?? 'result without a type'}, not a matrix or a vector`;
  }
  for (const one of result as readonly (Result | null)[]) {
    const { metric, values, value } = one ?? {};
    const { __name__: name, ...labels } = metric ?? {};
    if (typeof name !== 'string') {
      return 'the response has no metric names: query the raw metrics, not a function';
    }
    const points = values ?? (value === undefined ? [] : [value]);
    const isPoint = (point: Point): boolean => Array.isArray(point) && Number.isFinite(+point[0]);
    if (!Array.isArray(points) || !points.every(isPoint)) {
      return `the values of ${name} are not pairs of a time and a value`;
    }
    if (Object.values(labels).some((label) => typeof label !== 'string')) {
      return `a label of ${name} is not a string`;
    }
    const shown = publicLabels(labels);
    for (const [time, text] of points) collector.add(name, shown, Number(time), Number(text));
  }
  return null;
}
