/** The studies of the command line as functions of a scenario's YAML text. */

import type { Scenario } from '../spec/scenario/index.ts';
import { askAdvice } from './cases/advise/ask.ts';
import type { Advice } from './cases/advise/result.ts';
import type { CasesResult } from './cases/answer.ts';
import { resultOf } from './cases/answer.ts';
import type { ExplainOptions } from './cases/explain.ts';
import { explained } from './cases/explain.ts';
import { type AskedCases, casesOf, type ReadCase } from './cases/read.ts';
import type { CaseOptions } from './cases/simulate.ts';
import { simulateCases } from './cases/simulate.ts';
import { migrateScenario } from './cases/store/migrate/written-scenarios.ts';
import { STUDY_DEFAULTS } from './cases/study/defaults.ts';
import { localStudy } from './cases/study/local-study.ts';
import { compareSettings } from './compare/sides/ask.ts';
import { readGates } from './compare/sides/metrics.ts';
import type { ComparisonFindings } from './compare/sides/result.ts';
import type { Summary } from './explain/notes/notes.ts';
import { UserError } from './host/errors.ts';
import { readBenchmark } from './import/benchmark/config/read.ts';
import { withMeasurements } from './import/calibrate/measured-files.ts';
import { askCapacity, type CapacityOptions } from './plan/capacity/ask.ts';
import { type CapacityQuery, capacityQuestions, growthRange } from './plan/capacity/question.ts';
import type { CapacityResult } from './plan/capacity/result.ts';
import type { PlannerOptions } from './plan/confirm.ts';
import { readPrices } from './plan/cost/price-file.ts';
import { review } from './plan/review/ask.ts';
import type { ReviewResult } from './plan/review/result.ts';
import { findSize } from './plan/size/ask.ts';
import type { SizeResult } from './plan/size/result.ts';
import { knownConstants } from './run/constants.ts';
import type { Study } from './run/study.ts';
import { profilesByName } from './scenario/disks/named.ts';
import type { ParseOptions } from './scenario/experiments/parse-options.ts';
import { parseScenario } from './scenario/parse-scenario.ts';
import type { FileReader } from './scenario/reader/distribution.ts';
import { renderProblem } from './scenario/syntax/problem.ts';

/** Asks for the verdict and the figures of each case. A command stores them between these steps. */
export async function askCases(
  asked: AskedCases,
  options: CaseOptions & ExplainOptions,
  study: Study,
): Promise<CasesResult> {
  return explained(resultOf(await simulateCases(asked, options, study)), options, study);
}

/** The options of every question. */
export interface StudyOptions {
  /** `path=value` settings applied to the scenario, like `--set`. */
  readonly set?: readonly string[];
  readonly seed?: string;
  /** Runs per setting. A search starts with this many and adds more while inconclusive. */
  readonly seeds?: number;
  /** Reads files that the scenario names. */
  readonly reader?: FileReader;
  /** Runs the simulations. The default blocks the calling thread. */
  readonly study?: Study;
}

/** The options that `findCapacity` and `sizeControlPlane` share. */
export interface LimitOptions
  extends StudyOptions,
    Pick<PlannerOptions, 'estimate' | 'failover' | 'provider'> {
  /** The percentage of CPU, memory and disk that must stay free. */
  readonly headroom?: number;
  /** Maximum number of runs for one inconclusive value. */
  readonly seedsMax?: number;
}

function casesIn(
  text: string,
  options: StudyOptions,
  set: readonly string[] = [],
): AskedCases<ReadCase> {
  const parse: ParseOptions = {
    file: 'scenario',
    reader: options.reader && withMeasurements(options.reader),
    readBenchmark,
    profiles: profilesByName,
    constants: knownConstants(),
    overrides: [...(options.set ?? []), ...set],
    refusesIdleSettings: set.length === 0,
    seed: options.seed,
    replications: options.seeds,
  };
  const migrated = migrateScenario(text, parse);
  const parsed = parseScenario(migrated, parse);
  const asked = casesOf(parsed, migrated, parse);
  if (asked !== null) return asked;
  const [{ code, hint }] = parsed.problems;
  const message = parsed.problems.map(renderProblem).join('\n\n');
  throw new UserError({ code, message, path: '', hint });
}

