/** Builds the released `SizeAnswer` from the result of the planner. */

import { NS_PER_S } from '../../../../engine/core/index.ts';
import type { Scenario } from '../../../../spec/scenario/index.ts';
import { nodeCount } from '../../../analyze/cluster/node-count.ts';
import { drillsOf } from '../../../analyze/drills/drills.ts';
import { addedFigures } from '../../../analyze/figures/added-figures.ts';
import { bottlenecksOf, headroomOf } from '../../../analyze/verdicts/headroom.ts';
import { missingPods } from '../../../analyze/verdicts/point-verdict.ts';
import { isMiss } from '../../../analyze/verdicts/verdict-order.ts';
import type { Judged } from '../../../assess/judge.ts';
import type { ReadScenario } from '../../../assess/study.ts';
import type { SizeAnswer, SizeEstimate, SizeRow } from '../capacity/result.ts';
import { sizeNotes, when } from '../cautions.ts';
import { cronJobsOf } from '../demand/cron-bursts.ts';
import type { Decline } from '../demand/declines.ts';
import { demandOf } from '../demand/demand.ts';
import { atTopOfForecast, forecastOf } from '../demand/forecast.ts';
import { diskOf, diskShare } from '../limits/disk.ts';
import { GrowthModel } from '../limits/growth.ts';
import { holds, isExceeded } from '../limits/limits.ts';
import { GIB, OS_GIB } from '../limits/margin.ts';
import { declineText } from '../text/declined.ts';
import {
  type Basis,
  basisOf,
  estimatedSize,
  type SimulatedSize,
  type Sized,
  sizeOn,
  storeOf,
  tierOf,
} from './ask.ts';
import { expectedSeconds, type NoEstimate } from './duration.ts';
import { type HostSize, hostUse } from './hosts.ts';
import { largeHosts, type SizeOptions, scenarioOn } from './question.ts';
import { type Candidate, controlPlaneHosts } from './revise.ts';

function rowOf(judged: Judged, size: HostSize, run: SizeRow['run']): SizeRow {
  const { verdict, summary, scenario } = judged;
  const hosts = [...controlPlaneHosts(scenario)];
  const all = atTopOfForecast(headroomOf(summary, scenario), forecastOf(summary, scenario));
  const headroom = all.filter(({ name }) => hosts.some((one) => `${name}/`.startsWith(`${one}/`)));
  const demand = demandOf(judged);
  const reservedGiB = OS_GIB + demand.databaseBytes / GIB;
  const use = {
    ...hostUse({ verdict, headroom, reservedGiB, outOfMemory: false }, size),
    disk: diskShare(demand, diskOf(scenario), scenario),
  };
  return { size, run, verdict, use, chosen: false, nodes: nodeCount(scenario) };
}

/** Too few workers only delay work, as does a rate limit that creates and deletes stay within. */
function exceededBy({ limits }: Candidate, { ownsSettings }: Basis): SizeAnswer['exceeded'] {
  return limits.filter((limit) => ownsSettings && limit.kind !== 'workers' && isExceeded(limit));
}

function estimateOf(
  { demand, raised: _, ...plan }: Candidate,
  basis: Basis,
): SizeEstimate | undefined {
  if (basis.source === 'run') return undefined;
  const { small, large } = basis.model;
  return { ...plan, nodes: demand.nodes, pods: demand.pods, fromNodes: [small.nodes, large.nodes] };
}

function curveOf(
  { plan, basis }: Sized,
  scenario: Scenario,
  tier: string | undefined,
): SizeAnswer['growth'] {
  if (basis.source === 'run') return undefined;
  const { nodes } = plan.demand;
  const growth = new GrowthModel(basis.model, { ...basis, scenario, tier }, nodes);
  const limit = growth.largest((one) => one.remedy !== undefined || holds(one));
  return growth.curve([
    { label: 'this cluster', nodes },
    { label: 'limit with margin', nodes: limit, isLimit: true },
  ]);
}

function verdictOf(sized: Sized, fits: boolean): SizeAnswer['verdict'] {
  if (!fits) return 'bad';
  if (sized.kind === 'simulated') return sized.attempts[sized.attempts.length - 1].verdict;
  return sized.kind === 'too large' || sized.basis.source === 'lower bound' ? 'undecided' : 'good';
}

/** The fields that describe the runs. */
type Evidence = Omit<SizeAnswer, 'name' | 'verdict' | 'size' | 'headroom' | 'cautions'>;

