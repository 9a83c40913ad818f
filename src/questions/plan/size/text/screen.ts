/** The answer of `wavetank size` for one cluster. */

import { SUPPORTED_LIMITS } from '../../../../analyze/cluster/supported-limits.ts';
import {
  type Answer,
  fitted,
  kept,
  ledBy,
  type Part,
  paragraphs,
  right,
  span,
  type Table,
  type Tone,
  table,
} from '../../../../output/answer.ts';
import { clusterText, grouped } from '../../../../output/cluster-lines.ts';
import {
  conditionParagraphs,
  withConditionText,
} from '../../../../output/diagnosis/condition-text.ts';
import { survivalText } from '../../../../output/drills/impact-text.ts';
import { formatBytes } from '../../../../output/format.ts';
import { storeWarning } from '../../../../output/store-text.ts';
import { ORDINARY_CPU_SPEED } from '../../../../scenario/fields/cpu-speed.ts';
import { type PlanNote, warning, when } from '../../cautions.ts';
import { GIB, OS_GIB } from '../../limits/margin.ts';
import { contentsParts } from '../../text/contents.ts';
import { drillParagraphs, withOutages } from '../../text/drills.ts';
import { adviceLines, assumedParts, roomLines, tightTexts } from '../../text/headroom.ts';
import {
  hostsText,
  loadText,
  marginText,
  NO_FAILOVER,
  numberText,
  planNotes,
  providerName,
  publishedTable,
  quotaWarnings,
  settingText,
  TONES,
  tierMarginText,
  tierParts,
  tierText,
} from '../../text/plan-text.ts';
import { cronParts, piledUpAnswer } from '../../text/store.ts';
import { failsAsWritten, type SizePlan, type SizeResult } from '../result.ts';
import { failureLines, tryLines } from './failure.ts';

function subjectOf({ cluster, profile, name }: SizeResult): string {
  if (cluster === undefined) return name;
  return `${clusterText(cluster)}${profile === undefined ? '' : ` (${profile} profile)`}`;
}

function offerOf({ managed, size }: SizeResult): string {
  return managed ? tierText(managed) : hostsText(size);
}

/** A plan beyond these limits is simulated, but nobody supports it. */
function unsupportedText({ cluster, managed }: SizeResult): string {
  const [beyond] = (['nodes', 'pods'] as const).filter(
    (what) => !managed && (cluster?.[what] ?? 0) > SUPPORTED_LIMITS[what],
  );
  if (beyond === undefined) return '';
  return `. But Kubernetes supports only ${grouped(`${SUPPORTED_LIMITS[beyond]}`)} ${beyond}: split the cluster`;
}

function sizeHeadline(answer: SizeResult): string {
  const { verdict, managed, plan } = answer;
  const found = `${offerOf(answer)} for ${subjectOf(answer)}`;
  if (failsAsWritten(answer)) return `Needs a setting (exit 99): ${found}`;
  if (verdict === 'good')
    return answer.fit === 'tight'
      ? `${found}: ${tightTexts(managed).long}`
      : found + unsupportedText(answer);
  if (verdict === 'undecided') return `Inconclusive (exit 98): ${found}, but no run confirms it`;
  const provider = managed?.provider ?? plan.order?.provider;
  const what = `${provider ? `${providerName(provider)} ` : ''}${managed ? 'tier' : 'size'}`;
  const offers = (managed ?? plan).fit === 'exceeds' ? what : 'size';
  return `No ${offers} is enough (exit 99) for ${subjectOf(answer)}`;
}

/** What to order: size, IOPS, throughput, and without a volume type the fsync latency. */
export function diskFigures({ order, disk }: SizePlan): string[] {
  if (order?.volume) {
    const { sizeGiB, iops, throughput } = order.volume;
    return [`${sizeGiB} GiB`, `${numberText(iops)} IOPS`, throughput];
  }
  const latency = `p99 fsync at most ${Number((1e3 * disk.fsyncP99Seconds).toPrecision(2))} ms`;
  return [
    `${disk.sizeGiB} GiB`,
    `${numberText(disk.iops)} IOPS`,
    `${numberText(Math.ceil(disk.bytesPerSecond / 1024 / 1024))} MiB/s`,
    latency,
  ];
}

/** Simulated use, likely real use, use with margin and headroom, and what the hosts have. */
export function hostsTable({ plan, size }: SizeResult): Table {
  const { peak, likely, needed, fit, hasOrdinaryCpus } = plan;
  const text = (value: number): string =>
    numberText(Number(value.toPrecision(value < 100 ? 2 : 3)));
  const cells = (of: 'cores' | 'bytes', unit: number): string[] => [
    text(peak[of] / unit),
    `${text(likely.low[of] / unit)} to ${text(Math.max(likely.high[of], peak[of]) / unit)}`,
    `up to ${text(likely.steadyHigh[of] / unit)}`,
    text(needed[of] / unit),
  ];
  const speed = hasOrdinaryCpus ? ` (speed ${ORDINARY_CPU_SPEED})` : '';
  const rows = [
    [`vCPUs${speed}`, ...cells('cores', 1), `${size.cores}`],
    ['memory', ...[...cells('bytes', GIB), numberText(size.memoryGiB)].map((one) => `${one} GiB`)],
  ];
  const host = fit === 'exceeds' ? 'largest host' : 'host';
  const heads = ['simulated peak', 'likely real peak', 'steady use', 'with margin', host];
  return table(['', ...heads.map(right)], rows);
}

