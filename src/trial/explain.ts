/**
 * Decides the causes of a diagnosis by experiment, and tries their remedies.
 *
 * A fault or a wrong clock is a cause if a miss shrinks without it. A limit is a cause if a miss
 * shrinks when it is lifted, or if work still waits for it without any fault.
 */

import {
  type BindingLimit,
  type Cause,
  causesOf,
  clockCauses,
  type Diagnosis,
  faultCauses,
  hasMisses,
  isSameCause,
  type PointSummary,
  type Suspect,
  shrinkages,
  uniqueCauses,
  withoutSuspects,
} from '../analyze/index.ts';
import type { RunResult } from '../run/index.ts';
import type { Scenario } from '../scenario/index.ts';
import { type Blame, blame } from './blame.ts';
import { tryBreakers, withBreakers } from './breakers.ts';
import { type RemedySearch, type TriedRemedies, tryRemedies } from './remedies.ts';
import { hasCollapsed, type Outcome, outcomeOf, type Rerun, Reruns } from './reruns.ts';

export interface Explainable extends Pick<RemedySearch, 'read'> {
  readonly scenario: Scenario;
  readonly point: PointSummary;
  readonly runs: readonly RunResult[];
}

function isEvent({ kind }: Cause): boolean {
  return kind === 'fault' || kind === 'clock';
}

/** The faults and wrong clocks of a run, and what the reruns have shown of each. */
class Suspects {
  verdicts: Blame<Suspect> = { guilty: [], harmless: [], undecided: [] };
  /** The limits that bind without any suspect. Null if the suspects do not matter. */
  independent: readonly Cause[] | null = null;
  /** Whether a run that collapsed also ends with failing requests without any fault. */
  failsAnyway = false;
  readonly #reruns: Reruns;
  readonly #events: readonly Cause[];

  constructor(reruns: Reruns) {
    const { run, scenario } = reruns.original;
    this.#reruns = reruns;
    this.#events = [...faultCauses([run], scenario), ...clockCauses(scenario)];
  }

  async decide(): Promise<void> {
    const { original } = this.#reruns;
    const all: Suspect[] = [];
    for (const cause of this.#events) if (!this.#isIn(all, cause)) all.push(this.#suspectOf(cause));
    // Only the trigger of a collapse is tested, which leaves the reruns to the ways out of it.
    if (hasCollapsed(original)) return this.#testTrigger();
    this.verdicts = await this.#blame(original, all);
    const calm = this.blamed().length > 0 ? await this.#without(original, all) : null;
    this.independent = calm && this.#limitsOf(calm);
  }

  async #testTrigger(): Promise<void> {
    const { original } = this.#reruns;
    const faults = this.#events
      .filter((one) => one.kind === 'fault' && one.atNs > 0)
      .map((one) => this.#suspectOf(one));
    if (faults.length === 0) return;
    const calm = await this.#without(original, faults);
    const { health = [], recovery } = calm?.point.diagnosis ?? {};
    const isIll = health.some(({ kind, recovered }) => kind === 'requests' && !recovered);
    this.failsAnyway = isIll && (recovery?.trigger.toNs ?? null) === null;
    const isAlone = calm !== null && faults.length === 1;
    const verdict = isIll ? 'harmless' : isAlone ? 'guilty' : 'undecided';
    this.verdicts = { ...this.verdicts, [verdict]: faults };
  }

  /** A limit can hide what a fault does, so a remedy can make a harmless fault matter. */
  async unmask(outcome: Outcome): Promise<Outcome | null> {
    const { guilty, harmless, undecided } = this.verdicts;
    if (!outcome.point.diagnosis!.causes.some((cause) => this.#isIn(harmless, cause))) return null;
    const found = (await this.#blame(outcome, harmless)).guilty;
    if (found.length === 0) return null;
    const rest = harmless.filter((suspect) => !found.includes(suspect));
    this.verdicts = { guilty: [...guilty, ...found], harmless: rest, undecided };
    const calm = await this.#without(outcome, harmless);
    this.independent ??= calm && this.#limitsOf(calm);
    return calm;
  }

  /** An undecided fault counts if the events point to it. */
  blamed(): Cause[] {
    const { guilty, undecided } = this.verdicts;
    const proposed = this.#reruns.original.point.diagnosis!.causes;
    const isProposed = (cause: Cause): boolean => proposed.some((one) => isSameCause(one, cause));
    return this.#events.filter(
      (cause) => this.#isIn(guilty, cause) || (this.#isIn(undecided, cause) && isProposed(cause)),
    );
  }

  /** The causes whose remedies to try on an outcome. */
  causesOf(outcome: Outcome): Cause[] {
    const own = this.#limitsOf(outcome);
    const hidden = outcome === this.#reruns.original ? (this.independent ?? []) : [];
    return uniqueCauses([
      ...this.blamed().filter(({ kind }) => kind === 'fault'),
      ...clockCauses(outcome.scenario).filter((cause) => this.#isIn(this.verdicts.guilty, cause)),
      ...hidden.map((cause) => own.find((one) => isSameCause(one, cause)) ?? cause),
      ...own,
    ]);
  }

  #blame(outcome: Outcome, suspects: readonly Suspect[]): Promise<Blame<Suspect>> {
    return blame(suspects, async (some) => {
      const after = await this.#without(outcome, some);
      const shrunk = after && (await this.#reruns.shrunk(outcome, after));
      return shrunk && shrunk.length > 0;
    });
  }

  #without({ scenario }: Outcome, suspects: readonly Suspect[]): Promise<Outcome | null> {
    return this.#reruns.run(withoutSuspects(scenario, suspects), 'without a suspect');
  }

  /** The limits that an outcome suggests, once the harmless faults are overlooked. */
  #limitsOf({ scenario, run, point }: Outcome): Cause[] {
    const isHarmless = (cause: Cause): boolean => this.#isIn(this.verdicts.harmless, cause);
    let { causes, health, recovery } = point.diagnosis!;
    if (causes.some(isHarmless)) {
      const names = this.#events.filter(isHarmless).map(({ name }) => name);
      const events = run.metrics.events.filter(
        ({ kind, subject }) => kind !== 'fault' || !names.includes(subject),
      );
      causes = causesOf(
        point,
        health,
        scenario,
        [{ ...run, metrics: { ...run.metrics, events } }],
        recovery,
      );
    }
    return causes.filter((cause) => !isEvent(cause));
  }

  /** A random fault is named after its entry and the unit that it hit. */
  #suspectOf({ kind, name }: Cause): Suspect {
    if (kind === 'clock') return { kind, name };
    const { randomFaults = [] } = this.#reruns.original.scenario;
    const entry = randomFaults.find((one) => name.startsWith(`${one.name}:`));
    return { kind: 'fault', name: entry?.name ?? name };
  }

  #isIn(suspects: readonly Suspect[], cause: Cause): boolean {
    const own = this.#suspectOf(cause);
    return (
      isEvent(cause) && suspects.some(({ kind, name }) => kind === own.kind && name === own.name)
    );
  }
}

