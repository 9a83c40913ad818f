/** The table of `wavetank capacity`: what happens at which size, and what helps. */

import { groupsBy } from '../../../../../engine/core/index.ts';
import type { Remedy } from '../../../../analyze/causes/cause.ts';
import { isNodeCount } from '../../../../analyze/cluster/node-count.ts';
import { SATURATED } from '../../../../analyze/verdicts/headroom.ts';
import type { ThresholdResult } from '../../../../analyze/verdicts/thresholds.ts';
import { type Block, right, table } from '../../../../output/answer.ts';
import { grouped } from '../../../../output/cluster-lines.ts';
import { thresholdSubject } from '../../../../output/diagnosis/threshold-label.ts';
import { counted, formatCount } from '../../../../output/format.ts';
import { GROW_PATH } from '../../../../scenario/kubernetes/grow.ts';
import { REJECTED_CALLS } from '../../../../scenario/short-names/faults.ts';
import type { PlanLimit } from '../../limits/limits.ts';
import { amountText, firstRemedy, settingText } from '../../text/plan-text.ts';
import { P99_PREFIX } from '../question.ts';
import { type CapacityRow, type CapacityStep, type FoundCapacity, runsOf } from '../result.ts';

interface Row {
  readonly value: string;
  readonly nodes?: number;
  /** True if `nodes` is the count at the last passing value. */
  readonly isBeyond?: boolean;
  readonly what: string;
  readonly lift: string;
}

const USED_UP = 'margin and headroom are used up';
const RESTART = {
  what: 'a restart of the API server can fail',
  lift: 'more vCPUs, or three hosts',
};
const HARDWARE: Partial<Record<PlanLimit['kind'], readonly [what: string, lift: string]>> = {
  cpu: ['the CPU is saturated', 'more vCPUs'],
  memory: ['out of memory', 'more memory'],
  runtime: ["watch events fill Go's runtime", 'more API servers'],
  disk: ["etcd's disk is at its limit", 'a faster disk, or more IOPS'],
};

/** Formats a value of the varied field; '' stays ''. A search knows at most three digits. */
export function valueText({ path }: CapacityRow, value: string): string {
  const known = value.replace(/^\d+\.\d+/, (digits) => `${Number(Number(digits).toPrecision(3))}`);
  return `${grouped(known)}${path === GROW_PATH && value !== '' ? 'x' : ''}`;
}

/** A value of the search, as `--set` takes it. */
export function settingAt(answer: FoundCapacity, value: string): string {
  const { row } = answer;
  const text = valueText(row, value);
  if (row.path === GROW_PATH) return `${text} the scenario`;
  return `${row.path}=${runsOf(answer).fsync ? P99_PREFIX : ''}${text}`;
}

/** The first flag of each component is enough here. The details have the whole setting. */
function flagText(remedy: Remedy): string {
  const { real = [] } = remedy;
  if (real.length === 0 || real.some(({ place }) => place !== 'flag')) return settingText(remedy);
  const flags = groupsBy(real, ({ component }) => component).map(
    ([{ name, value }]) => `--${name}=${value}`,
  );
  return [...new Set(flags)].join(' and ');
}

function rowOf({ value, nodes, effect, limit }: CapacityStep): Row {
  if (effect === 'restart') return { value, nodes, ...RESTART };
  if ('reduce' in limit) {
    const { name, boundedBy, condition, liftedBy, reduce, isAdvice } = limit;
    const note = boundedBy ? `the limit of ${boundedBy}` : condition;
    const reached = `${name} at ${isAdvice ? 'the advised ' : ''}${amountText(limit.value, limit)}${note ? ` (${note})` : ''}`;
    const what = effect === 'margin' ? `${USED_UP}: ${name}` : reached;
    return { value, nodes, what, lift: liftedBy ? `the tier "${liftedBy}"` : reduce };
  }
  const { kind, name, remedy } = limit;
  const [hardware = kind, more = ''] = HARDWARE[kind] ?? [];
  const settings: Partial<Record<PlanLimit['kind'], string>> = {
    qps: `${name} ${effect === 'slows' ? 'is throttled' : 'falls behind'}`,
    workers: `the ${name} controller's workers are all busy`,
    'etcd size': "etcd's quota is full",
  };
  const what = remedy ? (settings[kind] ?? `${name} reaches its ${kind} limit`) : hardware;
  return {
    value,
    nodes,
    what: effect === 'margin' ? USED_UP : what,
    lift: remedy ? flagText(remedy) : more,
  };
}

