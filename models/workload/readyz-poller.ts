/**
 * Measures cluster-wide API availability as clusterloader2 does (perf-tests
 * clusterloader2/pkg/measurement/common/api_availability_measurement.go
 * `updateClusterAvailabilityMetrics`). It polls GET /readyz at the cluster's endpoint; only 200 is
 * a success. A poll has no timeout, and the interval starts when it ends.
 *
 * It adds load, so it runs only if a threshold names its metric.
 *
 * Not modelled: the per-host polls, which clusterloader2 reports but does not evaluate.
 */

import { NS_PER_S } from '../../engine/core/index.ts';
import { parseSelector } from '../../engine/metrics/index.ts';
import { clusterAdmin, READYZ } from '../../spec/objects/index.ts';
import type { ThresholdScenario } from '../../spec/scenario/index.ts';
import type { ClientLibrary } from '../client-go/index.ts';
import { OpenCalls } from './accounts/open-calls.ts';
import { loadHost } from './pod-watcher.ts';

const POLLS = 'wavetank_readyz_polls_total';
/** clusterloader2/testing/load/modules/measurements.yaml `pollFrequency`. */
const PAUSE_NS = 5 * NS_PER_S;

export function startReadyzPoller(
  library: ClientLibrary,
  servers: readonly string[],
  thresholds: readonly ThresholdScenario[],
): void {
  if (!thresholds.some(({ metric }) => parseSelector(metric).name === POLLS)) return;
  const { sim, metrics } = library.ctx;
  const client = library.client({
    name: 'readyz-poller',
    user: clusterAdmin('clusterloader'),
    networkHost: loadHost,
    qps: Infinity,
    burst: 1,
    timeoutNs: Infinity,
    servers,
  });
  const help = 'External polls of /readyz; ok means status 200.';
  const ok = metrics.counter(POLLS, { outcome: 'ok' }, { help });
  const failed = metrics.counter(POLLS, { outcome: 'failed' }, { help });
  const identity = {
    labels: { kind: 'polls', load: '/readyz' },
    series: [{ name: POLLS, labels: {} }],
  };
  const polls = new OpenCalls(metrics, identity, { pauseNs: PAUSE_NS });
  const pollType = sim.eventType('readyz-poller/poll', () => {
    const open = polls.begin(sim.nowNs);
    client.call(READYZ, ({ code, reason }) => {
      const error = code === 0 ? reason : `HTTP ${code}`;
      polls.end(open, sim.nowNs, code === 200 ? '' : error);
      (code === 200 ? ok : failed).add();
      sim.schedule(PAUSE_NS, pollType);
    });
  });
  sim.schedule(PAUSE_NS, pollType);
}
