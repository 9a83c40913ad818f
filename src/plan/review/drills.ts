/** The part of `wavetank review` that runs the drills, and tries remedies for their harm. */

import { NS_PER_S } from '../../../engine/core/index.ts';
import type { FoundNote } from '../../../spec/limits/index.ts';
import {
  distributionFacts,
  type KubernetesScenario,
  type Scenario,
} from '../../../spec/scenario/index.ts';
import {
  type DrillRun,
  drillSeconds,
  drillSettings,
  runDrill,
  validDrillSettings,
} from '../../cases/drills/drill.ts';
import type { Remedy } from '../../explain/causes/cause.ts';
import { failoverRemedies } from '../../explain/remedies/failover.ts';
import { improve, type Progress } from '../../explain/reruns/improve.ts';
import { harmsClients, impactChanges } from '../../judge/drills/client-impact.ts';
import {
  type Drill,
  drillsOf,
  needsRun,
  RECOVERY_SECONDS_MAX,
  type RollStrategy,
} from '../../judge/drills/drills.ts';
import { compareOutcomes } from '../../judge/verdicts/outcome.ts';
import { statusOf } from '../../report/cases/summary-cases.ts';
import { EVENTS, eventsOf } from '../../run/budgets.ts';
import type { Study } from '../../run/study.ts';
import type { DrillVariant, ReviewedDrill } from './result.ts';

export interface DrillChoices {
  /** Parses the scenario with extra settings; returns null if they are invalid. */
  readonly read: (set: readonly string[]) => Scenario | null;
  /** The same for a bundled cluster without the user's settings. It is tried with the remedies. */
  readonly readUnchanged?: DrillChoices['read'];
  readonly roll?: RollStrategy;
  /** Whether remedies are tried. By default they are if the drills are quick. */
  readonly tries?: boolean;
  readonly judgesThresholds?: boolean;
}

interface Attempt extends DrillRun {
  readonly remedies: readonly Remedy[];
}

const ATTEMPTS_MAX = 4;

function longestSettings(drill: Drill, own: Scenario): string[] {
  return validDrillSettings(drill, drillSeconds(drill.lastsSeconds + RECOVERY_SECONDS_MAX), own);
}

/** Null if the scenario is invalid with the drill or with the remedies. */
async function attemptOf(
  { kind }: Drill,
  remedies: readonly Remedy[],
  { read, roll, judgesThresholds = true }: DrillChoices,
  study: Study,
): Promise<Attempt | null> {
  const set = remedies.flatMap((one) => one.set);
  const own = read(set);
  const drill = own && drillsOf(own, roll).find((one) => one.kind === kind);
  if (!drill || read([...set, ...longestSettings(drill, own)]) === null) return null;
  const options = {
    read: (more: readonly string[]): Scenario => read([...set, ...more])!,
    judgesThresholds,
    hasOneSeed: remedies.length > 0,
    label: remedies.length > 0 ? `${drill.name}, with a remedy` : drill.name,
  };
  return { ...(await runDrill(drill, options, study)), remedies };
}

function variantOf({ failover, result }: Attempt): DrillVariant {
  return { ...failover, result };
}

function progressOf(best: Attempt, next: Attempt): Progress {
  const [before, after] = [best.failover, next.failover];
  const order = compareOutcomes(next.outcome, best.outcome);
  if (after.outcome !== 'recovered' || order > 0) return 'none';
  if (!harmsClients(after.clients)) return 'resolved';
  if (before.outcome !== 'recovered' || order < 0) return 'better';
  const trends = impactChanges([[before.clients, after.clients]]).map(({ trend }) => trend);
  if (!trends.includes('better')) return 'none';
  return trends.includes('worse') ? 'mixed' : 'better';
}

/** Each remedy is tried once, on top of those that helped. */
async function tryRemedies(
  drill: Drill,
  first: Attempt,
  choices: DrillChoices,
  study: Study,
): Promise<Pick<ReviewedDrill, 'remedies' | 'remedied' | 'unhelpful'>> {
  const tried: Remedy[] = [];
  const { best } = await improve<Attempt, Remedy>(first, {
    changesOf: ({ scenario }) => failoverRemedies({ name: drill.kind }, scenario),
    attempt: async ({ remedies }, remedy) => {
      if (tried.length === ATTEMPTS_MAX) return 'stop';
      if (tried.some(({ setting }) => setting === remedy.setting)) return 'skip';
      const next = await attemptOf(drill, [...remedies, remedy], choices, study);
      if (next !== null) tried.push(remedy);
      return next ?? 'skip';
    },
    progressOf,
  });
  return {
    remedies: best.remedies,
    remedied: best === first ? undefined : variantOf(best),
    unhelpful: tried.filter((one) => !best.remedies.includes(one)),
  };
}

/** The assumed load balancer is in `assumes`. */
const isCaution = ({ isMet, bias, subject }: FoundNote): boolean =>
  isMet === true && bias === 'optimistic' && subject !== 'assumed-proxy';

function assumptionsOf(
  { fault }: Drill,
  { apiServer, calibration, distribution }: KubernetesScenario,
): ReviewedDrill['assumes'] {
  const isUnknown =
    apiServer.loadBalancer === 'loadBalancer' && apiServer.paths?.connectRetries === undefined;
  const { upgrades } = distributionFacts(distribution);
  const sparesEtcd = upgrades === 'componentOnAllHosts' && fault.strategy === 'inPlace';
  return [
    ...(sparesEtcd ? ['no reboot' as const] : []),
    ...(isUnknown ? ['balancer' as const] : []),
    ...(calibration ? [] : ['memory' as const]),
  ];
}

export async function reviewDrills(
  own: Scenario,
  choices: DrillChoices,
  study: Study,
): Promise<ReviewedDrill[]> {
  const drills = drillsOf(own, choices.roll);
  if (own.kubernetes?.provider !== undefined)
    return drills.map((drill) => ({ drill: { ...drill, stops: undefined, obstacle: 'managed' } }));
  const attempts: (Attempt | null)[] = [];
  for (const drill of drills)
    attempts.push(needsRun(drill) ? await attemptOf(drill, [], choices, study) : null);
  const tries =
    choices.tries ?? eventsOf(attempts.flatMap((one) => one?.run ?? [])) <= EVENTS.remedies;
  const reviewed: ReviewedDrill[] = [];
  for (const [i, drill] of drills.entries()) {
    const first = attempts[i];
    if (first === null) {
      const set = longestSettings(drill, own);
      reviewed.push(
        needsRun(drill) ? { drill: { ...drill, obstacle: 'invalid' }, set } : { drill },
      );
      continue;
    }
    const { drill: worst, seed, scenario, run, failover, result, diagnosis } = first;
    const isHarmful = statusOf(result) !== 0 || harmsClients(failover.clients);
    const seconds = scenario.horizonNs / NS_PER_S;
    const set = drillSettings(worst, seconds, own);
    const read = tries && choices.readUnchanged;
    const unchanged = read ? await attemptOf(drill, [], { ...choices, read }, study) : null;
    reviewed.push({
      drill: worst,
      seed,
      failover,
      result,
      unchanged: unchanged ? variantOf(unchanged) : undefined,
      set: choices.read(set) ? set : validDrillSettings(worst, seconds, own),
      timeline: { ...run.canaries!, seconds },
      assumes: assumptionsOf(drill, own.kubernetes!),
      notes: run.warnings.filter(isCaution),
      diagnosis,
      ...(isHarmful && tries && (await tryRemedies(drill, first, choices, study))),
    });
  }
  return reviewed;
}
