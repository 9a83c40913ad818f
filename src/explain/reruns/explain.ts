/**
 * Decides the causes of a diagnosis by experiment, and tries their remedies.
 *
 * A fault or a wrong clock is a cause if a miss shrinks without it, and a setting if a miss ends or
 * halves with its default. A limit is a cause if a miss shrinks when it is lifted, or if work still
 * waits for it without any fault. The load is a cause only if nothing else helps, and less does.
 */

import type { ChangedSetting } from '../../../spec/scenario/index.ts';
import { hasRecovered } from '../../judge/runs/recovery/recovery.ts';
import { decidingObjection, failsByForecast } from '../../judge/verdicts/objections.ts';
import type { Study } from '../../run/study.ts';
import type { Cause, LoadCause } from '../causes/cause.ts';
import { settingName } from '../causes/changed-settings.ts';
import type { Diagnosis, TriedBreaker } from '../causes/diagnosis.ts';
import { hasMisses, leadingId, shrinkages } from '../causes/effects.ts';
import { LIMITS } from '../limits/limits.ts';
import { pacedLoads } from '../remedies/less-load.ts';
import { remediesToTry } from '../remedies/remedy-order.ts';
import { EventSuspects } from './events.ts';
import { type Assessed, fails, hasCollapsed, type Outcome, outcomeOf } from './outcome.ts';
import { type CauseFindings, rankedCauses } from './ranking.ts';
import { Reruns } from './reruns.ts';
import { SettingSuspects } from './settings.ts';
import { type RemedySearch, type TriedRemedies, tryRemedies } from './try-remedies.ts';

// Tries each change that may break a loop alone, because an owner can often make only some.

async function tryBreakers(reruns: Reruns, read: RemedySearch['read']): Promise<TriedBreaker[]> {
  const loops = reruns.original.point.diagnosis.causes.filter(({ kind }) => kind === 'loop');
  const tried: TriedBreaker[] = [];
  for (const remedy of remediesToTry(loops)) {
    const scenario = read(remedy.set);
    if (scenario === null) continue;
    const outcome = await reruns.run(scenario, 'to break the loop');
    tried.push({ remedy, recovery: outcome?.point.diagnosis?.recovery });
  }
  return tried;
}

/** Leaves a loop the changes that broke it, or else those that began to, or were not tried. */
function withBreakers(cause: Cause, tried: readonly TriedBreaker[]): Cause {
  if (cause.kind !== 'loop') return cause;
  const [remedy = null, ...alternatives] = [
    ...tried.filter(({ recovery }) => hasRecovered(recovery)),
    ...tried.filter(({ recovery }) => recovery?.state === 'draining'),
    ...tried.filter(({ recovery }) => recovery === undefined),
  ].map((one) => one.remedy);
  return { ...cause, remedy, alternatives };
}

/** The load is tested at this fraction of its rate. */
const LOAD_DIVISOR = 4;

/** `read([])` should list the scenario's changed settings. */
export interface Explainable extends Assessed, Pick<RemedySearch, 'read'> {
  /** The changed settings that the user did not type. They are suspected last. */
  readonly givenSettings?: readonly ChangedSetting[];
}

/** The first replication that misses as the point does, at best with the first line's figure. */
function originalOf({ scenario, point, runs }: Explainable): Outcome | undefined {
  if (runs.length === 1) return { scenario, run: runs[0], point };
  const first = leadingId(point);
  const [alike, others]: Outcome[][] = [[], []];
  for (const run of runs) {
    const outcome = outcomeOf(scenario, run);
    if (!hasMisses(outcome.point) || hasCollapsed(outcome) !== hasCollapsed({ point })) continue;
    const smaller = shrinkages(point, outcome.point);
    const lacksMiss = smaller.some((one) => one.isGone && one.isClear);
    if (!lacksMiss && !smaller.some(({ id }) => id === first)) return outcome;
    (lacksMiss ? others : alike).push(outcome);
  }
  return alike[0] ?? others[0];
}

