/** The answer of `wavetank size` for one cluster. */

import { GIB } from '../../../explain/demand/margin.ts';
import { limitText } from '../../../explain/limits/limit-text.ts';
import { hasCode } from '../../../explain/notes/note.ts';
import { counted, formatSeconds, formatShare, inWords, sentences } from '../../../host/format.ts';
import type { StoreForecast } from '../../../judge/cluster/store-forecast.ts';
import { SUPPORTED_LIMITS } from '../../../judge/cluster/supported-limits.ts';
import { compareOutcomes } from '../../../judge/verdicts/outcome.ts';
import { type Answer, span, type Tone } from '../../../report/answer.ts';
import { leadingCase } from '../../../report/cases/case.ts';
import { doubtText, eventsTable } from '../../../report/cases/report.ts';
import { clusterText } from '../../../report/cluster-lines.ts';
import { verdictCell } from '../../../report/table-cells.ts';
import { FSYNC_P99_SECONDS_MAX } from '../../limits/disk.ts';
import { holds } from '../../limits/limits.ts';
import { providerName } from '../../providers/provider.ts';
import { planAssumed } from '../../text/assumptions.ts';
import { outageText, untriedText } from '../../text/cases.ts';
import { declineText } from '../../text/declined.ts';
import {
  amountText,
  costText,
  diskFigures,
  ESTIMATE_NEXT,
  hostsText,
  numberText,
  piledUpAnswer,
  settingText,
  tierText,
} from '../../text/plan-text.ts';
import { failsAsWritten, orderedOf, type SizeResult } from '../result.ts';
import { measureText, nearText } from './inputs.ts';
import { differs, offerText, runsTable, simulatedCases, sizeTable } from './table.ts';

/** etcd warns at its start about a larger quota. */
const SUGGESTED_QUOTA_BYTES = 8 * GIB;

export function orderText({ managed, size, plan }: SizeResult): string {
  if (managed) return tierText(managed);
  const { order, given } = plan;
  const instance = order?.instance ?? given?.instance;
  const type = instance ? ` (${order ? `${providerName(order.provider)} ` : ''}${instance})` : '';
  const disk = given?.disk
    ? `your disk, of at least ${plan.disk.sizeGiB} GiB`
    : `a ${order?.volume ? `${order.volume.name} volume` : 'disk'} for etcd of ${inWords(diskFigures(plan))}`;
  return `${hostsText(size)}${type}, ${size.hosts > 1 ? 'each ' : ''}with ${disk}`;
}

/** A plan beyond these limits is simulated, but nobody supports it. */
function unsupportedText({ cluster, managed, verdict }: SizeResult): string {
  const beyond = (['nodes', 'pods'] as const).find(
    (what) => (cluster?.[what] ?? 0) > SUPPORTED_LIMITS[what],
  );
  if (beyond === undefined || managed || verdict === 'fail') return '';
  return `Kubernetes supports only ${numberText(SUPPORTED_LIMITS[beyond])} ${beyond}.`;
}

function decisionOf(result: SizeResult): string {
  const { verdict, fit, managed, plan, cluster, name, size } = result;
  const order = orderText(result);
  const subject = cluster ? clusterText(cluster) : name;
  const given = plan.given?.set.join(' ');
  if (verdict === 'inconclusive') return `Inconclusive: no run confirms ${order}.`;
  if (verdict === 'fail') {
    if (given && plan.fit === 'exceeds')
      return `Not enough: hosts with ${given} do not hold ${subject}.`;
    const provider = (managed ?? plan).fit === 'exceeds' && (managed ?? plan.order)?.provider;
    const what = provider ? `${providerName(provider)} ${managed ? 'tier' : 'size'}` : 'size';
    const cause = result.isEstimate
      ? undefined
      : result.diagnosis?.causes.find((one) => 'path' in one);
    const limit = cause ? `, limited by ${limitText(cause, true)}` : '';
    return `No ${what} is enough for ${subject}${given ? ` with ${given}` : ''}${limit}.`;
  }
  const item = managed
    ? `the tier ${managed.tier}`
    : (orderedOf(result).instance ?? 'vCPU and memory GiB');
  const cost = costText(result.cost, item);
  if (failsAsWritten(result)) return sentences(`Needs a setting. With it, order ${order}.`, cost);
  if (plan.given?.lacks.length)
    return `Not safe: ${counted(size.hosts, 'host')} with ${given} can hold the simulated cluster, but a real one can need more.`;
  const isBeyondAdvice = managed?.limits.some((one) => one.isAdvice && one.demand > one.value);
  const tight = isBeyondAdvice ? "It is beyond the provider's advice." : 'It has little headroom.';
  const flags = !managed && plan.settings.length > 0 && 'Set the flags below.';
  return sentences(`Order ${order}.`, cost, fit === 'tight' && tight, flags);
}

