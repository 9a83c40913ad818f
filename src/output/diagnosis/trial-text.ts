/** The cause and the remedy of a diagnosis, with what reruns showed of them. */

import type { Cause, Remedy } from '../../analyze/causes/cause.ts';
import type {
  Diagnosis,
  DroppedRemedy,
  Suspect,
  Trial,
  TriedRemedy,
} from '../../analyze/causes/diagnosis.ts';
import type { Move } from '../../analyze/causes/effects.ts';
import { isFelt } from '../../analyze/runs/health.ts';
import { hasRecovered } from '../../analyze/runs/recovery/recovery.ts';
import { runsToDecide } from '../../analyze/runs/sparse-quantile.ts';
import { isBeyondLimit, type ThresholdResult } from '../../analyze/verdicts/thresholds.ts';
import { isMiss } from '../../analyze/verdicts/verdict-order.ts';
import { benchmarkFigureName } from '../../scenario/derived/benchmark.ts';
import { isHealthThreshold } from '../../scenario/thresholds/slos.ts';
import {
  kept,
  ledBy,
  lines,
  type Paragraphs,
  paragraphs,
  type Section,
  section,
  verbatim,
} from '../answer.ts';
import { thresholdValue } from '../figures.ts';
import { counted, formatValue, inWords } from '../format.ts';
import { adviceTexts, causeText, causeTexts, remedyText } from './cause-text.ts';
import { faultName } from './fault-text.ts';
import { healthClause } from './health-text.ts';
import { measureText } from './measure-text.ts';
import { recoveryPhrase } from './recovery-text.ts';
import { assignmentsText, changeText, followUpTexts } from './remedy-text.ts';
import { thresholdLabel, thresholdSubject } from './threshold-label.ts';

const NAMED_MAX = 3;
/** Replications that give a confidence interval, and the most that are suggested. */
const RUNS_USUAL = 5;
const RUNS_MAX = 100;

export interface TrialContext {
  /** The command that repeats the run; '' if there is none. */
  readonly command: string;
  /** The number of replications. */
  readonly runs: number;
  /** The command runs several points, so it would not repeat the rerun of one. */
  readonly isSweep?: boolean;
}

/** 'p99 of API latency 9.6 s → 41 ms'. */
export function moveText({ measure, unit, before, after }: Move): string {
  const [from, to] = [before, after].map((value) =>
    value === null ? 'no value' : formatValue(value, unit),
  );
  return `${measureText(measure)} ${from} → ${to}`;
}

function namesText(names: readonly string[]): string {
  const more = names.length - NAMED_MAX;
  return inWords([...names.slice(0, NAMED_MAX), ...(more > 0 ? [`${more} more`] : [])]);
}

function suspectNames(suspects: readonly Suspect[]): string[] {
  return suspects.map(({ kind, name }) =>
    kind === 'fault' ? faultName(name) : `the clock error of ${name}`,
  );
}

/** No change of the load or the cluster gives it a verdict. */
function isSkipped({ metric, reason }: ThresholdResult): boolean {
  return reason === 'not-simulated' || benchmarkFigureName(metric) !== undefined;
}

/** How to get a verdict, if the rerun was too short to show a pass. */
function wayOn({ thresholds, after }: TriedRemedy, runs: number): string {
  const empty = thresholds.find((one) => one.verdict === 'no-data' && !isSkipped(one));
  if (after.verdict === 'no-data' && empty)
    return `For a verdict, add a load that gives ${thresholdSubject(empty)}, or drop that threshold.`;
  if (after.verdict !== 'inconclusive') return '';
  const open = thresholds.filter(({ verdict }) => verdict === 'inconclusive');
  const needed = Math.ceil(
    Math.max(...open.map(({ sparse }) => (sparse ? runsToDecide(sparse) : RUNS_USUAL))),
  );
  if (needed > RUNS_MAX) return 'For a verdict, raise `horizon`; that command says how far.';
  return needed > runs ? `For a verdict, add --seeds ${needed}.` : '';
}

/** A host that stays down fails `healthy` whatever the remedy is, so this names what is felt. */
function feltText({ health }: Diagnosis): string {
  const felt = health.find(isFelt);
  return felt === undefined
    ? 'and clients notice nothing. The threshold on health still counts the replicas that are down'
    : `but ${healthClause(felt)}`;
}

