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
import type { SizeAnswer } from '../../capacity/result.ts';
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
import type { HostPlan, HostSize } from '../hosts.ts';
import { failsAsWritten, failureLines, tryLines } from './failure.ts';

function subjectOf({ cluster, profile, name }: SizeAnswer): string {
  if (cluster === undefined) return name;
  return `${clusterText(cluster)}${profile === undefined ? '' : ` (${profile} profile)`}`;
}

function offerOf({ managed, size }: SizeAnswer): string {
  return managed ? tierText(managed) : hostsText(size);
}

/** A plan beyond these limits is simulated, but nobody supports it. */
function unsupportedText({ cluster, managed }: SizeAnswer): string {
  const [beyond] = (['nodes', 'pods'] as const).filter(
    (what) => !managed && (cluster?.[what] ?? 0) > SUPPORTED_LIMITS[what],
  );
  if (beyond === undefined) return '';
  return `. But Kubernetes supports only ${grouped(`${SUPPORTED_LIMITS[beyond]}`)} ${beyond}: split the cluster`;
}

function sizeHeadline(answer: SizeAnswer): string {
  const { verdict, managed, plan } = answer;
  const found = `${offerOf(answer)} for ${subjectOf(answer)}`;
  if (failsAsWritten(answer)) return `Needs a setting (exit 99): ${found}`;
  if (verdict === 'good')
    return answer.fit === 'tight'
      ? `${found}: ${tightTexts(managed).long}`
      : found + unsupportedText(answer);
  if (verdict === 'undecided') return `Inconclusive (exit 98): ${found}, but no run confirms it`;
  const provider = managed?.provider ?? plan?.order?.provider;
  const what = `${provider ? `${providerName(provider)} ` : ''}${managed ? 'tier' : 'size'}`;
  const offers = (managed ?? plan)?.fits === false ? what : 'size';
  return `No ${offers} is enough (exit 99) for ${subjectOf(answer)}`;
}

/** What to order: size, IOPS, throughput, and without a volume type the fsync latency. */
export function diskFigures({ order, disk }: HostPlan): string[] {
  if (order?.volume) {
    const { sizeGiB, iops, throughput } = order.volume;
    return [`${sizeGiB} GiB`, `${numberText(iops)} IOPS`, throughput];
  }
  if (disk === undefined) return [];
  const latency = `p99 fsync at most ${Number((1e3 * disk.fsyncP99Seconds).toPrecision(2))} ms`;
  return [
    `${disk.sizeGiB} GiB`,
    `${numberText(disk.iops)} IOPS`,
    `${numberText(Math.ceil(disk.bytesPerSecond / 1024 / 1024))} MiB/s`,
    latency,
  ];
}

/** Simulated use, likely real use, use with margin and headroom, and what the hosts have. */
export function hostsTable(plan: HostPlan, size: HostSize): Table {
  const { peak, likely, needed, fits, hasOrdinaryCpus } = plan;
  const steady = likely?.steadyHigh;
  const text = (value: number): string =>
    numberText(Number(value.toPrecision(value < 100 ? 2 : 3)));
  const cells = (of: 'cores' | 'bytes', unit: number): string[] => [
    text(peak[of] / unit),
    ...(likely
      ? [`${text(likely.low[of] / unit)} to ${text(Math.max(likely.high[of], peak[of]) / unit)}`]
      : []),
    ...(steady ? [`up to ${text(steady[of] / unit)}`] : []),
    text(needed[of] / unit),
  ];
  const rows = [
    [
      `vCPUs${hasOrdinaryCpus ? ` (speed ${ORDINARY_CPU_SPEED})` : ''}`,
      ...cells('cores', 1),
      `${size.cores}`,
    ],
    ['memory', ...[...cells('bytes', GIB), numberText(size.memoryGiB)].map((one) => `${one} GiB`)],
  ];
  const heads = [
    'simulated peak',
    ...(likely ? ['likely real peak'] : []),
    ...(steady ? ['steady use'] : []),
    'with margin',
    fits ? 'host' : 'largest host',
  ];
  return table(['', ...heads.map(right)], rows);
}

function alternativeText(other: NonNullable<HostPlan['alternative']>): string {
  const instance = other.instance ? ` (${other.instance})` : '';
  return `${hostsText(other)}${instance}, with --hosts ${other.hosts}`;
}

