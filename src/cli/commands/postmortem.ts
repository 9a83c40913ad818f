/** `wavetank postmortem`: finds the faults that best explain an incident's metrics. */

import { type Command, InvalidArgumentError, Option } from 'commander';
import type { Scenario } from '../../../spec/scenario/index.ts';
import { UserError } from '../../host/user-error.ts';
import type { Observation } from '../../import/prometheus/series.ts';
import {
  type Answer,
  type Block,
  lines,
  right,
  section,
  span,
  table,
  verbatim,
} from '../../output/answer.ts';
import { formatShare, formatValue } from '../../output/format.ts';
import { jsonText } from '../../output/json.ts';
import { candidatesOf, type FaultCandidate } from '../../questions/postmortem/candidates.ts';
import {
  changesOf,
  findIncident,
  type Incident,
  type ObservedChange,
} from '../../questions/postmortem/incident.ts';
import {
  EXPLAINED_MIN,
  type IncidentFit,
  Postmortem,
  type Schedule,
  type SizedCandidate,
  scheduleOf,
} from '../../questions/postmortem/ranking.ts';
import {
  type IncidentTimeline,
  observedTimeline,
  partOf,
} from '../../questions/postmortem/timeline.ts';
import type { RunResult } from '../../run/result.ts';
import { loadObservation, type SourceOptions } from '../../sources/observation.ts';
import { refuseOtherFiles, writeWithBackup } from '../../store/replaceable.ts';
import { InvalidScenario } from '../errors.ts';
import { EXIT } from '../exit-codes.ts';
import type { CommandIo, Io } from '../io.ts';
import { loadScenario } from '../load.ts';
import { runFit } from '../observed/run-fit.ts';
import { examples, type Finish, seedText, setOption, withExecutor } from '../options.ts';
import type { CommandOutcome } from '../reply.ts';
import { type Runner, withRunner } from '../runner.ts';
import { unixSeconds, withSource } from '../source-options.ts';

export interface PostmortemOptions extends SourceOptions {
  readonly fromPrometheus: readonly string[];
  /** Start and end of the incident, in Unix seconds. */
  readonly incident?: readonly [number, number];
  readonly out: string;
  readonly set: readonly string[];
  readonly seed?: string;
  readonly jobs?: number;
  readonly executor?: string;
  /** Tries only faults whose name contains one of these strings; all faults if empty. */
  readonly fault: readonly string[];
}

/** How many of the best candidates get their magnitude refined, and in how many rounds. */
const FINER = 3;
const FINER_ROUNDS = 2;
const RANKED = 8;
const CODES = {
  found: EXIT.good,
  'none fits': EXIT.thresholdFailed,
  'nothing happened': EXIT.inconclusive,
};
/** A metric is shown only if the absolute log ratio of its change exceeds this. */
const SHOWN_LOG = 0.4;

async function postmortemCommand(
  given: string | undefined,
  options: PostmortemOptions,
  io: CommandIo,
): Promise<CommandOutcome> {
  if (given === undefined) refuseOtherFiles(options.out, 'Scenario');
  const observation = await loadObservation(
    options.fromPrometheus,
    { ...options, isTimeline: true },
    io,
  );
  if (observation === null) return EXIT.invalidScenario;
  const timeline = observedTimeline(observation);
  const incident = incidentOf(observation, options) ?? findIncident(timeline);
  if (incident === null) {
    const text = 'No incident found in this time range: no metric doubled or halved.';
    return { code: EXIT.inconclusive, answers: [{ verdict: span(text, 'warn') }] };
  }
  checkTimeBefore(incident, timeline);
  const file = given ?? (await calibrated(observation, incident, options, io));
  if (file === null) return EXIT.invalidScenario;
  return withRunner(options, io, async (runner) => {
    const schedule = scheduleOf(incident, timeline.stepSeconds);
    const simulator = new Simulator(file, schedule, options, runner, io);
    const found = await search(simulator, changesOf(timeline, incident), options.fault);
    const times = {
      from: clock(observation.from + incident.from),
      to: clock(observation.from + incident.to),
    };
    const when = `${times.from} to ${times.to}, ${Math.round(incident.to - incident.from)} s`;
    const repeat = (fit: IncidentFit): string =>
      io.typed().sameCluster('run', simulator.settings(fit)).as('run', [file]).text;
    return {
      code: CODES[found.verdict],
      answers: [postmortemAnswer(found, when, repeat)],
      isDetailed: true,
      json: () =>
        jsonText({ incident: times, verdict: found.verdict, candidates: candidatesIn(found) }),
    };
  });
}