function outcomeText({ thresholds, after }: TriedRemedy): string {
  const failed = thresholds.filter(({ verdict }) => verdict === 'fail');
  const hasFault = after.causes.some(({ kind }) => kind === 'fault');
  if (hasFault && failed.length > 0 && failed.every(isHealthThreshold)) return feltText(after);
  const open = thresholds.filter(({ verdict }) => isMiss(verdict)).length;
  if (failed.length > 0) {
    const which =
      failed.length > 1
        ? `${failed.length} thresholds still fail, such as`
        : 'a threshold still fails:';
    return `but ${which} ${thresholdLabel(failed[0])}, ${thresholdValue(failed[0])}`;
  }
  const isIll = after.health.some(({ state }) => state !== 'healthy');
  if (thresholds.length === 0)
    return isIll ? 'but some ill health remains' : 'and the cluster stays healthy';
  const isGone = !isIll && !thresholds.some(isBeyondLimit) && after.verdict !== 'overloaded';
  if (isGone && open > 0 && !thresholds.some((one) => isMiss(one.verdict) && isSkipped(one)))
    return `and the misses are gone, but the run has too few samples for ${counted(open, 'threshold')}`;
  const passed = open === 0 ? 'all thresholds pass' : `no threshold fails (${open} inconclusive)`;
  return `and ${passed}${isIll ? '; some ill health remains' : ''}`;
}

function triedText(tried: TriedRemedy, { replication, breakers }: Trial, runs: number): string {
  const where = runs > 1 ? ` in run ${replication + 1} of ${runs}` : '';
  const { recovery } = tried.after;
  const start = `with ${tried.remedies.length > 1 ? 'them' : 'it'}${where}`;
  if (breakers && recovery && hasRecovered(recovery)) {
    const subject = recovery.state === 'recovered' ? 'the cluster ' : '';
    const thresholds = tried.thresholds.length > 0 ? `, ${outcomeText(tried)}` : '';
    return `${start}, ${subject}${recoveryPhrase(recovery)}${thresholds}.`;
  }
  const effect = tried.effect === null ? 'little changes' : moveText(tried.effect);
  return `${start}, ${effect}, ${outcomeText(tried)}.`;
}

function droppedText({ remedy, harm }: DroppedRemedy): string {
  return `${remedy.setting} (${harm === null ? 'no effect' : `harmful: ${moveText(harm)}`}).`;
}

export function remedyName({ remedies }: { readonly remedies: readonly Remedy[] }): string {
  return remedies.map(changeText).join(', and ');
}

/** Names the command that tries what was not tried. */
function howToTry(command: string): string {
  return command === '' ? 'no run has tested this.' : `${command} --try`;
}

/** How to test these causes; '' if no rerun could. */
export function untriedText(causes: readonly Cause[], command = ''): string {
  const isTriable = causes.some(
    ({ kind, remedy, isVaried }) => kind === 'fault' || (remedy !== null && !isVaried),
  );
  return isTriable ? howToTry(command) : '';
}

/** The other changes that were tried against a loop. */
function breakerParagraphs({ breakers = [], remedy: chosen }: Trial): Paragraphs[] {
  const others = breakers.flatMap(({ remedy, recovery }) =>
    recovery && !chosen?.remedies.some(({ setting }) => setting === remedy.setting)
      ? { remedy, recovery }
      : [],
  );
  const helpful = others.filter(
    ({ recovery }) => hasRecovered(recovery) || recovery.state === 'draining',
  );
  const rest = others.filter((one) => !helpful.includes(one)).map(({ remedy }) => remedy.setting);
  return [
    paragraphs(
      'Try',
      ledBy(
        chosen ? 'or' : '',
        helpful.map(
          ({ remedy, recovery }) => `${changeText(remedy)}: ${recoveryPhrase(recovery)}.`,
        ),
      ),
    ),
    paragraphs('Tried', rest.length > 0 ? [`${rest.join('; ')} (not enough).`] : []),
  ];
}

/** Each change that was tried against a loop, with the flags that repeat it. */
export function breakerSection({ trial }: Diagnosis): Section {
  const blocks = (trial?.breakers ?? []).flatMap(({ remedy, recovery }) => [
    lines(`${changeText(remedy)}: ${recovery ? recoveryPhrase(recovery) : 'not tried'}`),
    verbatim([`  ${assignmentsText(remedy.set)}`]),
  ]);
  return section('What breaks the loop', ...blocks);
}

