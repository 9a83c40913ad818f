/** Derives a machine's size from the naming rules of AWS, Google Cloud and Azure. */

export interface MachineSize {
  readonly cores: number;
  readonly memoryGiB: number;
}

const sized = (cores: number, gibPerCore: number | undefined): MachineSize | null =>
  gibPerCore === undefined || !(cores > 0) ? null : { cores, memoryGiB: cores * gibPerCore };

/** The burstable sizes, in which memory doubles from 0.5 GiB. */
const AWS_BURSTABLE = ['nano', 'micro', 'small', 'medium', 'large', 'xlarge', '2xlarge'];
/** GiB per vCPU by family. The first match counts. */
const AWS_FAMILIES: readonly (readonly [RegExp, number])[] = [
  [/^c[34]$/, 1.875],
  [/^m3$/, 3.75],
  [/^(r[34]|i3)$/, 7.625],
  [/^c5n$/, 2.625],
  [/^(a1|c[5-9])/, 2],
  [/^(m[4-9]|g4dn$|g[56]$)/, 4],
  [/^(r[5-9]|i3en$|i4i$|z1d$)/, 8],
];

function awsSize(name: string): MachineSize | null {
  if (name === 'c4.8xlarge') return { cores: 36, memoryGiB: 60 };
  const [, family = '', size = ''] = /^([a-z][a-z\d-]+)\.(\w+)$/.exec(name) ?? [];
  const step = AWS_BURSTABLE.indexOf(size);
  if (/^t(2|3a?|4g)$/.test(family) && step >= 0) {
    const small = family === 't2' && step < 3 ? 1 : 2;
    return { cores: step < 5 ? small : 1 << (step - 3), memoryGiB: (1 << step) / 2 };
  }
  const multiple = /^(\d*)xlarge$/.exec(size)?.[1];
  const plain = ['medium', 'large'].indexOf(size) + 1;
  const cores = multiple === undefined ? plain : 4 * Number(multiple || 1);
  return sized(cores, AWS_FAMILIES.find(([pattern]) => pattern.test(family))?.[1]);
}

function gcpSize(name: string): MachineSize | null {
  const shared = ['e2-micro', 'e2-small', 'e2-medium'].indexOf(name);
  if (shared >= 0) return { cores: 2, memoryGiB: 1 << shared };
  const custom = /^(?:\w+-)?custom-(\d+)-(\d+)(-ext)?$/.exec(name);
  if (custom !== null) return sized(+custom[1], +custom[2] / 1024 / +custom[1]);
  const [, series, type, cores] = /^([cent]\d[ad]?)-(\w+)-(\d+)(-lssd)?$/.exec(name) ?? [];
  const highcpu = /^(e2|n2d?)$/.test(series) ? 1 : 2;
  const perCore = { n1: [3.75, 6.5, 0.9], c4: [3.75, 7.75, 2] }[series] ?? [4, 8, highcpu];
  return sized(+cores, perCore[['standard', 'highmem', 'highcpu'].indexOf(type)]);
}

/**
 * The most GiB of a series, by its letters and version. The first match counts. From
 * kubernetes/autoscaler, cloudprovider/azure/azure_instance_types.go.
 */
const AZURE_MEMORY_MAX: readonly (readonly [RegExp, number])[] = [
  [/p.*5$/, 208],
  [/3$/, 432],
  [/^[^a]*4$/, 504],
  [/[45]$|[ap].*6$/, 672],
];

function azureSize(name: string): MachineSize | null {
  const [, family = '', cores, features, version] =
    /^standard_([bdef])(\d+)([a-z]*)_v(\d)$/.exec(name.toLowerCase()) ?? [];
  if (family === 'f') return sized(+cores, version === '2' ? 2 : undefined);
  // In older D series, the number is a rank and not the vCPU count.
  if (family === '' || (family !== 'b' && +version < 3) || features.includes('t')) return null;
  if (family === 'e' && cores === '192' && version === '6') return { cores: 192, memoryGiB: 1832 };
  const size = sized(+cores, family === 'e' ? 8 : features.includes('l') ? 2 : 4);
  const [, most = Infinity] = AZURE_MEMORY_MAX.find(([of]) => of.test(features + version)) ?? [];
  return size && { ...size, memoryGiB: Math.min(size.memoryGiB, most) };
}

/** Null for a name that follows no known rule. */
export function sizeOfMachineType(name: string): MachineSize | null {
  return awsSize(name) ?? gcpSize(name) ?? azureSize(name);
}
