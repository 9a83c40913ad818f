/**
 * Measures cluster-wide API availability as clusterloader2 does (perf-tests
 * clusterloader2/pkg/measurement/common/api_availability_measurement.go
 * `updateClusterAvailabilityMetrics`). It polls GET /readyz at the cluster's endpoint; only 200 is
 * a success. By default a poll has no timeout, and the interval starts when it ends. A poll that
 * hangs and then gets 200 is therefore a success, so long waits are recorded separately.
 *
 * It adds load, so it runs only if a threshold names its metric.
 *
 * Not modelled: the per-host polls, which clusterloader2 reports but does not evaluate.
 */

import { NS_PER_S } from '../../engine/core/index.ts';
import {
  parseSelector,
  READYZ_HANG_METRIC,
  READYZ_METRIC,
  WORK_DEADLINE_NS,
} from '../../engine/metrics/index.ts';
import { clusterAdmin, READYZ } from '../../spec/objects/index.ts';
import type { KubernetesScenario, ThresholdScenario } from '../../spec/scenario/index.ts';
import type { ClientLibrary } from '../client-go/index.ts';
import { OpenCalls } from './accounts/open-calls.ts';
import { loadHost } from './pod-watcher.ts';

/** clusterloader2/testing/load/modules/measurements.yaml `pollFrequency`. */
const CLUSTERLOADER = { periodNs: 5 * NS_PER_S, timeoutNs: Infinity };

export function startReadyzPoller(
  library: ClientLibrary,
  servers: readonly string[],
  thresholds: readonly ThresholdScenario[],
  { periodNs, timeoutNs, reconnects }: KubernetesScenario['readyzPoller'] = CLUSTERLOADER,
): void {
  if (!thresholds.some(({ metric }) => parseSelector(metric).name === READYZ_METRIC)) return;
  const { sim, metrics } = library.ctx;
  const client = library.client({
    name: 'readyz-poller',
    user: clusterAdmin('clusterloader'),
    networkHost: loadHost,
    qps: Infinity,
    burst: 1,
    timeoutNs,
    servers,
  });
  const help = 'External polls of /readyz; ok means status 200.';
  const ok = metrics.counter(READYZ_METRIC, { outcome: 'ok' }, { help });
  const failed = metrics.counter(READYZ_METRIC, { outcome: 'failed' }, { help });
  const identity = {
    labels: { kind: 'polls', load: '/readyz' },
    series: [{ name: READYZ_METRIC, labels: {} }],
  };
  const polls = new OpenCalls(metrics, identity, { pauseNs: periodNs });
  const hangs = metrics.tally(
    READYZ_HANG_METRIC,
    {},
    {
      help: 'Waits of /readyz polls above 5 s. An open poll is also recorded when a window ends.',
      series: false,
    },
  );
  let sentNs = Number.NaN;
  const recordHang = (nowNs: number): void => {
    if (nowNs - sentNs > WORK_DEADLINE_NS) hangs.record(nowNs - sentNs);
  };
  metrics.onOpenWork(recordHang);
  const pollType = sim.eventType('readyz-poller/poll', () => {
    if (reconnects) client.closeConnections();
    const open = polls.begin(sim.nowNs);
    sentNs = sim.nowNs;
    client.call(READYZ, ({ code, reason }) => {
      recordHang(sim.nowNs);
      sentNs = Number.NaN;
      const error = code === 0 ? reason : `HTTP ${code}`;
      polls.end(open, sim.nowNs, code === 200 ? '' : error);
      (code === 200 ? ok : failed).add();
      sim.schedule(periodNs, pollType);
    });
  });
  sim.schedule(periodNs, pollType);
}