export function sizeTone(result: SizeResult): Tone {
  const { verdict, fit, drills, size } = result;
  if (failsAsWritten(result) || verdict === 'fail') return 'bad';
  const hasDoubt =
    unsupportedText(result) || harmOf(result) || (size.hosts > 1 && outageText(drills));
  return fit === 'tight' || hasDoubt ? 'warn' : verdictCell(verdict).tone;
}

function harmOf(result: SizeResult): string {
  const { fsyncP99Seconds = 0 } = result.plan.given?.disk ?? {};
  const isSlow = result.verdict === 'pass' && fsyncP99Seconds > FSYNC_P99_SECONDS_MAX;
  const slow = `Your disk's p99 fsync is ${formatSeconds(fsyncP99Seconds)}; etcd recommends below ${FSYNC_P99_SECONDS_MAX * 1000} ms.`;
  const [harmful] = result.isEstimate ? [] : result.conditions;
  return sentences(harmful && `But it fails ${harmful.when}.`, isSlow && slow);
}

/** The sentences that follow the decision. */
export function reservations(result: SizeResult): string {
  const outage = result.verdict !== 'fail' && outageText(result.drills);
  return sentences(unsupportedText(result), outage, harmOf(result));
}

/** What the cluster lacks, if the table has no row for it. */
export function lackTexts(result: SizeResult): string[] {
  const { managed, plan, size, verdict, declined, isEstimate } = result;
  const { order, given, runtime, fit } = plan;
  const settings = (failsAsWritten(result) ? result.exceeded : []).map((limit) => {
    const [value, required] = [limit.value, limit.required].map((one) => amountText(one, limit));
    return `${limit.component} ${limit.setting} is ${value}, and the cluster needs ${required}.`;
  });
  const hosts = `${hostsText(size)}${order ? ` (${order.instance})` : ''}`;
  const whose = fit === 'fits' ? 'The last run had' : given ? 'You have' : 'The largest offer is';
  const ofHosts = [
    (verdict === 'fail' || given?.lacks.length) && `${whose} ${hosts}.`,
    given?.lacks.includes('disk') &&
      `Your disk is not enough: etcd needs ${inWords(diskFigures(plan))}.`,
    order?.exceeds && `etcd's disk needs more than ${order.exceeds}.`,
    runtime &&
      `Watch events need ${formatShare(runtime.demand)} of Go's runtime in each API server${runtime.isProfiled ? ' with --contention-profiling' : ''}, whatever its cores.`,
  ];
  const tooLarge =
    isEstimate &&
    verdict === 'inconclusive' &&
    `The cluster is too large to simulate${declined ? `, and ${declineText(declined)}` : ''}.`;
  return [...settings, ...(managed ? [] : ofHosts), tooLarge].flatMap((one) => one || []);
}

/** `headroom` is for a table that has no row for it. */
export function sizeAssumed(result: SizeResult, headroom?: number): string[] {
  const { managed, plan, others, cluster, profile, verdict } = result;
  const limits = managed?.limits.filter((one) => !holds(one)) ?? plan.limits;
  const isGrown = profile !== undefined || cluster?.grow !== 1;
  const decides = isGrown && limits.some(({ kind, unit }) => unit === 'bytes' && kind !== 'memory');
  const alike = verdict === 'fail' ? [] : others.filter((one) => !differs(one, result));
  return planAssumed(
    {
      ...result,
      decisive: result.decisive.filter(
        (note) => !(hasCode(note, 'supported-limit') && unsupportedText(result)),
      ),
      alike: alike.map((one) => one.profile),
      margin: managed ? undefined : plan,
      isCpuBound: plan.cheaper?.by === 'cores',
      headroom: managed ? result.headroom : headroom,
      databaseBytesPerNode: decides ? result.databaseBytesPerNode : undefined,
    },
    !managed && plan.isRecoveryBound ? 'The vCPUs let all clients list again after a crash.' : '',
  );
}

