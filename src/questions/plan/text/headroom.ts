/** The room that a plan leaves, and the assumptions that decide it. */

import { RECOVERY_SECONDS_MAX } from '../../../analyze/drills/drills.ts';
import { kept, type Paragraphs, paragraphs } from '../../../output/answer.ts';
import { FLEET_COVERAGE, FLEET_NODES_MAX } from '../limits/fleet-margin.ts';
import { holds } from '../limits/limits.ts';
import type { ManagedLimit, ManagedPlan } from '../limits/managed.ts';
import { type MarginSummary, PUBLISHED_PODS_PER_NODE } from '../limits/margin.ts';
import type { HostPlan } from '../size/hosts.ts';
import type { SizeResult } from '../size/result.ts';
import { amountText, numberText, providerName } from './plan-text.ts';
import { runtimeAdvice, runtimeText } from './runtime.ts';

/** Fewer cores rarely change a host size. */
const OMITTED_CORES_MIN = 0.5;

/** kubernetes/kubernetes#115206: 150 GB, against less than 16 GB otherwise. */
const NO_ETCD_OUTAGE =
  'no outage of all of etcd. After one, a real cluster needed 10x its usual memory.';

function roomText(limit: ManagedLimit): string {
  const { name, demand, withMargin, value, isAdvice } = limit;
  const share = (amount: number): string => `${Math.round((100 * amount) / value)} %`;
  const used = `${name} at ${share(demand)} of ${isAdvice ? 'the advised ' : ''}${amountText(value, limit)}`;
  if (demand > value) return isAdvice ? used : `${used}, so a burst waits`;
  return `${used} as simulated, and at ${share(withMargin)} with margin and headroom`;
}

function beyondAdvice({ limits }: ManagedPlan): ManagedLimit[] {
  return limits.filter(({ advice, demand }) => advice !== undefined && demand > advice.value);
}

/** What a plan with the fit `tight` lacks, for a table and for a headline. */
export function tightTexts(managed: ManagedPlan | undefined): { short: string; long: string } {
  if (!managed || !beyondAdvice(managed).some(({ isAdvice }) => isAdvice))
    return { short: 'little headroom', long: 'fits with little headroom' };
  const short = `beyond ${providerName(managed.provider)}'s advice`;
  return { short, long: `fits, but ${short}` };
}

export function adviceLines(managed: ManagedPlan | undefined): string[] {
  return (managed ? beyondAdvice(managed) : []).map((limit) => {
    const { name, advice, condition } = limit;
    const most = `${amountText(advice!.value, limit)}${condition ? ` ${condition}` : ''}`;
    return `${name} above the advised ${most}${advice!.risk ? `: ${advice!.risk}` : ''}.`;
  });
}

function tierLines({ fit, note, limits, alternative }: ManagedPlan): string[] {
  if (fit !== 'tight')
    return alternative
      ? [`${alternative.tier} may be too small: ${roomText(alternative.limits[0])}.`]
      : [];
  // `adviceLines` reports advice that is exceeded.
  const fullest = limits.find(({ isAdvice, demand, value }) => !isAdvice || demand <= value);
  if (fullest === undefined || fullest.withMargin <= fullest.value) return [];
  const room = `${roomText(fullest)}.`;
  if (fullest !== limits[0]) return [room];
  if (alternative === undefined) return [`${room} For more, ${fullest.reduce}.`];
  const otherNote = alternative.note === note ? undefined : alternative.note;
  return [room, `${alternative.tier} has the full headroom. ${otherNote ?? ''}`.trim()];
}

export function roomLines({ verdict, fit, size, managed, plan }: SizeResult): string[] {
  if (verdict === 'bad') return [];
  if (managed) return tierLines(managed);
  const ofHosts =
    (plan.hostFit ?? fit) === 'tight'
      ? ['the largest hosts hold the simulated peak, but not its margin. Real use may exceed them.']
      : [];
  if (!plan.runtime) return ofHosts;
  const advice = `For more, ${runtimeAdvice(plan.runtime)}`;
  return [...ofHosts, runtimeText(plan.runtime, size), advice];
}

type Assuming = MarginSummary & Pick<HostPlan, 'steady'> & { readonly isRecoveryBound?: boolean };

/** What the hosts' figures have besides simulated use. */
function marginAssumptions({
  margin,
  isExtrapolated,
  isRecoveryBound,
  steady,
}: Assuming): string[] {
  const cores = (count: number): string => numberText(Number(count.toPrecision(2)));
  const recovery = isRecoveryBound
    ? [
        `all clients list again within ${RECOVERY_SECONDS_MAX} s of a crash. Steady use is ${cores(steady.cores)} vCPUs.`,
      ]
    : [];
  if (margin === undefined) return recovery;
  const cpu = margin.cores > 0 ? ` and ${cores(margin.cores)} more vCPUs` : '';
  const source = isExtrapolated
    ? `extrapolated beyond ${FLEET_NODES_MAX.cpu} real nodes`
    : 'as in published clusters';
  return [...recovery, `up to ${margin.memory}x the simulated memory${cpu}, ${source}.`];
}

/** `next` names the limit that a growing cluster reaches first. */
export function assumedParts(
  managed: ManagedPlan | undefined,
  plan: Assuming | undefined,
  next?: string,
): Paragraphs[] {
  if (managed) {
    const deciding = managed.limits.filter((limit) => !holds(limit) || limit.name === next);
    const assumptions = deciding.flatMap(({ assumption }) => assumption ?? []);
    return [paragraphs('Assumed', assumptions)];
  }
  if (plan === undefined) return [];
  const { omittedCores } = plan;
  const text =
    `nodes with under ${PUBLISHED_PODS_PER_NODE} pods need less margin; no measurement shows that. ` +
    `The full margin has ${omittedCores.toFixed(1)} more vCPUs, and covers ${FLEET_COVERAGE.cpu.join(' of ')} published clusters left out in turn.`;
  return [
    paragraphs('Assumed', marginAssumptions(plan)),
    kept(paragraphs('Assumed', plan.omitsEtcdOutage ? [NO_ETCD_OUTAGE] : [])),
    paragraphs('Assumed', omittedCores < OMITTED_CORES_MIN ? [] : [text]),
  ];
}