function isHardware(cause: Cause): boolean {
  return 'path' in cause && LIMITS[cause.kind].isHardware === true;
}

/** The steps of one explanation, which share a budget. The likeliest and cheapest come first. */
class Inquiry {
  readonly events: EventSuspects;
  readonly settings: SettingSuspects;
  breakers: readonly TriedBreaker[] = [];
  failsWithLessLoad = false;
  readonly #reruns: Reruns;
  readonly #read: RemedySearch['read'];

  constructor(reruns: Reruns, { read, givenSettings }: Explainable) {
    this.#reruns = reruns;
    this.#read = read;
    this.events = new EventSuspects(reruns);
    this.settings = new SettingSuspects(reruns, read, givenSettings);
  }

  async run(): Promise<TriedRemedies> {
    const { events, settings } = this;
    const { original } = this.#reruns;
    if (!hasCollapsed(original)) await settings.followWaits();
    // On saturated hardware, almost any change moves a miss.
    const waitsForHardware = this.#causesOf(original).some(isHardware) && !hasCollapsed(original);
    const hasOtherSuspects = events.hasSuspects || settings.hasFlagSuspects;
    settings.needsCure =
      waitsForHardware &&
      hasOtherSuspects &&
      fails(settings.corrected) &&
      (await settings.isCuredByHardware());
    if (!(await this.#isCorrected())) await events.decide();
    this.breakers = await tryBreakers(this.#reruns, this.#read);
    await settings.testAll(
      false,
      Math.min(1, remediesToTry(this.#causesOf(settings.corrected)).length),
    );
    await this.#isCorrected();
    let tried = await this.#tryRemedies();
    // Hardware and load have no correct default, and would shrink what any fault does.
    if (events.blamed().length > 0) return tried;
    // More of one resource can make up for another that is too small.
    const isDetour = tried.cured.some(
      ({ cause, remedy }) => isHardware(cause) && !remedy.lowers && !settings.isCorrectedBy(remedy),
    );
    if (!fails(tried.best) && !isDetour) return tried;
    if (tried.remedy !== null && !(await settings.isCuredByHardware())) return tried;
    const known = settings.causes.length;
    await settings.testAll(true, 0);
    if (settings.causes.length > known) tried = await this.#tryRemedies();
    return tried.remedy === null ? ((await this.#tryLessLoad()) ?? tried) : tried;
  }

  /** Whether the budget ended before a rerun showed what causes the first line's miss. */
  isCutShort({ best }: TriedRemedies): boolean {
    const { settings, events } = this;
    const { original, isOverBudget } = this.#reruns;
    // A collapse has its loop as a cause, and a larger budget already.
    if (hasCollapsed(original) || (!isOverBudget && settings.undecided.size === 0)) return false;
    if (events.verdicts.guilty.length > 0) return false;
    const first = leadingId(original.point);
    const isExplained =
      !fails(best) ||
      shrinkages(original.point, best.point).some(({ id, isLarge }) => id === first && isLarge);
    return !isExplained || events.blamed().length > 0;
  }

  /** Whether settings or hardware alone explain all misses. If so, the faults are cleared. */
  async #isCorrected(): Promise<boolean> {
    const { causes, corrected, needsCure } = this.settings;
    return (needsCure || (causes.length > 0 && !fails(corrected))) && this.events.clearIfNeedless();
  }

  /** Hardware is tried after the remedies that cost nothing. */
  #causesOf(outcome: Outcome): Cause[] {
    return this.events
      .causesOf(outcome)
      .map((one) => (outcome === this.#reruns.original ? withBreakers(one, this.breakers) : one))
      .sort((a, b) => Number(isHardware(a)) - Number(isHardware(b)));
  }

  #tryRemedies(proven: readonly Cause[] = this.settings.causes): Promise<TriedRemedies> {
    return tryRemedies(this.#reruns, {
      proven,
      read: this.#read,
      causesOf: (outcome) => this.#causesOf(outcome),
      unmask: (outcome) => this.events.unmask(outcome),
    });
  }

  async #tryLessLoad(): Promise<TriedRemedies | null> {
    const [remedy] = pacedLoads(this.#reruns.original.scenario, LOAD_DIVISOR, false);
    const scenario = remedy && this.#read(remedy.set);
    const outcome = scenario && (await this.#reruns.run(scenario, 'with less load'));
    if (!outcome) return null;
    this.failsWithLessLoad = fails(outcome);
    // Too little load to measure anything is no cure.
    if (fails(outcome) || outcome.point.diagnosis.verdict === 'no-data') return null;
    // Nor is work that is still undone, but no longer overdue.
    if (shrinkages(this.#reruns.original.point, outcome.point).length === 0) return null;
    const cause: LoadCause = { kind: 'load', name: '', remedy };
    return this.#tryRemedies([cause]);
  }

  findings(tried: TriedRemedies, proposed: readonly Cause[]): CauseFindings {
    const loops = proposed.filter(({ kind }) => kind === 'loop');
    return {
      tried,
      events: this.events.blamed(),
      loops: loops.map((one) => withBreakers(one, this.breakers)),
      settings: this.settings.causes,
      limits: this.#causesOf(this.#reruns.original).filter((one) => 'path' in one),
      independent: this.events.independent,
    };
  }
}

/** Returns the point's own diagnosis if nothing missed, or if no rerun fits the budget. */
export async function explain(
  subject: Explainable,
  study: Study,
  budgetEvents: number,
): Promise<Diagnosis> {
  const diagnosis = subject.point.diagnosis;
  const isOpen = hasMisses(subject.point) && !failsByForecast(subject.point);
  const original = isOpen ? originalOf(subject) : undefined;
  if (original === undefined) return diagnosis;
  const reruns = new Reruns(original, study, budgetEvents);
  let inquiry = new Inquiry(reruns, subject);
  let tried = await inquiry.run();
  if (inquiry.isCutShort(tried) && reruns.extend()) {
    // The steps so far are repeated from the stored runs.
    inquiry = new Inquiry(reruns, subject);
    tried = await inquiry.run();
  }
  if (reruns.count === 0) return diagnosis;
  const { events, settings, breakers, failsWithLessLoad } = inquiry;
  const { remedy, dropped, untried, untriedWith, best } = tried;
  const { harmless, undecided } = events.verdicts;
  const causes = rankedCauses(inquiry.findings(tried, diagnosis.causes), reruns);
  const [cleared, open] = [settings.harmless, settings.undecided].map((all) =>
    [...all].map(settingName),
  );
  const isUnexplained = fails(best) && causes.every((one) => reruns.explainsFirst(one) === false);
  const { recovery } = diagnosis;
  // In a run that is too short, a remedy without an effect may not have had its time.
  const isTooShort = decidingObjection(subject.point)?.kind === 'too-short';
  return {
    ...diagnosis,
    causes,
    ...(recovery &&
      events.failsAnyway && { recovery: { ...recovery, state: 'failed-before', loops: [] } }),
    trial: {
      replication: original.run.replication,
      reruns: reruns.count,
      isOverBudget: reruns.isOverBudget || open.length > 0,
      harmless,
      undecided,
      remedy,
      dropped: isTooShort ? dropped.filter(({ harm }) => harm !== null) : dropped,
      untried,
      ...(untriedWith && { untriedWith }),
      ...(cleared.length + open.length > 0 && { settings: { harmless: cleared, undecided: open } }),
      ...(failsWithLessLoad && { failsWithLessLoad }),
      ...(isUnexplained && { isUnexplained }),
      ...(breakers.length > 0 && { breakers }),
    },
  };
}
