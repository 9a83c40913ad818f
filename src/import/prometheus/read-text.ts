/**
 * Parses /metrics text from several processes and several scrapes. Processes are identified by
 * etcd's id and by process start time. The scrape time comes from timestamps, from --elapsed, or
 * from Go's last garbage collection.
 */
import { GC_PERIOD_SECONDS, LAST_GC, PROCESS_START } from '../process-times.ts';
import { type PrometheusSample, parsePrometheus } from '../prometheus-text.ts';
import type { Collector } from './collector.ts';
import { isCounter, knownName } from './names.ts';
import type { Notes } from './notes.ts';
import { type Labels, labelsKey } from './series.ts';

const GC_COUNT = 'go_gc_duration_seconds_count';
const SERVER_ID = 'etcd_server_id';
/** The time between two scrapes may be wrong by this part. */
const CLOCK_ERROR_MAX = 0.2;

export interface TextInput {
  readonly name: string;
  readonly text: string;
}

interface Scrape {
  readonly input: string;
  readonly component: string;
  readonly id: string;
  readonly startSeconds: number;
  readonly lastGcSeconds: number;
  readonly gcCount: number;
  readonly samples: readonly PrometheusSample[];
}

/** Texts of one process, in the order in which they were taken. */
interface Process {
  readonly name: string;
  readonly scrapes: Scrape[];
}

export function readTexts(
  inputs: readonly TextInput[],
  elapsedSeconds: number | undefined,
  collector: Collector,
  notes: Notes,
): void {
  const processes: Process[] = [];
  for (const input of inputs) {
    if (!/\n\s*$/.test(input.text)) {
      const message = 'the last line is truncated: later metrics are missing';
      notes.warn(input.name, message, 'If that line is complete, end it with a line break.');
    }
    const whole = input.text.slice(0, input.text.lastIndexOf('\n') + 1);
    const samples = parsePrometheus(whole, (name) => knownName(name) !== null);
    const bad = samples.find((one) => Number.isNaN(one.value) && one.valueText !== 'NaN');
    if (bad !== undefined) {
      const message = `line ${bad.line}: ${bad.name} has no readable value and is skipped`;
      notes.warn(input.name, message, 'Use the scrape exactly as the process served it.');
    }
    if (samples.length === 0) {
      notes.warn(input.name, 'the scrape has no etcd or Kubernetes metrics');
    } else if (samples.some(({ timestampMs }) => timestampMs !== null)) {
      for (const { name, labels, timestampMs, value } of samples) {
        if (timestampMs !== null) collector.add(name, labels, timestampMs / 1000, value);
      }
    } else addScrape(scrapeOf(input.name, samples), processes);
  }
  for (const process of processes) addProcess(process, elapsedSeconds, collector, notes);
}

function scrapeOf(input: string, samples: readonly PrometheusSample[]): Scrape {
  const first = (name: string) => samples.find((sample) => sample.name === name);
  const has = (prefix: string) => samples.some(({ name }) => name.startsWith(prefix));
  const component = has('etcd_server_') ? 'etcd' : has('apiserver_request') ? 'apiserver' : '';
  return {
    input,
    component,
    id: first(SERVER_ID)?.labels.server_id ?? '',
    startSeconds: first(PROCESS_START)?.value ?? Number.NaN,
    lastGcSeconds: first(LAST_GC)?.value ?? Number.NaN,
    gcCount: first(GC_COUNT)?.value ?? Number.NaN,
    samples,
  };
}

/** A text belongs to the process of an earlier one, or begins another. */
function addScrape(scrape: Scrape, processes: Process[]): void {
  const known = processes.find(({ scrapes }) => {
    const last = scrapes[scrapes.length - 1];
    if (last.component !== scrape.component) return false;
    if (scrape.id !== '' && last.id !== '') return last.id === scrape.id;
    const same = Math.abs(last.startSeconds - scrape.startSeconds) < 1;
    // One that started after the other was scraped has taken its place.
    return same || !(scrape.startSeconds <= last.lastGcSeconds);
  });
  if (known !== undefined) known.scrapes.push(scrape);
  else processes.push({ name: scrape.input.replace(/^.*[\\/]/, ''), scrapes: [scrape] });
}

function addProcess(
  { name, scrapes: all }: Process,
  elapsedSeconds: number | undefined,
  collector: Collector,
  notes: Notes,
): void {
  // `before.txt after.txt` as a shell sorts them.
  if (all.every(({ lastGcSeconds }) => Number.isFinite(lastGcSeconds))) {
    all.sort((a, b) => a.lastGcSeconds - b.lastGcSeconds);
  }
  const last = all[all.length - 1];
  const scrapes = all.filter(({ startSeconds }) => !(startSeconds < last.startSeconds - 1));
  if (scrapes.length < all.length) {
    notes.warn(last.input, 'the process restarted between the scrapes: counting from the restart');
  }
  const to = Number.isFinite(last.lastGcSeconds) ? last.lastGcSeconds : 0;
  const span = elapsedSeconds ?? clockSpan(scrapes, notes);
  if (span === null) return;
  // What appears only later was zero before: it has not been counted yet.
  const seen = new Map<string, readonly [string, Labels]>();
  for (const { samples } of scrapes) {
    for (const { name: metric, labels } of samples) {
      if (isCounter(metric)) seen.set(`${metric}{${labelsKey(labels)}}`, [metric, labels]);
    }
  }
  const times =
    scrapes.length === 1
      ? [to]
      : scrapes.map((_, i) => to - (span * (scrapes.length - 1 - i)) / (scrapes.length - 1));
  const target = (labels: Labels): Labels => ({ ...labels, instance: labels.instance ?? name });
  if (scrapes.length === 1) {
    for (const [metric, labels] of seen.values())
      collector.add(metric, target(labels), to - span, 0);
  }
  scrapes.forEach(({ samples }, i) => {
    const missing = new Map(seen);
    for (const { name: metric, labels, value } of samples) {
      collector.add(metric, target(labels), times[i], value);
      missing.delete(`${metric}{${labelsKey(labels)}}`);
    }
    if (i > 0) return;
    for (const [metric, labels] of missing.values())
      collector.add(metric, target(labels), times[i], 0);
  });
}

/** Seconds between the scrapes, or since the process started, by Go's garbage collections. */
function clockSpan(scrapes: readonly Scrape[], notes: Notes): number | null {
  const first = scrapes[0];
  const last = scrapes[scrapes.length - 1];
  const since = scrapes.length === 1;
  const from = since ? last.startSeconds : first.lastGcSeconds;
  const span = last.lastGcSeconds - from;
  const collections = last.gcCount - (since ? 0 : first.gcCount);
  // The last collection before a scrape is one mean gap away at most, mostly.
  const error = Math.min(GC_PERIOD_SECONDS, span / Math.max(collections, 1));
  if (span > 0 && error <= CLOCK_ERROR_MAX * span) {
    if (scrapes.length === 1) {
      notes.info(
        last.input,
        'one scrape: it covers everything since the process started, including idle periods',
      );
    }
    return span;
  }
  notes.fail(
    last.input,
    scrapes.length === 1
      ? "the scrape does not include the process's uptime"
      : `the time between '${first.input}' and this scrape is unknown`,
    'Say it: --elapsed 600s.',
  );
  return null;
}
