/** Describes what a change costs the control plane. */
import { groupsBy } from '../../../../engine/core/index.ts';
import { listed } from '../../../import/text/listed.ts';
import { type Part, paragraphs } from '../../../output/answer.ts';
import { counted, formatBytes, formatCount } from '../../../output/format.ts';
import { printable } from '../../../scenario/syntax/saved-text.ts';
import { DAY_SECONDS } from '../cost/storage.ts';
import type { ChangeCost, MeasuredTraffic, TrafficCost } from '../cost/types.ts';

type Figure = readonly [value: number | undefined, format: (value: number) => string, unit: string];

/** A short run supports only two digits. */
const roughCount = (value: number): string => formatCount(Number(value.toPrecision(2)));

function figuresText(figures: readonly Figure[], factor = 1): string {
  return figures
    .flatMap(([value, format, unit]) =>
      value ? `${value > 0 ? '+' : '-'}${format(Math.abs(value) * factor)} ${unit}` : [],
    )
    .join(', ');
}

function figuresOf(traffic: TrafficCost): Figure[] {
  return [
    [traffic.requestsPerSecond, roughCount, 'requests'],
    [traffic.writesPerSecond, roughCount, 'writes'],
    [traffic.watchBytesPerSecond, formatBytes, 'to watches'],
    [traffic.listBytesPerSecond, formatBytes, 'in lists'],
  ];
}

function trafficLines(traffic: MeasuredTraffic, isPerNode = false): string[] {
  const { nodes, isSteady, isBound, client } = traffic;
  const figures = figuresOf(traffic);
  const where = `on ${counted(nodes, 'node')}`;
  const rates = isSteady
    ? `Per day ${where}: ${figuresText(figures, DAY_SECONDS)}.`
    : `Per second of the standard load ${where}: ${figuresText(figures)}.`;
  const perNode = figuresText(figures, (isSteady ? DAY_SECONDS : 1) / nodes);
  return [
    rates,
    isPerNode ? `Per node: ${perNode}.` : '',
    client ? `The requests of ${printable(client)} change most.` : '',
    isBound ? 'This counts every list and watch that the RBAC rules allow.' : '',
  ];
}

/** `cluster` is '' if there is only one. */
export function costParts(cost: ChangeCost | null, cluster: string): Part[] {
  if (cost === null) return [];
  const storage = figuresText([
    [cost.storedBytes, formatBytes, `in etcd on ${counted(cost.nodes, 'node')}`],
    [cost.storedBytesPerDay, formatBytes, 'per day that nothing deletes'],
  ]);
  const pods: Figure = [
    (cost.podsPerDay ?? 0) / DAY_SECONDS,
    (count) => formatCount(Math.round(count)),
    'pods',
  ];
  const cron = figuresText([pods, ...figuresOf(cost.cronTraffic ?? {})], DAY_SECONDS);
  const polls = groupsBy(cost.polls ?? [], ({ listsPerDay }) => `${listsPerDay}`).map(
    (own): Figure => [
      own.length * own[0].listsPerDay,
      formatCount,
      `lists of ${printable(listed(own.map(({ resource }) => resource)))}`,
    ],
  );
  const lines = [
    ...(cost.traffic ? trafficLines(cost.traffic, cost.isPerNode) : []),
    polls.length > 0
      ? `Per day from polls on ${counted(cost.nodes, 'node')}: ${figuresText(polls)}.`
      : '',
    cron && `Per day from CronJobs: ${cron}.`,
    storage && `${storage}.`,
  ];
  if (!lines.some(Boolean))
    lines.push('Not measured: the runs are too short to show what the changed API clients add.');
  return [paragraphs('Cost', [cluster && `In ${cluster}:`, ...lines])];
}