function triedParagraphs(
  trial: Trial,
  advice: readonly string[],
  { command, runs, isSweep }: TrialContext,
): Paragraphs[] {
  const { remedy, dropped, untried, isOverBudget } = trial;
  const undecided = [...suspectNames(trial.undecided), ...(trial.settings?.undecided ?? [])];
  const open = paragraphs('Not tried', [
    untried === null ? '' : `${changeText(untried)}.`,
    undecided.length === 0 ? '' : `No rerun decided on ${namesText(undecided)} alone.`,
    isOverBudget ? `The reruns stopped early.${command && ` To go on: ${howToTry(command)}`}` : '',
  ]);
  // What did not help matters only if nothing did.
  if (remedy === null)
    return [
      paragraphs('Try', advice),
      ...breakerParagraphs(trial),
      paragraphs('Tried', dropped.map(droppedText)),
      open,
    ];
  const flags = assignmentsText(remedy.remedies.flatMap(({ set }) => set));
  return [
    paragraphs('Try', [
      `${remedyName(remedy)}.`,
      ...new Set(remedy.remedies.flatMap(followUpTexts)),
    ]),
    kept(
      paragraphs('Tried', [
        triedText(remedy, trial, runs),
        remedy.costs ? `Worse: ${remedy.costs.map(moveText).join('; ')}.` : '',
        isSweep ? flags : `${command} ${flags}`.trim(),
        wayOn(remedy, runs),
      ]),
    ),
    paragraphs('Try', ledBy('or', advice)),
    ...breakerParagraphs(trial),
    open,
  ];
}

/** The first remedy that the causes suggest, which no rerun has tested. */
export function untriedParagraphs(causes: readonly Cause[], command = ''): Paragraphs[] {
  return [
    paragraphs('Try', [remedyText({ causes })]),
    paragraphs('Not tried', [untriedText(causes, command)], 'dim'),
  ];
}

/** What the reruns cleared. Settings and load are of interest only if no cause was found. */
function clearedTexts({ harmless, settings, failsWithLessLoad, isUnexplained }: Trial): string[] {
  const names = isUnexplained ? (settings?.harmless ?? []) : [];
  return [
    harmless.length > 0 ? `No miss shrinks without ${namesText(suspectNames(harmless))}.` : '',
    names.length > 0 ? `No miss ends or halves with the default of ${namesText(names)}.` : '',
    isUnexplained && failsWithLessLoad ? 'It also fails with a quarter of the load.' : '',
  ];
}

/** A random fault is named after its entry. */
function isFromEntry({ name }: Cause, entry: string): boolean {
  return `${name}:`.startsWith(`${entry}:`);
}

/** Only a rerun without a fault shows that it matters. */
function isSuspect(cause: Cause, trial: Trial | undefined): boolean {
  if (cause.kind !== 'fault' || cause.isCertain) return false;
  return trial?.undecided.some(({ name }) => isFromEntry(cause, name)) ?? true;
}

/**
 * The texts after "Cause:" and "Suspect:". In a comparison, the first side counts as a rerun
 * without the `changedFaults`.
 */
export function causeAndSuspect(
  { causes, trial }: Pick<Diagnosis, 'causes' | 'trial'>,
  changedFaults: readonly string[] = [],
): { cause: string; suspect: string } {
  const suspects = causes.filter(
    (one) => isSuspect(one, trial) && !changedFaults.some((name) => isFromEntry(one, name)),
  );
  return {
    cause: causeText({ causes: causes.filter((one) => !suspects.includes(one)), trial }),
    suspect: causeText({ causes: suspects }),
  };
}

/** The causes of the first miss, the faults that no rerun has confirmed, and the other causes. */
function causeParagraphs({ trial, causes, verdict }: Diagnosis): Paragraphs[] {
  const suspects = causes.filter((one) => isSuspect(one, trial));
  const found = causes.filter((one) => !suspects.includes(one));
  const first = found.filter(({ explains }) => explains === undefined);
  const others = found.filter((one) => !first.includes(one));
  const isUnexplained = trial ? trial.isUnexplained : verdict === 'fail' && causes.length === 0;
  const none =
    causes.length > 0
      ? `none was found for the first miss.${first.length > 0 ? ' For the others:' : ''}`
      : `none was found. No wait for a limit explains the miss${trial ? '' : ', and there was no rerun'}.`;
  const own = [
    ...(isUnexplained ? [none] : []),
    ...causeTexts({ causes: first, trial }),
    ...(trial ? clearedTexts(trial) : []),
  ];
  return [
    paragraphs('Cause', own),
    paragraphs('Suspect', causeTexts({ causes: suspects })),
    paragraphs(
      'Cause',
      ledBy(
        own.some(Boolean) || suspects.length > 0 ? 'also,' : '',
        causeTexts({ causes: others, trial }),
      ),
    ),
  ];
}

export function trialParagraphs(diagnosis: Diagnosis, context: TrialContext): Paragraphs[] {
  const { trial, causes } = diagnosis;
  return [
    ...causeParagraphs(diagnosis),
    ...(trial
      ? triedParagraphs(trial, adviceTexts(causes), context)
      : untriedParagraphs(causes, context.command)),
  ];
}
