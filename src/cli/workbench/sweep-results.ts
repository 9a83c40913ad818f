/**
 * Writes a sweep's files point by point from the store. Only one point's runs are in memory at a
 * time, however large the sweep.
 */

import type { PointSummary } from '../../analyze/causes/diagnosis.ts';
import { questionOf } from '../../analyze/cluster/question.ts';
import { figureSubjects } from '../../analyze/cluster/subjects.ts';
import { shownFigures } from '../../analyze/figures/subject-figures.ts';
import type { Note } from '../../analyze/notes/note.ts';
import { joinedNotes, type Summary, variedIn } from '../../analyze/notes/notes.ts';
import { axisNames, exitStatusAt, summarize, withVariedCauses } from '../../analyze/summary.ts';
import { csvFiles } from '../../output/csv-files.ts';
import { renderJson } from '../../output/json.ts';
import { PointRows } from '../../output/tables/points.ts';
import { streamedRuns } from '../../output/tables/runs.ts';
import { sensitivityCsv } from '../../output/tables/sensitivity.ts';
import { sweepAnswer } from '../../questions/cases/answer.ts';
import type { Simulated } from '../../questions/cases/explain.ts';
import {
  figuresOf,
  meanFigure,
  type PointFigures,
  sensitivityRows,
} from '../../questions/cases/sensitivity.ts';
import { WarmUps } from '../../questions/cases/warm-ups.ts';
import { contentKey } from '../../run/create-run.ts';
import type { RunPlan } from '../../run/plan.ts';
import type { RunResult } from '../../run/result.ts';
import { asRun } from '../../scenario/derived/open-ended.ts';
import { replaceResults } from '../../store/result-directory.ts';
import { type StreamedFile, withManifest } from '../../store/result-files.ts';
import type { DirectoryStore } from '../../store/run-store.ts';
import type { Io } from '../io.ts';
import { type Loaded, plansOf } from '../load.ts';
import type { Reply } from '../reply.ts';

export interface FinishedSweep {
  readonly loaded: Loaded;
  readonly folder: string;
  readonly store: DirectoryStore;
  /** The key of each planned run, if another version may have stored them. */
  readonly keys?: readonly string[];
  readonly command: string;
  readonly interrupted: boolean;
  readonly files?: readonly string[];
  readonly wallMs: number;
}

const DEFAULT_FILES = [
  'runs',
  'metrics',
  'thresholds',
  'stages',
  'resources',
  'summary',
  'timeline',
  'points',
];

/** Loads each sweep point's runs from the store, skipping missing runs. */
class StoredPoints {
  readonly #plans = new Map<number, { readonly plan: RunPlan; readonly key: string }[]>();
  readonly #store: DirectoryStore;

  constructor({ loaded, store, keys }: FinishedSweep) {
    this.#store = store;
    for (const [i, plan] of plansOf(loaded).entries()) {
      const list = this.#plans.get(plan.point) ?? [];
      list.push({ plan, key: keys?.[i] ?? contentKey(plan.scenario, plan.seed) });
      this.#plans.set(plan.point, list);
    }
  }

  runs(point: number): RunResult[] {
    const runs: RunResult[] = [];
    for (const { plan, key } of this.#plans.get(point) ?? []) {
      const result = this.#store.load(key);
      if (result !== null) runs.push({ ...result, point, replication: plan.replication });
    }
    return runs;
  }

