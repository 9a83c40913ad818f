/** Describes what a change costs the control plane. */
import {
  counted,
  formatBytes,
  formatCores,
  formatCount,
  type Part,
  paragraphs,
} from '../../output/index.ts';
import { printable } from '../../scenario/index.ts';
import { HARM_NODES_MAX } from '../cost/harm-size.ts';
import { DAY_SECONDS } from '../cost/storage.ts';
import type { ChangeCost, HarmSize, MeasuredTraffic, TrafficCost } from '../cost/types.ts';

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

function trafficLines(traffic: MeasuredTraffic): string[] {
  const { nodes, isSteady, isBound, client } = traffic;
  const figures = figuresOf(traffic);
  const where = `on ${counted(nodes, 'node')}`;
  const rates = isSteady
    ? `Per day ${where}: ${figuresText(figures, DAY_SECONDS)}.`
    : `Per second of the standard load ${where}: ${figuresText(figures)}.`;
  const perNode = figuresText(figures, (isSteady ? DAY_SECONDS : 1) / nodes);
  return [
    rates,
    `Per node: ${perNode}.`,
    client ? `The requests of ${printable(client)} change most.` : '',
    isBound ? 'This counts every list and watch that the RBAC rules allow.' : '',
  ];
}

function harmLine(harm: ChangeCost['harm']): string {
  if (harm === undefined) return '';
  if (harm === null)
    return `By estimate, steady CPU and memory stay within the tolerance up to ${counted(HARM_NODES_MAX, 'node')}.`;
  const { nodes, component, resource, before, after } = harm;
  const rise =
    resource === 'cpu'
      ? `CPU of ${component} rises from ${formatCores(before)} to ${formatCores(after)} cores`
      : `peak memory of ${component} rises from ${formatBytes(before)} to ${formatBytes(after)}`;
  return `By estimate, ${rise} on ${counted(nodes, 'node')}.`;
}

export function harmSizeText({ nodes }: HarmSize): string {
  return `It may do harm from about ${counted(nodes, 'node')}: give your size with --nodes.`;
}

/** `cluster` is '' if there is only one. */
export function costParts(cost: ChangeCost | undefined, cluster: string): Part[] {
  if (cost === undefined) return [];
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
  const traffic = cost.traffic ? trafficLines(cost.traffic) : [];
  return [
    paragraphs('Cost', [
      cluster && `In ${cluster}:`,
      ...traffic,
      cron && `Per day from CronJobs: ${cron}.`,
      storage && `${storage}.`,
      harmLine(cost.harm),
    ]),
  ];
}