/** Requires two steps of data before the incident, to serve as the baseline. */
function checkTimeBefore({ from }: Incident, { stepSeconds }: IncidentTimeline): void {
  if (from >= 2 * stepSeconds) return;
  throw new UserError({
    code: 'WT8061',
    message: 'the incident starts at the first sample, so there is no baseline to compare with',
    path: '',
    hint: 'Use an earlier start time, or set --incident FROM..TO.',
  });
}

function incidentOf({ from }: Observation, { incident }: PostmortemOptions): Incident | null {
  return incident === undefined ? null : { from: incident[0] - from, to: incident[1] - from };
}

/** Fits a scenario to the metrics before the incident, writes it, and returns its path. */
async function calibrated(
  observation: Observation,
  incident: Incident,
  options: PostmortemOptions,
  io: Io,
): Promise<string | null> {
  const calm = partOf(observation, observation.from, observation.from + incident.from);
  const text = (await runFit(calm, { name: 'incident' }, io))?.text ?? null;
  if (text === null) return null;
  writeWithBackup(options.out, text, io);
  io.err(`${options.out}: the cluster before the incident\n`);
  return options.out;
}

class Simulator {
  readonly #file: string;
  readonly schedule: Schedule;
  readonly #options: PostmortemOptions;
  readonly #runner: Runner;
  readonly #io: Io;

  constructor(
    file: string,
    schedule: Schedule,
    options: PostmortemOptions,
    runner: Runner,
    io: Io,
  ) {
    this.#file = file;
    this.schedule = schedule;
    this.#options = options;
    this.#runner = runner;
    this.#io = io;
  }

  settings(trial: SizedCandidate | null): readonly string[] {
    const { warmupSeconds, seconds, incident } = this.schedule;
    const atNs = (warmupSeconds + incident.from) * 1e9;
    const forNs = (incident.to - incident.from) * 1e9;
    return [
      ...this.#options.set,
      'thresholds=[]',
      `horizon=${seconds}s`,
      `warmup=${warmupSeconds}s`,
      ...(trial === null ? ['faults=[]'] : trial.candidate.settings(trial.magnitude, atNs, forNs)),
    ];
  }