/** The cause with the remedy that helped, and without those that did not. */
function withRemedies(cause: Cause, { cured, dropped }: TriedRemedies): Cause {
  const helped = cured.find((step) => isSameCause(step.cause, cause))?.remedy;
  if (cause.kind === 'clock') return { ...cause, remedy: helped ?? cause.remedy, alternatives: [] };
  if (cause.kind === 'loop') return { ...cause, remedy: helped ?? cause.remedy };
  if (!('path' in cause)) return cause;
  const sifted = <Limit extends BindingLimit>(limit: Limit): Limit => {
    const isDropped = dropped.some(({ remedy }) => remedy.setting === limit.remedy?.setting);
    return { ...limit, remedy: isDropped ? null : limit.remedy, alternatives: undefined };
  };
  return { ...sifted(cause), ...(helped && { remedy: helped }), path: cause.path.map(sifted) };
}

/** The first replication that misses as the point does. */
function originalOf({ scenario, point, runs }: Explainable): Outcome | undefined {
  if (runs.length === 1) return { scenario, run: runs[0], point };
  let fallback: Outcome | undefined;
  for (const run of runs) {
    const outcome = outcomeOf(scenario, run);
    if (!hasMisses(outcome.point) || hasCollapsed(outcome) !== hasCollapsed({ point })) continue;
    const absent = shrinkages(point, outcome.point).filter((one) => one.isGone && one.isClear);
    if (absent.length === 0) return outcome;
    fallback ??= outcome;
  }
  return fallback;
}

/** Returns the point's own diagnosis if nothing missed, or if no rerun fits the budget. */
export async function explain(
  subject: Explainable,
  rerun: Rerun,
  budgetEvents: number,
): Promise<Diagnosis> {
  const diagnosis = subject.point.diagnosis!;
  const original = hasMisses(subject.point) ? originalOf(subject) : undefined;
  if (original === undefined) return diagnosis;
  const reruns = new Reruns(original, rerun, budgetEvents);
  const suspects = new Suspects(reruns);
  await suspects.decide();
  const breakers = await tryBreakers(reruns, subject.read);
  const tried = await tryRemedies(reruns, {
    read: subject.read,
    causesOf: (outcome) =>
      suspects
        .causesOf(outcome)
        .map((one) => (outcome === original ? withBreakers(one, breakers) : one)),
    unmask: (outcome) => suspects.unmask(outcome),
  });
  if (reruns.count === 0) return diagnosis;
  const { cured, remaining, ...remedies } = tried;
  const { independent, verdicts } = suspects;
  // A limit that binds only after a fault follows from it, unless its remedy helped.
  const loops = diagnosis.causes
    .filter(({ kind }) => kind === 'loop')
    .map((one) => withBreakers(one, breakers));
  const others = independent ?? (loops.length > 0 && remedies.remedy ? [] : remaining);
  const limits = [...cured.map(({ cause }) => cause), ...others].filter((one) => !isEvent(one));
  const causes = uniqueCauses([...suspects.blamed(), ...loops, ...limits]).map((cause) =>
    withRemedies(cause, tried),
  );
  const { harmless, undecided } = verdicts;
  const { count, isOverBudget } = reruns;
  const trial = { replication: original.run.replication, reruns: count, isOverBudget };
  const { recovery } = diagnosis;
  return {
    ...diagnosis,
    causes,
    ...(recovery &&
      suspects.failsAnyway && { recovery: { ...recovery, state: 'failed-before', loops: [] } }),
    trial: { ...trial, harmless, undecided, ...remedies, ...(breakers.length > 0 && { breakers }) },
  };
}