function databaseLines({ database }: HostPlan): string[] {
  if (database === undefined) return [];
  const [size, quota] = [database.bytes, database.quotaBytes].map((bytes) => formatBytes(bytes));
  return [`etcd's database: ${size}, with a quota of ${quota}`];
}

function hostParts({ plan, size, verdict }: SizeAnswer): Part[] {
  if (plan === undefined) return [];
  const { order, settings = [], fits, alternative } = plan;
  const disk = diskFigures(plan).join(', ');
  const volume = `${order?.instance}, with a ${order?.volume?.name} volume for etcd: ${disk}`;
  const offer = order
    ? paragraphs('Plan', [`on ${providerName(order.provider)}, ${volume}`])
    : paragraphs('Plan', [`a disk for etcd: ${disk}`]);
  return [
    ...(verdict === 'bad' ? [] : [offer]),
    paragraphs(
      'Plan',
      ledBy('or', alternative && verdict !== 'bad' ? [alternativeText(alternative)] : []),
    ),
    paragraphs('Plan', verdict === 'bad' ? [] : databaseLines(plan)),
    paragraphs('Plan', ledBy('set', verdict === 'bad' ? [] : settings.map(settingText))),
    paragraphs(
      'Tried',
      verdict === 'bad' && fits ? [[hostsText(size), ...settings.map(settingText)].join('; ')] : [],
    ),
    hostsTable(plan, size),
  ];
}

export function warningsOf({
  plan,
  managed,
  size,
  cluster,
  warnings,
  cautions,
}: SizeAnswer): string[] {
  const own = warnings ?? cautions;
  if (managed === undefined)
    return [
      ...(size.hosts === 1 && !cluster ? [NO_FAILOVER] : []),
      ...quotaWarnings(plan?.limits),
      ...own,
    ];
  const quota = plan?.limits.find(({ kind }) => kind === 'etcd size')?.remedy?.setting;
  const flags = (plan?.settings ?? []).filter(({ setting }) => setting !== quota).map(settingText);
  const needs = `With upstream defaults the cluster needs ${flags.join(', ')}. The provider's values are unknown.`;
  return flags.length === 0 ? [...own] : [needs, ...own];
}

function evidenceText({
  isEstimate,
  verdict,
  use,
  size,
  plan,
  managed,
  failovers = [],
}: SizeAnswer): string {
  if (isEstimate)
    return verdict === 'good' ? 'An estimate; drop --estimate to confirm it.' : 'An estimate.';
  if (verdict !== 'good') return '';
  if (managed || !plan) return 'A full run confirms it.';
  const steady = loadText({
    cores: use.cpu * size.cores,
    bytes: (use.memory * size.memoryGiB - OS_GIB) * GIB,
  });
  return `A full run confirms it (${steady} in steady use). ${survivalText(failovers)}`.trim();
}

export function marginLine({ managed, plan, headroom }: SizeAnswer): string[] {
  if (managed) return [tierMarginText(managed, headroom)];
  return plan ? [marginText(plan, headroom)] : [];
}

export function sizeTone(answer: SizeAnswer): Tone {
  if (failsAsWritten(answer)) return 'bad';
  const isUnsupported = answer.verdict === 'good' && unsupportedText(answer) !== '';
  return answer.fit === 'tight' || isUnsupported ? 'warn' : TONES[answer.verdict];
}

/** The answer without its details. */
export function sizeScreen(answer: SizeAnswer): Answer {
  const { store, managed, cautions, conditions = [] } = answer;
  const notes = planNotes(warningsOf(answer), cautions);
  if (store?.full?.isPiledUp) return piledUpAnswer(store, notes, answer);
  const risks = answer.verdict === 'bad' ? [] : adviceLines(managed);
  const room = roomLines(answer);
  const verdict = withOutages(
    span(sizeHeadline(answer), sizeTone(answer)),
    answer,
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
      ...drillParagraphs(answer.verdict === 'bad' ? {} : answer),
      ...contentsParts(answer),
      ...assumedParts(answer),
      ...storeWarning(store),
      ...cronParts(answer),
      paragraphs('Detail', marginLine(answer)),
    ],
    notes,
    footer: evidenceText(answer),
  };
}

/** The line that `size` prints before it confirms the estimate. */
export function sizeEstimateLine(answer: SizeAnswer): string {
  return `Estimate: ${sizeScreen(answer).verdict.text.replace(/\.?$/, '.')}`;
}
