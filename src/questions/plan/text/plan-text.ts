/** The sentences on peaks, margins, limits and settings that `size` and `capacity` share. */

import { COMPONENTS } from '../../../../spec/scenario/index.ts';
import type { Remedy } from '../../../analyze/causes/cause.ts';
import type { Diagnosis } from '../../../analyze/causes/diagnosis.ts';
import { remediesOf } from '../../../analyze/causes/remedy-order.ts';
import { RECOVERY_SECONDS_MAX } from '../../../analyze/drills/drills.ts';
import type { Failover } from '../../../analyze/drills/failover.ts';
import type { CapacityVerdict } from '../../../analyze/verdicts/point-verdict.ts';
import {
  type AnswerNote,
  type Details,
  ledBy,
  type Paragraphs,
  paragraphs,
  right,
  type Table,
  type Tone,
  table,
} from '../../../output/answer.ts';
import { formatCores, grouped } from '../../../output/cluster-lines.ts';
import { causeText } from '../../../output/diagnosis/cause-text.ts';
import { changeText, flagsText, followUpTexts } from '../../../output/diagnosis/remedy-text.ts';
import { failoverText } from '../../../output/drills/impact-text.ts';
import { counted, formatBytes } from '../../../output/format.ts';
import { ORDINARY_CPU_SPEED } from '../../../scenario/fields/cpu-speed.ts';
import { distinctNotes, type PlanNote } from '../cautions.ts';
import { ESTIMATE_ERROR } from '../demand/error.ts';
import { FLEET_COVERAGE } from '../limits/fleet-margin.ts';
import type { ConfiguredLimit, PlanLimit } from '../limits/limits.ts';
import type { ManagedPlan } from '../limits/managed.ts';
import { GIB, type MarginSummary, MEASURED_ERROR, MODEL_ERROR } from '../limits/margin.ts';
import type { HostLoad } from '../limits/peak.ts';
import type { HostSize } from '../size/hosts.ts';

/** etcd warns at its start about a larger quota. */
const SUGGESTED_QUOTA_BYTES = 8 * GIB;

const PROVIDER_NAMES = {
  aws: 'AWS',
  gcp: 'GCP',
  azure: 'Azure',
  eks: 'EKS',
  gke: 'GKE',
  aks: 'AKS',
};

export const TONES: Readonly<Record<CapacityVerdict, Tone>> = {
  good: 'good',
  bad: 'bad',
  undecided: 'warn',
};

export function providerName(provider: keyof typeof PROVIDER_NAMES): string {
  return PROVIDER_NAMES[provider];
}

/** Three digits, or all digits of a large number. */
export function numberText(value: number): string {
  return grouped(`${value >= 1000 ? Math.round(value) : Number(value.toPrecision(3))}`);
}

export function hostsText({ hosts, cores, memoryGiB }: Omit<HostSize, 'disk'>): string {
  const each = `${numberText(cores)} vCPU${cores === 1 ? '' : 's'} and ${numberText(memoryGiB)} GiB`;
  return `${counted(hosts, 'host')} of ${each}`;
}

export function tierText({ provider, tier }: ManagedPlan): string {
  return `${providerName(provider)} (${tier})`;
}

/** Providers publish sizes in powers of ten. */
export function amountText(
  value: number,
  { unit, kind }: Pick<PlanLimit, 'unit'> & Partial<Pick<PlanLimit, 'kind'>>,
): string {
  if (unit === 'count') return numberText(Math.ceil(value - 1e-6));
  if (unit !== 'bytes') return `${numberText(value)}${unit === 'perSecond' ? '/s' : ''}`;
  if (kind !== undefined && kind !== 'published') return formatBytes(value);
  return value < 1e9 ? `${numberText(value / 1e6)} MB` : `${numberText(value / 1e9)} GB`;
}

/** A limit's use, its use with margin and headroom, and its value. */
export function amountTexts(limit: PlanLimit): string[] {
  return [limit.demand, limit.withMargin, limit.value].map((amount) => amountText(amount, limit));
}

export function loadText({ cores, bytes }: Pick<HostLoad, 'cores' | 'bytes'>): string {
  return `${formatCores(cores)} vCPUs and ${formatBytes(bytes)}`;
}

