/** Combines all inputs into one observation of one cluster. */
import { jsonStart, plainText } from '../../scenario/index.ts';
import { Collector, POINTS_MAX } from './collector.ts';
import { isCounter } from './names.ts';
import { Notes } from './notes.ts';
import { withoutDuplicates, withoutOtherServers } from './processes.ts';
import { readAnswers } from './read-json.ts';
import { readTexts, type TextInput } from './read-text.ts';
import { type Labels, type MetricSeries, type Observation, resetsOf } from './series.ts';

export interface ObserveOptions {
  /** Time between two texts, or since the process of a single one started. */
  readonly elapsedSeconds?: number;
  /** Only series with one of these values, by label; series without the label are kept. */
  readonly labels?: Readonly<Record<string, readonly string[]>>;
}

const EXPECTED =
  '/metrics output, OpenMetrics, or a saved Prometheus response (query or query_range)';

export function observe(
  inputs: readonly TextInput[],
  options: ObserveOptions = {},
): { readonly observation: Observation | null; readonly notes: Notes } {
  const notes = new Notes();
  const collector = new Collector();
  const texts: TextInput[] = [];
  for (const input of inputs) {
    const { name } = input;
    const text = plainText(input.text);
    if (text.trim() === '') notes.fail(name, 'the file is empty', `Expected ${EXPECTED}.`);
    else if (/^\s*[[{]/.test(text) || jsonStart(text) >= 0) {
      const json = /^\s*[[{]/.test(text) ? text : text.slice(jsonStart(text));
      const reason = readAnswers(json, collector, (warning) =>
        notes.warn(name, `Prometheus warned: ${warning}`, 'The data may be incomplete.'),
      );
      if (reason !== null) notes.fail(name, reason, `Expected ${EXPECTED}.`);
    } else if (/^\s*</.test(text)) {
      notes.fail(name, 'this is a web page', 'The response came from a login page or a proxy.');
    } else texts.push({ name, text });
  }
  readTexts(texts, options.elapsedSeconds, collector, notes);
  const all = collector.finish();
  const wanted = all.filter(({ labels }) => isWanted(labels, options.labels ?? {}));
  const series = withoutOtherServers(withoutDuplicates(wanted, notes), notes);
  if (collector.full) {
    const hint = 'Use a shorter time, a longer --step, or --label cluster=NAME.';
    notes.fail('', `there are more than ${POINTS_MAX} samples`, hint);
  }
  if (series.length === 0 && !notes.failed) {
    const filtered = wanted.length < all.length;
    notes.fail(
      inputs.map(({ name }) => name).join(', '),
      filtered ? 'no series has the requested labels' : 'found no etcd or Kubernetes metrics',
      filtered ? `There are: ${instancesText(all)}.` : `Expected ${EXPECTED}.`,
    );
  }
  if (notes.failed) return { observation: null, notes };
  noteResets(series, notes);
  return { observation: observationOf(spanned(series), inputs, notes), notes };
}

function observationOf(
  series: readonly MetricSeries[],
  inputs: readonly TextInput[],
  notes: Notes,
): Observation {
  let from = Number.POSITIVE_INFINITY;
  let to = Number.NEGATIVE_INFINITY;
  for (const { times } of series) {
    from = Math.min(from, times[0]);
    to = Math.max(to, times[times.length - 1]);
  }
  const source = inputs.map(({ name }) => name.replace(/^.*[\\/]/, '')).join(', ');
  return { series, from, to, source, notes: notes.list };
}

function isWanted(labels: Labels, wanted: NonNullable<ObserveOptions['labels']>): boolean {
  return Object.entries(wanted).every(
    ([name, values]) => labels[name] === undefined || values.includes(labels[name]),
  );
}

function instancesText(series: readonly MetricSeries[]): string {
  const names = new Set(series.map(({ labels }) => labels.instance ?? ''));
  return (
    [...names]
      .filter((name) => name !== '')
      .slice(0, 8)
      .join(', ') || 'no instances'
  );
}

/**
 * An instant answer has one point: counters began at zero when their process started, where that
 * is known.
 */
function spanned(series: readonly MetricSeries[]): MetricSeries[] {
  const starts = new Map<string, number>();
  for (const { name, labels, values } of series) {
    if (name === 'process_start_time_seconds') starts.set(labels.instance ?? '', values[0]);
  }
  return series.map((one) => {
    if (one.times.length > 1 || !isCounter(one.name)) return one;
    const start = starts.get(one.labels.instance ?? '');
    if (start === undefined || start >= one.times[0]) return one;
    return { ...one, times: [start, one.times[0]], values: [0, one.values[0]] };
  });
}

/** A restart is told by the counter that every component has. */
function noteResets(series: readonly MetricSeries[], notes: Notes): void {
  const restarted = new Set<string>();
  for (const one of series) {
    const tells = /^(etcd_server_proposals_applied_total|apiserver_request_total)$/.test(one.name);
    if (tells && resetsOf(one) > 0) restarted.add(one.labels.instance ?? 'a process');
  }
  if (restarted.size === 0) return;
  const names = [...restarted].sort().slice(0, 8).join(', ');
  notes.warn('', `counters were reset: ${names} restarted during the observed time`);
}