function withoutRuns({ plan, basis }: Sized, chosen: boolean): Evidence {
  const { size, use, causes, forecast, demand } = plan;
  return {
    isEstimate: true,
    estimate: estimateOf(plan, basis),
    use,
    causes,
    forecast,
    fullest: null,
    missed: [],
    missingPods: 0,
    seeds: 0,
    seconds: 0,
    rows: [{ size, run: 'estimate', verdict: 'undecided', use, chosen, nodes: demand.nodes }],
  };
}

function ofRuns(
  { attempts, probes, first, basis, conditions }: SimulatedSize,
  isGood: boolean,
): Evidence {
  const last = attempts[attempts.length - 1];
  const { failovers = [], diagnosis } = last;
  const { summary, scenario } = last.judged;
  const rows = attempts.map((one) => ({
    ...rowOf(one.judged, one.plan.size, 'full'),
    ...(one.verdict === 'bad' && { verdict: one.verdict }),
    chosen: one === last && isGood,
  }));
  return {
    failovers,
    conditions,
    diagnosis,
    forecast: forecastOf(summary, scenario),
    causes: summary.causes,
    estimate: estimateOf(first, basis),
    rows: [...probes.map((probe) => rowOf(probe, largeHosts(basis).size, 'probe')), ...rows],
    use: rows[rows.length - 1].use,
    fullest: bottlenecksOf(summary, scenario)[0] ?? null,
    missed: summary.thresholds.filter((threshold) => isMiss(threshold.verdict)),
    missingPods: missingPods(summary),
    seeds: scenario.replications,
    seconds: scenario.horizonNs / NS_PER_S,
  };
}

function sizeAnswer(sized: Sized, options: SizeOptions): SizeAnswer {
  const { basis } = sized;
  const { goal, headroom } = basis;
  const { demand, raised: _, ...plan } = sized.plan;
  const { nodes, pods } = demand;
  const managed = tierOf(sized.plan, basis);
  const store = storeOf(sized.plan, basis);
  const { fit } = managed ?? plan;
  const fits = (managed ?? plan).fits && !store?.full?.isPiledUp;
  const verdict = verdictOf(sized, fits);
  const declined = basis.source === 'model' ? undefined : declineText(basis.decline);
  const judged =
    sized.kind === 'simulated' ? sized.attempts.slice(-1).map((one) => one.judged) : [];
  const { warnings, ...notes } = sizeNotes(basis, plan, judged);
  const whole = scenarioOn(sized.plan, basis, [], plan.size.hosts);
  const asked = when(options.estimate && sized.kind === 'simulated', `No estimate: ${declined}.`);
  return {
    name: goal.name,
    verdict,
    headroom,
    size: plan.size,
    managed,
    ...(basis.contents && { contents: basis.contents }),
    declined,
    ...(sized.kind === 'simulated' ? ofRuns(sized, verdict === 'good') : withoutRuns(sized, fits)),
    fit: verdict === 'bad' ? 'exceeds' : verdict === 'good' ? fit : undefined,
    ...notes,
    warnings: [...asked, ...warnings],
    plan: estimateOf(sized.plan, basis) ?? plan,
    exceeded: sized.kind === 'estimate' ? undefined : exceededBy(sized.plan, basis),
    cluster: goal.kubernetes ? { nodes, pods, grow: goal.kubernetes.grow ?? 1 } : undefined,
    store,
    cronJobs: cronJobsOf(goal),
    growth: curveOf(sized, whole, managed?.tier),
    drills: managed ? [] : drillsOf(whole),
    ...(goal.show && { added: addedFigures(judged[0]?.scenario ?? goal, judged[0]?.runs) }),
  };
}

/** The estimate, or the reason why the cluster has none. It makes no run at full size. */
export async function estimateSize(
  read: ReadScenario,
  options: SizeOptions,
): Promise<SizeAnswer | Decline> {
  const basis = await basisOf(read, options);
  if (basis.source === 'run') return basis.decline;
  return sizeAnswer(estimatedSize(basis, basis.model), options);
}

/** `onEstimate` gets the estimate, or the reason why a cluster has none, before the full runs. */
export async function findSize(
  read: ReadScenario,
  given: SizeOptions,
  onEstimate?: (estimate: SizeAnswer | NoEstimate) => void,
): Promise<SizeAnswer> {
  // A cluster without an estimate is simulated even so, but its failovers can still be estimated.
  const isQuick = given.estimate && given.failover !== 'simulate';
  const options: SizeOptions = isQuick ? { ...given, failover: 'estimate' } : given;
  const basis = await basisOf(read, options);
  if (basis.source === 'run' && (basis.goal.kubernetes !== null || options.estimate))
    onEstimate?.({ ...basis.decline, seconds: expectedSeconds(basis, options) });
  const sized = await sizeOn(basis, options, (first) => onEstimate?.(sizeAnswer(first, options)));
  return sizeAnswer(sized, options);
}