/** A component with its flags as they are written, or the change of any other setting. */
export function settingText(remedy: Remedy): string {
  return flagsText(remedy) || changeText(remedy);
}

export function quotaWarnings(limits: readonly ConfiguredLimit[]): string[] {
  const isLarge = limits.some(
    ({ kind, needed }) => kind === 'etcd size' && needed > SUGGESTED_QUOTA_BYTES,
  );
  const advice = 'Store less, or move Events to their own etcd.';
  return isLarge ? [`etcd suggests a quota of at most 8 GiB. ${advice}`] : [];
}

export function limitLines(limits: readonly ConfiguredLimit[]): string[] {
  return limits.map((limit) => {
    const { component, setting, needed, value, demand, remedy } = limit;
    const lacking = `${component} needs ${needed} (${setting}), but this cluster cannot set it`;
    const used = `now ${amountText(value, limit)}, ${Math.round((100 * demand) / value)} % used`;
    const change = `${remedy ? settingText(remedy) : lacking} (${used}).`;
    return [change, ...(remedy ? followUpTexts(remedy) : [])].join(' ');
  });
}

export const NO_FAILOVER = 'One host has no failover: its crash stops the control plane.';

export function recoveryLines(
  hosts: number,
  seconds: number,
  failovers: readonly Failover[] = [],
): string[] {
  if (hosts === 1) return [...failovers.map(failoverText), NO_FAILOVER];
  if (failovers.length > 0) {
    const isFragile = failovers.length === 1 && failovers[0].outcome === 'recovered';
    const stops = 'A host crash stops this control plane: it has too few replicas.';
    return [...failovers.map(failoverText), ...(isFragile ? [stops] : [])];
  }
  const time =
    seconds > RECOVERY_SECONDS_MAX
      ? `more than ${RECOVERY_SECONDS_MAX} s`
      : `about ${Math.round(seconds)} s`;
  return [
    `Clients need ${time} to list again after a host crash (estimated).`,
    'Retries and list buffers can add to that; --failover simulate checks them.',
    'It also counts the writes that fail and the leases that are lost.',
  ];
}

const LOAD_TEST =
  'For larger clusters, the extra cores are at most all that an API server used in a published ' +
  'load test of that size. Real API latency in those tests was above the simulated.';

const ORDINARY_CPUS =
  `The vCPUs have the speed ${ORDINARY_CPU_SPEED} of ordinary real hosts, and the extra cores do not count ` +
  'that again. `wavetank cpu-speed` measures yours, for cpuSpeed.';

/** What the margin includes, and why it is as wide as it is. */
export function marginText(
  { unmeasured }: Pick<MarginSummary, 'unmeasured'>,
  headroom?: number,
): string {
  const free = headroom ? ` and ${numberText(100 * headroom)} % headroom in steady use` : '';
  const rule = `The margin covers the likely peak${free}.`;
  if (unmeasured.length === 0) return `The margin covers the measured error of the models${free}.`;
  if (unmeasured.length === COMPONENTS.length) return `${rule} \`wavetank import\` narrows it.`;
  return `${rule} It is wide for ${unmeasured.join(', ')}, whose use the import did not see in full.`;
}

export function tierMarginText({ hasGap }: ManagedPlan, headroom = 0): string {
  const free = `${numberText(100 * headroom)} % headroom`;
  return hasGap
    ? `The margin includes ${free}. It is wide because the import has gaps.`
    : `The margin is the error of the models and ${free}.`;
}

export const MODEL_MARGIN = `CPU ${MODEL_ERROR.cpu}x and memory ${MODEL_ERROR.memory}x; nine in ten measured cases needed at most ${MEASURED_ERROR.cpu}x and ${MEASURED_ERROR.memory}x.`;

export function marginLines({
  margin,
  isExtrapolated,
  hasOrdinaryCpus,
  unmeasured,
}: MarginSummary): string[] {
  if (margin === undefined)
    return unmeasured.length === 0 ? [MODEL_MARGIN] : [MODEL_MARGIN, marginText({ unmeasured })];
  return [
    `${MODEL_MARGIN} API servers get ${margin.memory}x the memory and ${margin.cores.toFixed(1)} more cores.`,
    `With each published cluster left out in turn, the margin covers ${FLEET_COVERAGE.cpu.join(' of ')} on CPU and ${FLEET_COVERAGE.memory.join(' of ')} on memory.`,
    ...(isExtrapolated ? [LOAD_TEST] : []),
    ...(hasOrdinaryCpus ? [ORDINARY_CPUS] : []),
    marginText({ unmeasured: unmeasured.length === 0 ? COMPONENTS : unmeasured }),
  ];
}