  /** Loads the scenario for a trial. */
  scenario(trial: SizedCandidate | null): Scenario {
    const { seed } = this.#options;
    const set = [...this.settings(trial), `seriesInterval=${this.schedule.stepSeconds}s`];
    const loaded = loadScenario(this.#file, { set, seed, replications: 1 }, this.#io);
    if (loaded === null) throw new InvalidScenario();
    return loaded.points[0].scenario;
  }

  async run(trials: readonly (SizedCandidate | null)[]): Promise<readonly RunResult[]> {
    const scenarios = trials.map((trial) => this.scenario(trial));
    return (await this.#runner.simulate(scenarios, 'candidate faults')).flat();
  }
}

function wantedOf(
  all: readonly FaultCandidate[],
  parts: readonly string[],
): readonly FaultCandidate[] {
  const unknown = parts.find((part) => !all.some(({ name }) => name.includes(part)));
  if (unknown === undefined) {
    return parts.length === 0 ? all : all.filter(({ name }) => parts.some((p) => name.includes(p)));
  }
  throw new UserError({
    code: 'WT8060',
    message: `--fault: no candidate fault has '${unknown}' in its name`,
    path: '',
    hint: `There are: ${all.map(({ name }) => name).join(', ')}.`,
  });
}

async function search(
  simulator: Simulator,
  observed: ReadonlyMap<string, ObservedChange>,
  fault: readonly string[],
): Promise<Postmortem> {
  const candidates = wantedOf(candidatesOf(simulator.scenario(null)), fault);
  const calm = await simulator.run([null]);
  const postmortem = new Postmortem(observed, simulator.schedule, calm[0]);
  if (postmortem.nothingHappened) return postmortem;
  let trials: SizedCandidate[] = candidates.flatMap((candidate) =>
    candidate.magnitudes.map((magnitude) => ({ candidate, magnitude })),
  );
  for (let round = 0; round <= FINER_ROUNDS; round++) {
    const runs = await simulator.run(trials);
    for (const [i, trial] of trials.entries()) postmortem.add(trial, runs[i]);
    trials = postmortem.finer(FINER);
  }
  return postmortem;
}

function clock(seconds: number): string {
  return `${new Date(seconds * 1000).toISOString().slice(0, 19)}Z`;
}

function candidatesIn({
  ranking,
}: Postmortem): { fault: string; magnitude: string; explained: number }[] {
  return ranking.map(({ candidate, magnitude, explained }) => ({
    fault: candidate.name,
    magnitude: candidate.text(magnitude),
    explained,
  }));
}

function findingOf({ ranking, verdict }: Postmortem, repeat: (fit: IncidentFit) => string): Answer {
  const best = ranking.at(0);
  if (best === undefined)
    return {
      verdict: span(
        'No fault is needed to explain this: runs without a fault vary as much.',
        'warn',
      ),
    };
  if (verdict === 'none fits') {
    const least = formatShare(EXPLAINED_MIN);
    return {
      verdict: span(
        `No fault fits: the best one explains less than ${least} of the change.`,
        'bad',
      ),
      footer:
        'The cause may be another fault, several faults at once, or something missing from the scenario.',
    };
  }
  return {
    verdict: span(
      `Best match: ${best.candidate.name}, ${best.candidate.text(best.magnitude)}.`,
      'good',
    ),
    diagnosis: [lines('To simulate it:'), verbatim([repeat(best)])],
  };
}

function postmortemAnswer(
  found: Postmortem,
  when: string,
  repeat: (fit: IncidentFit) => string,
): Answer {
  const rows = candidatesIn(found)
    .slice(0, RANKED)
    .map(({ fault, magnitude, explained }) => [
      formatShare(Math.max(0, explained)),
      fault,
      magnitude,
    ]);
  const sections = [
    section('Candidates', table([right('explained'), 'fault', 'magnitude'], rows)),
    section('Changes', changesTable(found.observed, found.ranking.at(0))),
  ];
  return { ...findingOf(found, repeat), details: () => ({ title: `Incident: ${when}`, sections }) };
}

/** Tabulates the metrics that changed in the incident or in the best-fitting simulation. */
function changesTable(
  observed: ReadonlyMap<string, ObservedChange>,
  best: IncidentFit | undefined,
): Block {
  const shown = [...observed.values()].filter(({ key, logDuring }) => {
    const simulated = best?.changes.get(key)?.logDuring ?? 0;
    return Math.abs(logDuring) > SHOWN_LOG || Math.abs(simulated) > SHOWN_LOG;
  });
  const rows = shown.map(({ key, track, before, during, after }) => {
    const unit = track.kind === 'mean' ? 's' : track.kind === 'level' ? '1' : '1/s';
    const run = best?.changes.get(key);
    const values = [before, during, after, run?.before, run?.during, run?.after];
    return [track.name, track.aspect, ...values.map((value) => formatValue(value, unit))];
  });
  const times = ['before', 'during', 'after'].map(right);
  return table(['observed, then simulated', '', ...times, ...times], rows);
}

/** Parses a range such as '2025-01-01T12:03:00Z..2025-01-01T12:05:00Z' into Unix seconds. */
function timeRange(text: string): [number, number] {
  const [from, to, ...rest] = text.split('..').map(unixSeconds);
  if (rest.length === 0 && from < to) return [from, to];
  throw new InvalidArgumentError('Expected two times, FROM..TO.');
}

export function define(command: Command, io: CommandIo, finish: Finish): void {
  command
    .description(
      'Simulates candidate faults at several severities and ranks them by how much of the ' +
        'change in the metrics they explain. Reports if no fault fits.',
    )
    .argument(
      '[scenario]',
      'scenario of the cluster (default: calibrated from metrics before the incident)',
    )
    .requiredOption(
      '--from-prometheus <range...>',
      'Prometheus URL, saved query_range responses, or OpenMetrics with timestamps',
    )
    .option(
      '--incident <from..to>',
      'time range of the incident (default: detected from the metrics)',
      timeRange,
    )
    .addOption(
      new Option(
        '--fault <text...>',
        'try only faults whose name contains this text, e.g. disk',
      ).default([], 'all'),
    )
    .addOption(setOption())
    .option('--seed <text>', "override the scenario's random seed", seedText)
    .option('--out <file>', 'output file for the calibrated scenario', 'incident.yaml')
    .addOption(
      new Option('-o, --output <format>', 'output format')
        .choices(['text', 'json'])
        .default('text'),
    );
  withExecutor(withSource(command))
    .addHelpText(
      'after',
      examples([
        ['postmortem --from-prometheus http://prometheus:9090 --last 30m', 'find the likely cause'],
        ['postmortem cluster.yaml --from-prometheus range.json', 'use your own scenario'],
        ['postmortem --from-prometheus range.json --fault disk network', 'try only these faults'],
      ]),
    )
    .action((scenario: string | undefined, options) =>
      finish(postmortemCommand(scenario, options, io)),
    );
}
