/**
 * IOPS and bandwidth limits of volume types, as their vendors document them. Sources and
 * assumptions: docs/models/disks.md.
 */

const KIB = 1024;
const MIB = 1024 * KIB;
const GIB = 1024 * MIB;
const MB = 1e6;

/** A sustained baseline rate, and a peak rate that applies while burst credits last. */
export interface RateLimit {
  readonly baseline: number;
  readonly peak: number;
  readonly credits: number;
}

export interface VolumeLimits {
  readonly iops: RateLimit;
  readonly bandwidth: RateLimit;
}

interface VolumeType {
  /** The size that applies when the scenario gives no `capacity`. */
  readonly defaultGiB?: number;
  limits(sizeGiB: number, iops?: number): VolumeLimits;
}

/** AWS instances and Azure disks and instances sustain their peak for 30 minutes. */
const BURST_SECONDS = 1800;
const GP2_CREDITS = 5_400_000;
const GP2_PEAK_IOPS = 3000;
const IO2_BYTES_PER_OPERATION = 0.256 * MIB;
const IO2_BANDWIDTH_MAX = 4000 * MIB;

export function steady(rate: number): RateLimit {
  return { baseline: rate, peak: rate, credits: 0 };
}

export function bursting(baseline: number, peak: number, credits?: number): RateLimit {
  if (peak <= baseline) return steady(baseline);
  return { baseline, peak, credits: credits ?? (peak - baseline) * BURST_SECONDS };
}

export function fixed(iops: number, bytesPerSecond: number): VolumeLimits {
  return { iops: steady(iops), bandwidth: steady(bytesPerSecond) };
}

/** Azure Premium SSD, P1 to P80: size in GiB, IOPS, MB/s. A disk gets the next tier up. */
const AZURE_TIERS = [
  [32, 120, 25],
  [64, 240, 50],
  [128, 500, 100],
  [256, 1100, 125],
  [512, 2300, 150],
  [1024, 5000, 200],
  [4096, 7500, 250],
  [8192, 16_000, 500],
  [16_384, 18_000, 750],
  [32_767, 20_000, 900],
] as const;

/** The size of each tier, by its name. P1 to P3 have the limits of P4, and P40 those of P50. */
export const AZURE_PREMIUM_GIB: ReadonlyMap<string, number> = new Map(
  [1, 2, 3, 4, 6, 10, 15, 20, 30, 40, 50, 60, 70, 80].map((tier, i) => [
    `P${tier}`,
    Math.min(4 << i, 32_767),
  ]),
);

function azurePremium(sizeGiB: number): VolumeLimits {
  const [, iops, megabytes] =
    AZURE_TIERS.find(([size]) => size >= sizeGiB) ?? AZURE_TIERS[AZURE_TIERS.length - 1];
  return { iops: bursting(iops, 3500), bandwidth: bursting(megabytes * MB, 170 * MB) };
}

/** Below 334 GiB the IOPS limit also limits the bandwidth once the credits are spent. */
function gp2(sizeGiB: number): VolumeLimits {
  const iops = Math.min(16_000, Math.max(100, 3 * sizeGiB));
  return {
    iops: bursting(iops, GP2_PEAK_IOPS, GP2_CREDITS),
    bandwidth: steady((sizeGiB <= 170 ? 128 : 250) * MIB),
  };
}

/** io2 IOPS are always provisioned. The default assumes 3,000, capped at AWS's 1,000 per GiB. */
function io2(sizeGiB: number, iops = Math.min(3000, 1000 * sizeGiB)): VolumeLimits {
  return fixed(iops, Math.min(IO2_BANDWIDTH_MAX, iops * IO2_BYTES_PER_OPERATION));
}

const volumeTypes = {
  gp2: { defaultGiB: 300, limits: gp2 },
  gp3: { limits: () => fixed(3000, 125 * MIB) },
  io2: { defaultGiB: 100, limits: io2 },
  'pd-balanced': {
    defaultGiB: 100,
    limits: (size) =>
      fixed(Math.min(80_000, 3000 + 6 * size), Math.min(1200, 140 + 0.28 * size) * MIB),
  },
  'pd-ssd': {
    defaultGiB: 100,
    limits: (size) =>
      fixed(Math.min(100_000, 6000 + 30 * size), Math.min(1200, 240 + 0.48 * size) * MIB),
  },
  'hyperdisk-balanced': { limits: () => fixed(3000, 140 * MIB) },
  'azure-premium': { defaultGiB: 1024, limits: azurePremium },
  'azure-premium-v2': { limits: () => fixed(3000, 125 * MB) },
  'local-nvme': { limits: () => fixed(70_000, 1500 * MB) },
  'local-ssd': { limits: () => fixed(90_000, 350 * MIB) },
  // Seeks are part of the fsync time.
  hdd: { limits: () => fixed(Infinity, 150 * MB) },
  'sd-card': { limits: () => fixed(500, 10 * MB) },
  none: { limits: () => fixed(Infinity, Infinity) },
} satisfies Record<string, VolumeType>;

export type VolumeName = keyof typeof volumeTypes;
export const volumeNames = Object.keys(volumeTypes) as VolumeName[];

/** `capacityBytes`: Infinity for the type's default size. `iops`: those that were ordered. */
export function volumeLimits(name: VolumeName, capacityBytes: number, iops?: number): VolumeLimits {
  const { defaultGiB = 0, limits }: VolumeType = volumeTypes[name];
  return limits(capacityBytes === Infinity ? defaultGiB : Math.ceil(capacityBytes / GIB), iops);
}

/** Two limits in series. Where both spend credits, the smaller balance counts. */
export function lowerLimit(a: RateLimit, b: RateLimit): RateLimit {
  const peak = Math.min(a.peak, b.peak);
  const credits = [a, b].filter((one) => one.baseline < peak).map((one) => one.credits);
  return bursting(Math.min(a.baseline, b.baseline), peak, Math.min(...credits));
}