function caseOf(text: string, options: StudyOptions, set?: readonly string[]): ReadCase {
  const { experiment, points } = casesIn(text, options, set);
  if (experiment === null) return points[0];
  const message = 'the text is an experiment, but a study takes a scenario';
  throw new UserError({ code: 'WT8042', message, path: '', hint: 'Pass its base scenario.' });
}

export function readScenario(
  text: string,
  options: StudyOptions,
  set: readonly string[] = [],
): Scenario {
  return caseOf(text, options, set).scenario;
}

/** `wavetank run`: the verdict and the figures of the case that decides, for each point. */
export async function runScenario(
  text: string,
  options: StudyOptions & Pick<ExplainOptions, 'try'> = {},
): Promise<Summary> {
  const { study = localStudy() } = options;
  return (await askCases(casesIn(text, options), { try: options.try }, study)).summary;
}

function planOptions<T extends LimitOptions>(options: T): Omit<T, 'headroom'> & PlannerOptions {
  return {
    ...options,
    study: options.study ?? localStudy(),
    seedsMax: options.seedsMax ?? STUDY_DEFAULTS.seedsMax,
    headroom: (options.headroom ?? STUDY_DEFAULTS.headroom) / 100,
  };
}

/** `wavetank capacity`: the limit of a parameter, in `answers` for each value of `varyAlso`. */
export async function findCapacity(
  text: string,
  options: LimitOptions & Partial<CapacityQuery> & Pick<CapacityOptions, 'details' | 'tier'> = {},
): Promise<CapacityResult> {
  const query: CapacityQuery = {
    ...options,
    vary: options.vary ?? growthRange((set) => readScenario(text, options, set)),
    search: options.search ?? 'predict',
    uncertainty: options.uncertainty ?? STUDY_DEFAULTS.uncertainty,
    samplesAlways: options.uncertainty !== undefined,
  };
  const questions = capacityQuestions(query, (set) => readScenario(text, options, set));
  return askCapacity(questions, planOptions(options));
}

/** `wavetank size`: the smallest hosts that pass with one host down. */
export async function sizeControlPlane(
  text: string,
  options: LimitOptions & {
    readonly hosts?: number;
    /** The text of a price file, as `--prices` reads it. */
    readonly prices?: string;
  } = {},
): Promise<SizeResult> {
  return findSize((set) => readScenario(text, options, set), {
    ...planOptions(options),
    prices: options.prices === undefined ? undefined : readPrices(options.prices, 'your list'),
  });
}

/** `wavetank compare`: how the metrics of `after` differ from `before`, paired by seed. */
export async function compareScenarios(
  before: string,
  after: string,
  options: StudyOptions & {
    readonly gates?: readonly string[];
    readonly uncertainty?: number;
  } = {},
): Promise<ComparisonFindings> {
  const { study = localStudy(), uncertainty = 0 } = options;
  const gates = readGates(options.gates ?? []);
  const settings = Object.entries({ before, after }).map(([name, text]) => ({
    name,
    points: [caseOf(text, options)],
  }));
  return (await compareSettings(settings, { gates, uncertainty }, study)).findings;
}

/** `wavetank review`: the cost of each fault, the load with one host down, and timer conflicts. */
export async function reviewScenario(
  text: string,
  options: Omit<StudyOptions, 'seeds'> & { readonly recoveryTimeNs?: number } = {},
): Promise<ReviewResult> {
  const { study = localStudy(), recoveryTimeNs = STUDY_DEFAULTS.recoveryTimeNs } = options;
  return review(caseOf(text, options), { recoveryTimeNs }, study);
}

/** `wavetank advise`: configuration changes, ranked by their effect on each threshold. */
export async function adviseScenario(
  text: string,
  options: StudyOptions & { readonly uncertainty?: number } = {},
): Promise<Advice> {
  const { study = localStudy(), uncertainty = STUDY_DEFAULTS.uncertainty } = options;
  const seeded = { ...options, seeds: options.seeds ?? STUDY_DEFAULTS.adviceSeeds };
  const samplesAlways = options.uncertainty !== undefined;
  return askAdvice(
    caseOf(text, seeded),
    { seeds: options.seeds, uncertainty, samplesAlways },
    study,
  );
}
