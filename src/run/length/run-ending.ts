/**
 * Ends a run with `horizon: auto` once nothing is open. docs/models/conditions.md has the rules.
 * The checks only read the run, so its events do not depend on when it ends.
 */

import { groupsBy, NS_PER_S, type Simulation } from '../../../engine/core/index.ts';
import {
  type Countdown,
  isFelt,
  type Metrics,
  PATIENCE_NS,
  type RunHealth,
} from '../../../engine/metrics/index.ts';
import type { FaultScenario, Scenario } from '../../../spec/scenario/index.ts';
import { reactionsTo } from '../../scenario/derived/operations.ts';
import { faultWaitNs, SETTLED_NS } from '../../scenario/resolve/horizon.ts';
import { isImproving, phasesOf, type RunCourse, type Trigger, triggersOf } from './triggers.ts';

// Whether a cluster that is ill, or was ill just now, has yet to show that it recovers.

/** The time in which a run with a trigger can still change. */
interface Disturbance {
  readonly fromNs: number;
  /** The last start or end of a trigger, or the last reaction to it. */
  readonly changedNs: number;
  /** The faults that stay in force. */
  readonly lasting: readonly FaultScenario[];
}

/** `workEndNs` is when the last step ended. Undefined if nothing has disturbed the run. */
function disturbanceOf(
  scenario: Scenario,
  course: RunCourse,
  workEndNs: number,
): Disturbance | undefined {
  const all = triggersOf(scenario, course);
  const faultOf = ({ kind, name }: Trigger): FaultScenario | undefined =>
    kind === 'fault' ? scenario.faults.find((one) => one.name === name) : undefined;
  // More load for good has no end to recover from.
  const triggers = all.filter(({ kind, toNs }) => kind === 'fault' || toNs !== null);
  if (triggers.length === 0 && workEndNs === 0) return undefined;
  const changes = triggers.map((trigger) => {
    const fault = faultOf(trigger);
    const reactedNs = (fault && reactionsTo(fault, scenario).at(-1)?.afterNs) ?? 0;
    return Math.max(trigger.toNs ?? 0, trigger.fromNs + reactedNs);
  });
  return {
    fromNs: all[0]?.fromNs ?? 0,
    changedNs: changes.reduce((a, b) => Math.max(a, b), workEndNs),
    lasting: triggers.flatMap((one) => (one.toNs === null && faultOf(one)) || []),
  };
}

/** Whether a fault that stays in force leaves the control plane unable to work at all. */
function isDownForGood(health: readonly RunHealth[], { lasting }: Disturbance): boolean {
  const isDown = ({ kind, reason, outage }: RunHealth): boolean =>
    outage?.recovered === false &&
    (kind === 'processes' || reason === 'noQuorum' || reason === 'noSpace');
  return lasting.length > 0 && health.some(isDown);
}

/** Whether the signal can be expected to end, while these faults stay. */
function canRecover(signal: RunHealth, { lasting }: Disturbance, scenario: Scenario): boolean {
  if (signal.isSilent || signal.earlyTokens) return false;
  if (lasting.length === 0) return true;
  if (signal.kind === 'nodes') return signal.reason !== 'dead';
  // Clients find their way around a server that is gone, but not around a slow one.
  if (signal.kind === 'requests')
    return lasting.every((one) => reactionsTo(one, scenario).length > 0);
  return isFelt(signal) || signal.kind === 'leaders';
}

/** Ill health that came back has ended only after twice the time between its last two periods. */
function hasSettled({ recovered, illNs = [] }: RunHealth, sinceNs: number, nowNs: number): boolean {
  const [earlierNs, , lastNs, endNs] = [-Infinity, 0, ...illNs].slice(-4);
  const repeatNs = earlierNs > sinceNs ? lastNs - earlierNs : 0;
  return recovered && nowNs - endNs >= Math.max(SETTLED_NS, 2 * repeatNs);
}

/** `isCostly`: harm that outlasts every back-off ends the run, as only its length is still open. */
function awaitsRecovery(
  scenario: Scenario,
  course: RunCourse,
  health: readonly RunHealth[],
  workEndNs: number,
  isCostly: boolean,
): boolean {
  const { simulatedNs: nowNs } = course;
  const disturbance = disturbanceOf(scenario, course, workEndNs);
  if (disturbance === undefined || isDownForGood(health, disturbance)) return false;
  const { fromNs, changedNs } = disturbance;
  const lasts = (one: RunHealth): boolean =>
    isFelt(one) &&
    !one.recovered &&
    nowNs >= Math.max(changedNs, one.sinceNs ?? nowNs) + PATIENCE_NS;
  if (isCostly && health.some(lasts)) return false;
  const isOpen = (signal: RunHealth): boolean => {
    const { sinceNs, improvedNs = 0, recovered, totals, informers } = signal;
    if (sinceNs === null || hasSettled(signal, changedNs, nowNs)) return false;
    if (!canRecover(signal, disturbance, scenario)) return false;
    if (nowNs < Math.max(changedNs, sinceNs, improvedNs) + PATIENCE_NS) return true;
    // A backlog of requests can drain for longer than any timer.
    const hasCourse = !recovered && (totals ?? informers) !== undefined;
    return hasCourse && isImproving(signal, phasesOf(fromNs, changedNs, nowNs));
  };
  return health.some(isOpen);
}