function alternativeText(other: NonNullable<SizePlan['alternative']>): string {
  const instance = other.instance ? ` (${other.instance})` : '';
  return `${hostsText(other)}${instance}, with --hosts ${other.hosts}`;
}

function orderedText({ size, plan }: SizeResult): string {
  return [hostsText(size), ...plan.settings.map(settingText)].join('; ');
}

function hostParts(result: SizeResult): Part[] {
  const { plan, verdict } = result;
  const { order, settings, fit, alternative, database } = plan;
  if (verdict === 'bad')
    return [
      paragraphs('Tried', fit === 'exceeds' ? [] : [orderedText(result)]),
      hostsTable(result),
    ];
  const offer = order
    ? `on ${providerName(order.provider)}, ${order.instance}, with a ${order.volume?.name} volume`
    : 'a disk';
  const [bytes, quota] = [database.bytes, database.quotaBytes].map((one) => formatBytes(one));
  return [
    paragraphs('Plan', [`${offer} for etcd: ${diskFigures(plan).join(', ')}`]),
    paragraphs('Plan', ledBy('or', alternative ? [alternativeText(alternative)] : [])),
    paragraphs('Plan', [`etcd's database: ${bytes}, with a quota of ${quota}`]),
    paragraphs('Plan', ledBy('set', settings.map(settingText))),
    hostsTable(result),
  ];
}

/** The warnings that follow from the plan itself. */
export function planWarnings({ plan, managed, size, cluster }: SizeResult): PlanNote[] {
  if (managed === undefined)
    return [...when(size.hosts === 1 && !cluster, NO_FAILOVER), ...quotaWarnings(plan.limits)].map(
      warning,
    );
  const quota = plan.limits.find(({ kind }) => kind === 'etcd size')?.remedy?.setting;
  const flags = plan.settings.filter(({ setting }) => setting !== quota).map(settingText);
  const needs = `With upstream defaults the cluster needs ${flags.join(', ')}. The provider's values are unknown.`;
  return when(flags.length > 0, warning(needs));
}

function evidenceText(result: SizeResult): string {
  const { verdict, use, size, managed } = result;
  if (result.isEstimate)
    return verdict === 'good' ? 'An estimate; drop --estimate to confirm it.' : 'An estimate.';
  if (verdict !== 'good') return '';
  if (managed) return 'A full run confirms it.';
  const steady = loadText({
    cores: use.cpu * size.cores,
    bytes: (use.memory * size.memoryGiB - OS_GIB) * GIB,
  });
  return `A full run confirms it (${steady} in steady use). ${survivalText(result.failovers)}`.trim();
}

export function marginLine({ managed, plan, headroom }: SizeResult): string {
  return managed ? tierMarginText(managed, headroom) : marginText(plan, headroom);
}

/** How to keep all that piles up in etcd, if hosts can. */
function keepingLines(result: SizeResult): string[] {
  const { managed, plan, store } = result;
  if (managed || plan.fit === 'exceeds' || store?.lastingBytesPerSecond !== 0) return [];
  return [`keep everything, with ${orderedText(result)}.`, ...quotaWarnings(plan.limits)];
}

export function sizeTone(answer: SizeResult): Tone {
  if (failsAsWritten(answer)) return 'bad';
  const isUnsupported = answer.verdict === 'good' && unsupportedText(answer) !== '';
  return answer.fit === 'tight' || isUnsupported ? 'warn' : TONES[answer.verdict];
}

/** The answer without its details. */
export function sizeScreen(answer: SizeResult): Answer {
  const { store, managed } = answer;
  const conditions = answer.isEstimate ? [] : answer.conditions;
  const notes = planNotes([...planWarnings(answer), ...answer.notes]);
  if (store?.full?.isPiledUp) return piledUpAnswer(store, notes, keepingLines(answer));
  const risks = answer.verdict === 'bad' ? [] : adviceLines(managed);
  const room = roomLines(answer);
  const verdict = withOutages(
    span(sizeHeadline(answer), sizeTone(answer)),
    answer.drills,
    answer.size.hosts,
  );
  const risksMin = room.length > 0 ? 1 : 2;
  return {
    verdict: withConditionText(verdict, conditions),
    diagnosis: [paragraphs('Cause', failureLines(answer)), paragraphs('Try', tryLines(answer))],
    blocks: [
      fitted((items) => [paragraphs('Caution', risks.slice(0, Math.max(risksMin, items - 6)))]),
      kept(paragraphs('Headroom', room)),
      ...(managed
        ? [
            fitted((items) => [publishedTable(managed, Math.max(3, items - 6))]),
            ...tierParts(managed),
          ]
        : hostParts(answer)),
      ...conditionParagraphs(conditions),
      ...(answer.verdict === 'bad' ? [] : drillParagraphs(answer)),
      ...contentsParts(answer),
      ...assumedParts(managed, answer.plan),
      ...storeWarning(store),
      ...cronParts(answer.cronJobs, managed),
      paragraphs('Detail', [marginLine(answer)]),
    ],
    notes,
    footer: evidenceText(answer),
  };
}

/** The line that `size` prints before it confirms the estimate. */
export function sizeEstimateLine(answer: SizeResult): string {
  return `Estimate: ${sizeScreen(answer).verdict.text.replace(/\.?$/, '.')}`;
}
