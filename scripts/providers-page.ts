/** The reference page of the providers' limits, instances and disks. */

import { formatUnit } from '../spec/units/index.ts';
import {
  BEYOND_TIERS,
  MANAGED_PROVIDERS,
  type ManagedProvider,
  type PublishedLimit,
  tiersOf,
} from '../src/judge/cluster/providers/managed.ts';
import { LIST_PRICES } from '../src/plan/cost/price-list.ts';
import {
  CLOUD_PROVIDERS,
  type CloudProvider,
  instancesOf,
  VOLUME_TYPES,
} from '../src/plan/providers/orderable.ts';
import { markdownTable } from '../src/report/render/markdown.ts';
import type { CitedSource } from '../src/scenario/hardware/source.ts';

const CLUSTER = { version: '1.35', nodes: 1000 };
const GIB_PER_CORE = [2, 4, 8];
const CLOUDS = { aws: 'AWS', gcp: 'Google Cloud', azure: 'Azure' };

const table = (heads: readonly string[], rows: readonly string[][]): string =>
  markdownTable(heads, rows).join('\n');
const count = (value: number): string => value.toLocaleString('en-US');
const bullets = (lines: readonly string[]): string =>
  [...new Set(lines)].map((line) => `- ${line}`).join('\n');
/** The page states this day once, and any other beside its source. */
const USUAL_DAY = '2026-12-30';
const cited = ({ title, url, readOn }: CitedSource): string =>
  `[${title}](${url})${readOn === USUAL_DAY ? '' : `, ${readOn}`}`;

function valueText({ value, unit }: PublishedLimit): string {
  if (value === null) return 'unknown';
  if (unit === 'bytes') return formatUnit('bytes', value).replace(/^[\d.]+/, '$& ');
  return unit === 'perSecond' ? `${count(value)}/s` : count(value);
}

function managedSection(provider: ManagedProvider): string[] {
  const tiers = tiersOf(provider, CLUSTER);
  const limits = tiers.flatMap((tier) => tier.limits);
  const urls = [...new Set(limits.map(({ source }) => source.url))];
  const cell = (limit: PublishedLimit | undefined): string => (limit ? valueText(limit) : '–');
  const sourceNumbers = (label: string): string => {
    const known = limits.filter((limit) => limit.label === label && limit.value !== null);
    return [...new Set(known.map(({ source }) => urls.indexOf(source.url) + 1))].join(', ');
  };
  const labels = [...new Set(limits.map(({ label }) => label))];
  const isUnknown = (label: string): boolean =>
    limits.every((limit) => limit.label !== label || limit.value === null);
  const unknown = labels.filter(isUnknown);
  const known = labels.filter((label) => !isUnknown(label));
  const cellsOf = (label: string): string[] =>
    tiers.map((tier) => cell(tier.limits.find((limit) => limit.label === label)));
  const rows = known.map((label) => [
    limits.some((limit) => limit.label === label && limit.isAdvice) ? `${label} (advised)` : label,
    ...cellsOf(label),
    sourceNumbers(label),
  ]);
  const notes = [...new Set(tiers.flatMap(({ note }) => note ?? []))].map((note) => {
    const names = tiers.filter((tier) => tier.note === note).map(({ name }) => name);
    return `${names.length > 2 ? `${names[0]} to ${names.at(-1)}` : names.join(', ')}: ${note}`;
  });
  const remarks = known.flatMap((label) => {
    const own = limits.filter((limit) => limit.label === label && limit.value !== null);
    const texts = own.flatMap((limit) => {
      const { condition, advice, isAdvice } = limit;
      const isCommon = own.every((one) => one.condition === condition);
      const advised =
        advice && !isAdvice && `at most ${valueText({ ...limit, value: advice.value })} advised`;
      return [
        condition && (isCommon ? condition : `${valueText(limit)} ${condition}`),
        advised,
        advice?.risk && `risk above it: ${advice.risk}`,
      ].filter((text) => typeof text === 'string');
    });
    return texts.length === 0 ? [] : `${label}: ${[...new Set(texts)].join('; ')}.`;
  });
  const sources = [...new Set(limits.map(({ source }) => cited(source)))];
  return [
    `### ${provider.toUpperCase()}`,
    table(['limit', ...tiers.map(({ name }) => name), 'sources'], rows),
    bullets([
      ...(unknown.length === 0 ? [] : [`Unknown for every tier: ${unknown.join(', ')}.`]),
      ...notes,
      ...remarks,
      `Beyond the last tier: ${BEYOND_TIERS[provider]}`,
    ]),
    'Sources:',
    sources.map((source, i) => `${i + 1}. ${source}`).join('\n'),
  ];
}