const CHECK_NS = 5 * NS_PER_S;
/** A backlog needs this long after a spent burst to show in a percentile. */
const BACKLOG_NS = 60 * NS_PER_S;
/** A rate that varies can start a countdown again and again. */
const COUNTDOWNS_MAX = 4;
/** After its horizon, a run has at most this many events. */
const EVENTS_MAX = 100e6;
/** From this many, it no longer waits for a recovery that is late already. */
const COSTLY_EVENTS = 10e6;

/** Of each kind, the one that ends first. */
export function firstCountdowns({ countdownSources }: Metrics, nowNs: number): Countdown[] {
  const all = [...countdownSources]
    .flatMap((source) => source.countdown(nowNs) ?? [])
    .sort((a, b) => a.leftNs - b.leftNs);
  return groupsBy(all, ({ kind }) => kind).map(([first]) => first);
}

/** The countdowns whose effect the run has not shown, each with the horizon that shows it. */
export function openCountdowns(
  countdowns: readonly Countdown[],
  { metrics, simulatedNs }: RunCourse,
): (Countdown & { readonly horizonNs: number })[] {
  const wasKilled = (name: string): boolean =>
    metrics.events.some(({ kind, subject }) => kind === 'unhealthy' && subject === name);
  return countdowns
    .filter(({ kind, name }) => kind !== 'probes' || !wasKilled(name))
    .map((one) => ({
      ...one,
      horizonNs: simulatedNs + one.leftNs + (one.kind === 'burst' ? BACKLOG_NS : SETTLED_NS),
    }));
}

/** The names of the steps that are still expected to make progress. */
export function openSteps({ steps }: Metrics, nowNs: number): string[] {
  return [...steps].filter((step) => step.expectedUntilNs() > nowNs).map(({ name }) => name);
}

/** A fault with `after` can begin later than the horizon has allowed for. */
function awaitsFault(scenario: Scenario, { metrics, simulatedNs }: RunCourse): boolean {
  return scenario.faults.some((fault) => {
    const start = metrics.events.find((row) => row.kind === 'fault' && row.subject === fault.name);
    return start !== undefined && simulatedNs < start.timeNs + faultWaitNs(fault, scenario);
  });
}

function hasEndlessFaults({ faults, randomFaults }: Scenario): boolean {
  return (
    randomFaults !== undefined || faults.some((one) => one.everyNs > 0 && one.times === Infinity)
  );
}

export class RunEnding {
  readonly #scenario: Scenario;
  readonly #sim: Simulation;
  readonly #metrics: Metrics;
  #eventsAtHorizon: number | undefined;
  #countdowns = 0;
  #countdownEndNs = 0;

  constructor(scenario: Scenario, sim: Simulation, metrics: Metrics) {
    this.#scenario = scenario;
    this.#sim = sim;
    this.#metrics = metrics;
  }

  /** Checks 1 ns before each time at which the run can end, as no event runs at its end. */
  start(): void {
    const sim = this.#sim;
    const check = sim.eventType('run/check', () => {
      if (this.#isOpen(sim.nowNs + 1)) sim.schedule(CHECK_NS, check);
      else sim.endRun();
    });
    sim.scheduleAt(this.#scenario.horizonNs - 1, check);
  }

  #isOpen(endNs: number): boolean {
    const [scenario, metrics] = [this.#scenario, this.#metrics];
    const { eventCount } = this.#sim;
    this.#eventsAtHorizon ??= eventCount;
    if (eventCount - this.#eventsAtHorizon > EVENTS_MAX) return false;
    const course = { simulatedNs: endNs, metrics: { events: metrics.eventRows } };
    if (endNs < this.#countdownEndNs || awaitsFault(scenario, course)) return true;
    if (openSteps(metrics, endNs).length > 0) return true;
    const health = metrics.health.records({ fromNs: scenario.warmupNs, toNs: endNs });
    const workEndNs = Math.max(0, ...[...metrics.steps].map(({ endedNs }) => endedNs || 0));
    const isCostly = eventCount - this.#eventsAtHorizon > COSTLY_EVENTS;
    if (
      !hasEndlessFaults(scenario) &&
      awaitsRecovery(scenario, course, health, workEndNs, isCostly)
    )
      return true;
    // What runs out next adds nothing to harm that lasts.
    return health.every((one) => one.recovered || !isFelt(one)) && this.#awaitsCountdown(course);
  }

  #awaitsCountdown(course: RunCourse): boolean {
    const ends = openCountdowns(firstCountdowns(this.#metrics, course.simulatedNs), course)
      .map(({ horizonNs }) => horizonNs)
      .filter((horizonNs) => horizonNs <= this.#sim.horizonNs);
    if (ends.length === 0 || this.#countdowns++ >= COUNTDOWNS_MAX) return false;
    this.#countdownEndNs = Math.max(...ends);
    return true;
  }
}
