/** Reads the files or server given by `--from-prometheus` or OBSERVED into one observation. */
import { NS_PER_S } from '../../../engine/core/index.ts';
import { isDirectory, readTextChunks } from '../../host/index.ts';
import { type Observation, observe, type TextInput } from '../../import/index.ts';
import type { Io } from '../io.ts';
import { printNotes } from '../notes.ts';
import { Progress } from '../progress.ts';
import { metricsFilesBelow, metricsInput } from './capture-files.ts';
import { fetchLabels, fetchRange, type RangeOptions, shownAddress } from './prometheus.ts';

/** Options of every command that reads metrics of a real cluster. */
export interface SourceOptions {
  /** Length of the time range, in ns. */
  readonly last: number;
  /** Start of the time range, in Unix seconds. */
  readonly from?: number;
  readonly to?: number;
  /** Query resolution, in ns. */
  readonly step?: number;
  readonly tokenFile?: string;
  readonly tenant?: string;
  /** Time between two /metrics scrapes, in ns. */
  readonly elapsed?: number;
  /** Label filters, as `name=value`. */
  readonly label: readonly string[];
}

/** Default number of samples per series. Prometheus returns at most 11,000. */
const POINTS = 120;
const STEP_SECONDS_MIN = 5;

/** Reads metrics from files and URLs. Prints the reason and returns null if they are unusable. */
export async function loadObservation(
  sources: readonly string[],
  options: SourceOptions,
  io: Io,
  scrapes: readonly TextInput[] = [],
): Promise<Observation | null> {
  const labels = labelValues(options.label);
  const inputs = [...scrapes];
  const otherLabels: Record<string, string>[] = [];
  for (const source of sources) {
    if (isAddress(source)) {
      const range = rangeOf(options, labels);
      const text = await readRange(source, range, io);
      inputs.push({ name: shownAddress(source), text });
      const isEmpty = !text.includes('"metric"');
      if (isEmpty) otherLabels.push(...(await fetchLabels(source, range, Object.keys(labels))));
      continue;
    }
    // Read in chunks, which may hold NUL bytes: the controller manager's `zone` label has one.
    for (const path of isDirectory(source) ? metricsFilesBelow(source) : [source]) {
      inputs.push(metricsInput(path, readTextChunks(path, 'file of metrics')));
    }
  }
  const elapsedSeconds = options.elapsed === undefined ? undefined : options.elapsed / NS_PER_S;
  const { observation, notes } = observe(inputs, { elapsedSeconds, labels, otherLabels });
  printNotes(notes.list, io);
  return observation;
}

function isAddress(source: string): boolean {
  return /^https?:\/\//i.test(source);
}

/** Command-line arguments that select the same metrics, without passwords. */
export function sourceWords(sources: readonly string[], options: SourceOptions): string[] {
  const { last, from, to, step, elapsed, tokenFile, label } = options;
  const live = sources.some(isAddress);
  const seconds = (ns: number | undefined) => (ns === undefined ? undefined : `${ns / NS_PER_S}s`);
  const given: readonly (readonly [string, string | number | undefined])[] = [
    ['--last', live && from === undefined ? seconds(last) : undefined],
    ['--from', from],
    ['--to', to],
    ['--step', seconds(step)],
    ['--elapsed', seconds(elapsed)],
    ['--token-file', tokenFile],
    ['--tenant', options.tenant],
    ...label.map((one) => ['--label', one] as const),
  ];
  return [
    ...sources.map((source) => (isAddress(source) ? shownAddress(source) : source)),
    ...given.flatMap(([name, value]) => (value === undefined ? [] : [name, `${value}`])),
  ];
}

function rangeOf(
  options: SourceOptions,
  labels: Readonly<Record<string, readonly string[]>>,
): RangeOptions {
  // The query is about a real cluster, so it uses the wall clock.
  const to = options.to ?? Math.floor(Date.now() / 1000);
  const from = options.from ?? to - options.last / NS_PER_S;
  const step =
    options.step === undefined
      ? Math.max(STEP_SECONDS_MIN, Math.ceil((to - from) / POINTS))
      : options.step / NS_PER_S;
  const matchers = Object.entries(labels).map(
    ([name, values]) => `${name}=~${JSON.stringify(values.map(escaped).join('|'))}`,
  );
  return { from, to, step, matchers, tokenFile: options.tokenFile, tenant: options.tenant };
}

async function readRange(address: string, range: RangeOptions, io: Io): Promise<string> {
  const progress = new Progress(io, 'reading');
  try {
    return await fetchRange(address, range, (fraction) =>
      progress.update(fraction, shownAddress(address)),
    );
  } finally {
    progress.stop();
  }
}

function escaped(text: string): string {
  return text.replace(/[\\^$.|?*+()[\]{}]/g, '\\$&');
}

/** Groups `name=value` filters by name. A repeated label matches any of its values. */
function labelValues(pairs: readonly string[]): Record<string, string[]> {
  const values: Record<string, string[]> = {};
  for (const pair of pairs) {
    const at = pair.indexOf('=');
    const name = pair.slice(0, at);
    values[name] = [...(values[name] ?? []), pair.slice(at + 1)];
  }
  return values;
}
