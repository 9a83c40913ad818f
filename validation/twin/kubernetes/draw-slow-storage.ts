/**
 * Draws a steady load on slow disks or distant members, where the limits of `capacity` lie. The
 * number that ends the seed spreads a batch over the range, and two of three have a compaction.
 */
import { Dice, type Plain } from '../../../scripts/fuzz-draw.ts';

/** Bands of delays, in ms. */
const FSYNCS = [
  [10, 25],
  [25, 60],
  [60, 150],
  [200, 250],
];
const ROUND_TRIPS = [
  [20, 60],
  [60, 150],
  [200, 250],
];
/** The machine of the recorded batches. The speed is a result of `wavetank cpu-speed`. */
export const MACHINE = { cores: 2, cpuSpeed: 0.38 };

export function drawSlowStorage(seed: string): Plain {
  const dice = new Dice(seed);
  const index = Number(/\d+$/.exec(seed)?.[0] ?? 0);
  const band = index % (FSYNCS.length + ROUND_TRIPS.length);
  const within = ([low, high]: readonly number[]): string => `${dice.int(low, high)}ms`;
  const compacts = index % 3 < 2;
  const requests = (verb: string, perSecond: number): Plain => ({
    name: `${verb}s`,
    requests: { verb, resource: 'configmaps', rate: `${perSecond}/s`, size: '1KB' },
  });
  return {
    apiVersion: 'wavetank/v1alpha1',
    kind: 'Scenario',
    metadata: { name: seed },
    horizon: '40s',
    warmup: '0s',
    etcd: {
      version: '3.6',
      members: 3,
      disk: { fsync: within(FSYNCS[band] ?? [1, 10]) },
      // A compaction scans 1,000 revisions per batch, and commits after each.
      ...(compacts && { preload: { keys: 1000 * dice.int(15, 50), valueSize: 200 } }),
    },
    network: { peerRtt: within(ROUND_TRIPS[band - FSYNCS.length] ?? [1, 5]) },
    kubernetes: {
      version: '1.34',
      controlPlane: { topology: 'external', ...MACHINE },
      nodeGroups: [{ name: 'worker', count: 3 }],
      objects: [{ kind: 'ConfigMap', name: 'data', copies: 40, size: '1KB' }],
      load: [requests('create', dice.int(15, 40)), requests('patch', 4), requests('get', 10)],
    },
    faults: compacts ? [{ name: 'compaction', at: '5s', compact: 0 }] : [],
  };
}
