/** The overload cases, for both the measurement and the simulation. All times are in seconds. */

export interface Informers {
  readonly count: number;
  readonly start: number;
  /** They are in system:masters, which flow control does not limit. */
  readonly isExempt?: boolean;
  readonly timeout?: number;
}

export interface Writers {
  readonly rate: number;
  readonly count: number;
  readonly timeout?: number;
  readonly retries?: number;
  readonly backsOff?: boolean;
  /** Further updates per second during the trigger. */
  readonly burst?: number;
}

export interface OverloadCase {
  readonly end: number;
  /** When the trouble begins and ends. */
  readonly trigger: readonly [from: number, to: number];
  readonly fault?: 'pause etcd' | 'kill the API server';
  readonly informers?: Informers;
  readonly writers?: Writers;
  readonly cores?: number;
  readonly memoryLimitMiB?: number;
}

/** What the cases of one series have in common. */
export interface Series {
  readonly etcd: string;
  readonly featureGates: string;
  readonly pods: number;
  readonly podBytes: number;
  /** Whether the real pods have the status of running ones. */
  readonly hasStatus?: boolean;
  readonly configMaps: number;
  readonly cpuSpeed: number;
  readonly cases: Readonly<Record<string, OverloadCase>>;
}

const herd = (isExempt: boolean): OverloadCase => ({
  end: 90,
  trigger: [15, 15],
  informers: { count: 250, start: 15, isExempt },
});
const burst = (count: number): OverloadCase => ({
  end: 80,
  trigger: [20, 40],
  writers: { rate: 350, count, burst: 700 },
});
const pause = (writers: Partial<Writers>): OverloadCase => ({
  end: 90,
  trigger: [20, 30],
  fault: 'pause etcd',
  writers: { rate: 175, count: 300, ...writers },
});

/** Measured before the model was built, with a Go program that imitates client-go. */
export const KNOWN: Series = {
  etcd: '3.4.16',
  featureGates: 'SizeBasedListCostEstimate=false',
  pods: 3000,
  podBytes: 4290,
  configMaps: 5000,
  cpuSpeed: 0.75,
  cases: {
    'herd-fair': herd(false),
    'herd-exempt': herd(true),
    'burst-1.5x': burst(1),
    'burst-1.5x-pool': burst(300),
    'pause-patient-low': pause({}),
    'pause-retry-now-low': pause({ timeout: 1, retries: 29 }),
    'pause-retry-backoff-low': pause({ timeout: 1, retries: 29, backsOff: true }),
  },
};

/** Predicted, and then measured with client-go itself. */
const FIRST: Series = {
  etcd: '3.5.30',
  featureGates: 'SizeBasedListCostEstimate=true',
  pods: 2000,
  podBytes: 4190,
  configMaps: 2000,
  cpuSpeed: 0.73,
  cases: {
    'default-levels': { end: 85, trigger: [5, 5], informers: { count: 400, start: 5 } },
    'memory-limit': {
      end: 70,
      trigger: [5, 5],
      informers: { count: 300, start: 5, isExempt: true },
      memoryLimitMiB: 1200,
    },
    'two-cores': {
      end: 55,
      trigger: [5, 5],
      informers: { count: 200, start: 5, isExempt: true },
      cores: 2,
    },
    restart: {
      end: 75,
      trigger: [22, 23],
      fault: 'kill the API server',
      informers: { count: 100, start: 1 },
    },
    'list-timeout': {
      end: 80,
      trigger: [5, 5],
      informers: { count: 300, start: 5, isExempt: true, timeout: 8 },
    },
    'stall-one-client': {
      end: 70,
      trigger: [12, 18],
      fault: 'pause etcd',
      informers: { count: 30, start: 1 },
      writers: { rate: 250, count: 1, timeout: 2, retries: 20 },
    },
  },
};

/** The same, after the model was corrected with the first series. */
const SECOND: Series = {
  ...FIRST,
  pods: 1500,
  podBytes: 5280,
  hasStatus: true,
  cpuSpeed: 0.7,
  cases: {
    'default-levels': { end: 50, trigger: [6, 6], informers: { count: 180, start: 6 } },
    'memory-limit': {
      end: 60,
      trigger: [4, 4],
      informers: { count: 450, start: 4, isExempt: true },
      memoryLimitMiB: 900,
    },
    'two-cores': {
      end: 60,
      trigger: [4, 4],
      informers: { count: 350, start: 4 },
      cores: 2,
      memoryLimitMiB: 2500,
    },
    restart: {
      end: 80,
      trigger: [25, 37],
      fault: 'kill the API server',
      informers: { count: 150, start: 1 },
    },
    exempt: { end: 60, trigger: [4, 4], informers: { count: 350, start: 4, isExempt: true } },
    'retry-storm': {
      end: 65,
      trigger: [10, 23],
      fault: 'pause etcd',
      informers: { count: 20, start: 1 },
      writers: { rate: 300, count: 100, timeout: 1, retries: 20 },
    },
  },
};

export const BLIND: Readonly<Record<string, Series>> = { first: FIRST, second: SECOND };