export function settingsText({ plan, managed }: SizeResult): string {
  const quota = plan.limits.find(({ kind }) => kind === 'etcd size');
  const needed = plan.settings.filter((one) => !managed || one.setting !== quota?.remedy?.setting);
  const flags = needed.map(settingText).join('; ');
  if (flags === '') return '';
  if (managed) return `Ask ${providerName(managed.provider)} whether it has ${flags}.`;
  const isLarge = quota && quota.needed > SUGGESTED_QUOTA_BYTES;
  return sentences(`Set ${flags}.`, isLarge && 'etcd advises a smaller quota.');
}

/** Other offers that hold the cluster. */
function alternativeText({ managed, plan, verdict, size }: SizeResult): string {
  if (managed) {
    const { alternative: other, fit, note } = managed;
    if (fit !== 'tight' || !other) return '';
    return sentences(`${other.tier} has the full headroom.`, other.note !== note && other.note);
  }
  const { alternative: other, given } = plan;
  if (given?.instead) {
    const hosts = hostsText(given.instead.size);
    const type = given.instead.instance ? ` (${given.instead.instance})` : '';
    const parts = [
      ...(hosts === hostsText(size) ? [] : [hosts + type]),
      ...(given.lacks.includes('disk') ? ['such a disk'] : []),
    ];
    return `Order ${parts.join(' with ') || hosts} instead.`;
  }
  if (given?.lacks.length) return `For a size to order, drop ${given.set.join(' ')}.`;
  return other && verdict !== 'fail'
    ? `Or order ${offerText({ size: other, instance: other.instance })}, with hosts=${other.hosts}.`
    : '';
}

/** What ends the doubt that is left. */
export function checkText(result: SizeResult): string {
  if (result.isEstimate) return result.verdict === 'pass' ? ESTIMATE_NEXT : '';
  if (result.verdict === 'pass') return untriedText(result.drills, result.failovers);
  if (result.verdict === 'fail') return '`wavetank run` on these hosts tries remedies.';
  return doubtText(result.result) || 'Raise `horizon` or --seeds-max.';
}

/**
 * If the plan can keep what piles up, its quota has the margin, and replaces that of the forecast.
 */
function keepingAnswer(result: SizeResult, store: StoreForecast): Answer {
  const { managed, plan, size, keptCost } = result;
  const answer = piledUpAnswer(store);
  if (managed || plan.fit === 'exceeds' || store.lastingBytesPerSecond > 0) return answer;
  const isOfQuota = store.fix?.changes.every(({ field }) => field === 'quota-backend-bytes');
  const type = plan.order ? ` (${plan.order.instance})` : '';
  const keep = sentences(
    `${isOfQuota ? 'Keep' : 'Or keep'} everything, on ${hostsText(size)}${type}.`,
    costText(keptCost, plan.order?.instance ?? 'vCPU and memory GiB'),
    settingsText(result),
  );
  return { ...answer, next: [...(isOfQuota ? [] : (answer.next ?? [])), keep] };
}

/** The answer without its details and its last line. */
export function sizeScreen(result: SizeResult, check = checkText(result)): Answer {
  const { store, verdict } = result;
  if (store?.full?.isPiledUp) return keepingAnswer(result, store);
  const failing = simulatedCases(result).filter(
    (one) => compareOutcomes(one.result.outcome, 'degraded') >= 0,
  );
  return {
    verdict: span(sentences(decisionOf(result), reservations(result)), sizeTone(result)),
    table: sizeTable(result),
    belowTable: [sentences(...lackTexts(result)), sentences(nearText(result), measureText(result))],
    runs: runsTable(result),
    events: failing.length > 0 ? eventsTable(leadingCase(failing), false) : undefined,
    assumed: sizeAssumed(result),
    next: [sentences(verdict !== 'fail' && settingsText(result), alternativeText(result), check)],
  };
}

/** The line that `size` prints before it confirms the estimate. */
export function sizeEstimateLine({ managed, size }: SizeResult): string {
  return `Estimate: ${managed ? tierText(managed) : hostsText(size)}.`;
}