export function estimateEvidence(fromNodes: readonly number[]): string[] {
  const { cpu, memory, clusters } = ESTIMATE_ERROR;
  const errors = `${Math.round(100 * cpu)} % on CPU and ${Math.round(100 * memory)} % on memory`;
  return [
    `An estimate from runs of ${fromNodes.map(numberText).join(' and ')} nodes. Latency at full size is not checked.`,
    `On ${clusters} generated clusters, nine in ten estimates were within ${errors}.`,
  ];
}

/** Use, use with margin and headroom, and the limit, for the fullest published limits. */
export function publishedTable({ limits }: ManagedPlan, count = Infinity): Table {
  const rows = limits.slice(0, count).map((limit) => {
    const [used, needed, value] = amountTexts(limit);
    const bound = limit.boundedBy ? `${value} on ${limit.boundedBy}` : value;
    return [limit.name, used, needed, limit.isAdvice ? `${value} advised` : bound];
  });
  return table(['', ...['simulated', 'with margin', 'limit'].map(right)], rows);
}

export function tierParts(managed: ManagedPlan): Paragraphs[] {
  const { note, fit } = managed;
  return [
    paragraphs('Plan', note && fit !== 'exceeds' ? [note] : []),
    paragraphs('Caution', unknownLines(managed)),
  ];
}

/** A quantity that a larger tier bounds is among the limits. */
export function unbounded({ unknown, limits }: ManagedPlan): ManagedPlan['unknown'] {
  return unknown.filter(({ name }) => !limits.some((limit) => limit.name === name));
}

export function unknownLines(managed: ManagedPlan): string[] {
  const { provider } = managed;
  const names = unbounded(managed)
    .map(({ name }) => name)
    .join(', ');
  return names === '' ? [] : [`${providerName(provider)} publishes no limit for: ${names}.`];
}

export function sourceLines(managed: ManagedPlan): string[] {
  const { limits } = managed;
  const notes = limits.flatMap(({ name, condition, boundedBy }) => {
    if (boundedBy) return `The limit on ${name} is that of ${boundedBy}: this tier publishes none.`;
    return condition ? `Limit on ${name}: ${condition}.` : [];
  });
  const used = unbounded(managed).map(
    (one) => `Unknown limit on ${one.name}; the cluster uses ${amountText(one.demand, one)}.`,
  );
  const sources = limits.map(({ source }) => `${source.url} (read on ${source.readOn})`);
  const assumed = limits.flatMap(({ name, assumption }) =>
    assumption ? `Assumed for ${name}: ${assumption}` : [],
  );
  return [...notes, ...assumed, ...used, ...new Set(sources)];
}

/** The cause of a failure as `run` prints it; '' if the diagnosis has none. */
export function diagnosisText(diagnosis: Diagnosis | undefined): string {
  return diagnosis === undefined ? '' : causeText(diagnosis);
}

export function firstRemedy(diagnosis: Diagnosis | undefined): Remedy | undefined {
  return remediesOf(diagnosis?.causes ?? [])[0] ?? diagnosis?.room?.remedy;
}

export function planNotes(notes: readonly PlanNote[]): AnswerNote[] {
  return distinctNotes(notes).map((note) => ({
    label: 'Caution',
    ...note,
    ...(!note.isProminent && { heading: 'Cautions' }),
  }));
}

/** One fact after the words that introduce it. It is left out without a text. */
export function detail(
  lead: string,
  ...texts: readonly (string | false | undefined)[]
): Paragraphs {
  return paragraphs(
    'Detail',
    ledBy(
      lead,
      texts.map((text) => text || ''),
    ),
  );
}

/** The command that repeats an answer, and the files that it wrote. */
export type AnswerOrigin = Pick<Details, 'command' | 'files'>;