  *all(): Generator<RunResult> {
    for (const point of this.#plans.keys()) yield* this.runs(point);
  }
}

interface Digest {
  readonly notes: readonly Note[];
  readonly summary: PointSummary;
  readonly figures: PointFigures;
}

/** The summary of one point, with its notes. */
function summaryOf(
  { loaded, store }: FinishedSweep,
  point: number,
  runs: readonly RunResult[],
): Summary {
  const summary = summarize(
    runs.map((run) => ({ ...run, point: 0 })),
    [loaded.points[point]],
    { ...store.origin, profiles: loaded.profiles },
  );
  return { ...summary, points: [{ ...summary.points[0], point }] };
}

/** Tables that can be written from the in-memory `Digest`s, without loading runs again. */
const OF_DIGESTS = ['thresholds', 'stages'];
/** Tables that need a point's full summary, which a `Digest` does not keep. */
const OF_WHOLE_SUMMARIES = ['estimates', 'outages'];

/** Yields one CSV table in chunks, point by point, with a single header. */
function* tableChunks(
  given: FinishedSweep,
  summary: Summary,
  points: StoredPoints,
  name: string,
): Generator<string> {
  const scenarios = given.loaded.points;
  const chunksOf = (of: Summary, results: readonly RunResult[]): Iterable<string> =>
    csvFiles({ summary: of, results, points: scenarios })
      .find((csv) => csv.name === `${name}.csv`)
      ?.chunks() ?? [];
  if (OF_DIGESTS.includes(name)) {
    yield* chunksOf(summary, []);
    return;
  }
  let header = true;
  for (const index of scenarios.keys()) {
    const results = points.runs(index);
    if (results.length === 0) continue;
    const whole = OF_WHOLE_SUMMARIES.includes(name) ? summaryOf(given, index, results).points : [];
    let first = true;
    for (const chunk of chunksOf({ ...summary, points: whole }, results)) {
      if (!first || header) yield chunk;
      first = false;
    }
    // A point may lack the table (pods.csv), in which case the header is still to be written.
    header &&= first;
  }
}

export interface WrittenSweep extends Omit<Simulated, 'loaded'> {
  replyTo(summary: Summary): Reply;
}

/** Writes a sweep's files. */
export function finishSweep(given: FinishedSweep, io: Io): WrittenSweep {
  const { loaded, folder } = given;
  const points = new StoredPoints(given);
  const figures = figuresOf(loaded.points.map((point) => point.scenario));
  const subjects = figureSubjects(loaded.points.map((point) => point.scenario));
  const question = questionOf(loaded.points.map((point) => point.scenario));
  const digests: Digest[] = [];
  const pointRows = new PointRows(loaded.points);
  const warmUps = new WarmUps();
  for (const index of loaded.points.keys()) {
    const runs = points.runs(index);
    if (runs.length === 0) continue;
    const whole = summaryOf(given, index, runs);
    const [summary] = whole.points;
    const { scenario } = loaded.points[index];
    pointRows.add(summary, runs, scenario);
    warmUps.add(scenario, runs);
    const values = figures.map((figure) => meanFigure(figure, runs));
    const shown = shownFigures(subjects, runs, scenario, question);
    digests.push({
      // Drop the large fields, which the console, the manifest and small tables do not need.
      summary: { ...summary, figures: shown, metrics: [], outages: [] },
      figures: { axes: summary.axes, values },
      notes: whole.notes,
    });
  }
  const axes = axisNames(loaded.points);
  const rows = sensitivityRows(
    axes,
    figures,
    digests.map((digest) => digest.figures),
  );
  const summary = wholeSummary(given, axes, digests);
  const chunksOf = (name: string): Iterable<string> => {
    if (name === 'points') return [pointRows.text()];
    return name === 'runs'
      ? streamedRuns({ summary, points: loaded.points }, () => points.all())
      : tableChunks(given, summary, points, name);
  };
  const files: StreamedFile[] = (given.files ?? DEFAULT_FILES).map((name) => ({
    name: `${name}.csv`,
    text: chunksOf(name),
  }));
  files.push({ name: 'sensitivity.csv', text: sensitivityCsv(rows) });
  const volatile = { wallSeconds: given.wallMs / 1000 };
  replaceResults(folder, withManifest(files, summary, loaded, volatile));
  io.err(warmUps.text());
  const names = [...files.map(({ name }) => name), 'manifest.json'];
  return {
    summary,
    runsOf: (point) => points.runs(point),
    replyTo: (tried) => ({
      code: tried.exitStatus,
      summary: tried,
      csv: () => pointRows.text(),
      json: () => renderJson(tried),
      answers: [sweepAnswer(tried, rows, { folder, files: names })],
    }),
  };
}

function wholeSummary(
  given: FinishedSweep,
  axes: readonly string[],
  digests: readonly Digest[],
): Summary {
  const { loaded } = given;
  const [{ scenario }] = loaded.points;
  const points = digests.map((digest) => digest.summary);
  let eventCount = 0;
  for (const { runs } of points) for (const run of runs) eventCount += run.eventCount;
  return {
    name: loaded.name,
    description: loaded.description,
    ...given.store.origin,
    command: given.command,
    seed: scenario.seed,
    replications: scenario.replications,
    horizonNs: asRun(scenario, points[0]?.runs ?? []).horizonNs,
    warmupNs: scenario.warmupNs,
    eventCount,
    interrupted: given.interrupted,
    axes,
    points: withVariedCauses(points, loaded.points),
    notes: joinedNotes(digests.map(({ summary: { point }, notes }) => ({ point, notes }))),
    ...variedIn(loaded.points),
    exitStatus: exitStatusAt(points),
  };
}