function volumeRow(provider: CloudProvider): string[] {
  const type = VOLUME_TYPES[provider];
  const range = (from: number, to: number): string => `${count(from)} to ${count(to)}`;
  return [
    type.name,
    range(type.sizeGiBMin, type.sizeGiBMax),
    `${range(type.iopsBaseline, type.iopsMax)}; ${type.iopsPerGiB} per GiB`,
    `${range(type.throughputBaseline, type.throughputMax)} ${type.throughputUnit}; ${type.throughputPerIopsMax} per IOPS`,
    `\`${type.profile}\``,
  ];
}

function cloudSection(provider: CloudProvider): string[] {
  const instances = instancesOf(provider);
  const rows = [...new Set(instances.map(({ cores }) => cores))].map((cores) => {
    const sizes = instances.filter((instance) => instance.cores === cores);
    const isUsual = (memoryGiB: number, i: number): boolean =>
      sizes.length === GIB_PER_CORE.length && memoryGiB === cores * GIB_PER_CORE[i];
    return [
      `${cores}`,
      sizes
        .map(({ name, memoryGiB }, i) =>
          isUsual(memoryGiB, i) ? name : `${name} (${count(memoryGiB)})`,
        )
        .join(', '),
      count(Math.min(...sizes.map(({ diskIops }) => diskIops))),
      count(
        Math.floor(Math.min(...sizes.map(({ diskBytesPerSecond }) => diskBytesPerSecond)) / 1e6),
      ),
    ];
  });
  const sources = instances.flatMap(({ source, diskSource }) => [source, diskSource]);
  return [
    `### ${CLOUDS[provider]}`,
    table(['vCPUs', 'instance types (GiB)', 'disk IOPS', 'disk MB/s'], rows),
    'Sources:',
    bullets([...sources, VOLUME_TYPES[provider].source].map(cited)),
  ];
}

export function providersPage(): string[] {
  return [
    '# Providers',
    `\`size\` and \`capacity\` use these tables with \`--provider\`. A source without a date was read on\n${USUAL_DAY}, ` +
      'some as older copies or quotations. Providers change their figures, so check before you\norder.',
    '## Managed control planes',
    `The tables are for Kubernetes ${CLUSTER.version}; older versions have fewer tiers. "Unknown" means that the\n` +
      'sources give no figure, not that there is no limit. GB and MB are taken as powers of ten.',
    '`import` sets `kubernetes.provider` by the versions of the API server and the kubelets, and by\n' +
      'node labels, unless it sees control-plane nodes or a kube-apiserver pod. Providers do not publish\n' +
      'their hosts, so `run` simulates those of the scenario, and says so.',
    ...MANAGED_PROVIDERS.flatMap(managedSection),
    '## Instances and disks',
    'Each cloud has one volume type here. Its fsync latency is a [disk profile](disk-profiles.md).',
    table(['volume', 'GiB', 'IOPS', 'throughput', 'profile'], CLOUD_PROVIDERS.map(volumeRow)),
    ...CLOUD_PROVIDERS.flatMap((provider) => VOLUME_TYPES[provider].note ?? []),
    'The three instance types of a row have 2, 4 and 8 GiB per vCPU, unless their GiB follow them.\n' +
      'Their disk figures are sustained rates for all volumes together. The clouds have newer and larger\n' +
      'types too.',
    ...CLOUD_PROVIDERS.flatMap(cloudSection),
    '## Prices',
    '[A plan](plans.md#cost) uses on-demand list prices for Linux, for 730 hours per month. They are\n' +
      "taken from projects that publish the providers' prices. GCP's source has whole dollars per month.\n" +
      'Of the volumes, only gp3 has a price. Of the tiers, only the ordinary ones have one, without\n' +
      'extended support or credits.',
    table(
      ['prices', 'date', 'source'],
      Object.values(LIST_PRICES).map(({ source }) => [
        source.name.replace(' list prices', ''),
        source.date ?? '',
        (source.urls ?? [])
          .map((url) => `[${url.split('/').slice(3, 5).join('/')}](${url})`)
          .join(', '),
      ]),
    ),
  ];
}