function clockHarm(miss: ThresholdResult): string {
  return miss.metric === REJECTED_CALLS
    ? 'API calls are rejected with 401'
    : `${thresholdSubject(miss)} fails`;
}

/** What the first failing run showed. */
export function failure(answer: FoundCapacity): Pick<Row, 'what' | 'lift'> {
  const { failing, isClockError } = runsOf(answer);
  const { oomKilled, thresholds: ends = [], missingPods = 0, diagnosis } = failing ?? {};
  const { bottlenecks } = answer;
  const remedy = firstRemedy(diagnosis);
  const cause = diagnosis?.causes[0]?.kind;
  const full = remedy ? undefined : bottlenecks.find(({ used }) => used >= SATURATED)?.kind;
  const resource = cause === 'host-memory' ? 'memory' : cause === 'cpu' ? cause : full;
  const lift = (resource && HARDWARE[resource]?.[1]) ?? (remedy ? flagText(remedy) : '');
  if (isClockError && ends.length > 0 && !oomKilled)
    return { what: clockHarm(ends[0]), lift: 'synchronized clocks' };
  if (oomKilled) return { what: 'out of memory', lift: lift || 'more memory' };
  const pods = `${formatCount(missingPods)} pods are not created or not scheduled`;
  const thresholds = `${counted(ends.length, 'threshold')} ${ends.length === 1 ? 'fails' : 'fail'}`;
  return { what: ends.length === 0 ? pods : thresholds, lift };
}

/** The planned value, unless another row already says what ends there. */
function plannedRows(answer: FoundCapacity, others: readonly Row[]): Row[] {
  const { recommended: value, plan } = answer;
  if (!value || runsOf(answer).isClockError || others.some((row) => row.value === value)) return [];
  const step = plan?.scaled?.steps.find((one) => one.effect === 'margin' && one.value === value);
  const what = plan?.lowered ? 'the last value that passes its checks' : USED_UP;
  return [step ? rowOf(step) : { value, nodes: plan?.cluster?.nodes, what, lift: '' }];
}

/** The rows after the plan. With full runs, the last one is their limit and not the estimate's. */
function laterRows(answer: FoundCapacity): Row[] {
  const { row, cluster, isEstimate, plan } = answer;
  const end = { value: row.good || row.bad, nodes: cluster?.nodes };
  const reached = plan?.scaled?.steps.filter(({ effect }) => effect !== 'margin') ?? [];
  const searchEnd = { ...end, what: 'the search ends; nothing fails', lift: '' };
  if (plan?.managed) return [...(row.bad === '' ? [searchEnd] : []), ...reached.map(rowOf)];
  const earlier = reached.filter(({ effect, nodes }) => effect !== 'full' && nodes < end.nodes!);
  if (row.bad === '') return [...earlier.map(rowOf), searchEnd];
  const full = isEstimate ? reached.find(({ effect }) => effect === 'full') : undefined;
  const failing = { value: row.bad, nodes: end.nodes, isBeyond: row.good !== '' };
  const last = full ? rowOf(full) : { ...failing, ...failure(answer) };
  // An estimate's interval is around its last passing value, which is a little below the full one.
  const top = full && Number(full.value) > Number(row.high) ? full.value : row.high;
  const [low, high] = [row.low, top].map((value) => valueText(row, value));
  const range = low !== '' && low !== high ? ` (${low} to ${high})` : '';
  return [...earlier.map(rowOf), { ...last, what: `${last.what}${range}` }];
}

export function stepsTable(answer: FoundCapacity): Block[] {
  const { row } = answer;
  if (row.good === '' && row.bad === '') return [];
  const later = laterRows(answer);
  const isGrown = row.path === GROW_PATH;
  const rows = [...plannedRows(answer, later), ...later];
  if (answer.plan?.scaled) rows.sort((a, b) => (a.nodes ?? 0) - (b.nodes ?? 0));
  const heads = isGrown ? ['growth', 'nodes'] : [isNodeCount(row.path) ? 'nodes' : 'value'];
  const cells = rows.map(({ value, nodes = '', isBeyond, what, lift }) => {
    const count = `${isBeyond ? '> ' : ''}${grouped(`${nodes}`)}`;
    return [valueText(row, value), ...(isGrown ? [count] : []), what, lift];
  });
  return [table([...heads.map(right), 'what happens', 'what helps'], cells)];
}
