/** ClusterLoader2's measurements of API latency, API availability and network programming. */
import type { Process } from '../../../../engine/core/index.ts';
import { READYZ } from '../../../../spec/objects/index.ts';
import type { CallCheck, LoaderCallOf } from '../../../../spec/scenario/index.ts';
import type { Tool } from '../tool.ts';
import { latencyItem, type Started } from './framework.ts';
import { HistogramReader, type HistogramSeries } from './histograms.ts';

function slowCount({ labels, countAbove }: HistogramSeries): number {
  if (labels.verb !== 'LIST') return countAbove(1);
  return countAbove(labels.scope === 'cluster' ? 30 : 5);
}

function callItem(series: HistogramSeries): object {
  const { verb, resource, subresource = '', scope } = series.labels;
  const counts = { Count: `${series.count}`, SlowCount: `${slowCount(series)}` };
  return latencyItem(series.quantileNs, {
    ...counts,
    Resource: resource,
    Scope: scope,
    Subresource: subresource,
    Verb: verb,
  });
}

const worstP99Ns = (all: readonly HistogramSeries[]): number =>
  Math.max(0, ...all.map((series) => series.quantileNs(0.99)));

const countOf = (all: readonly HistogramSeries[]): number =>
  all.reduce((sum, { count }) => sum + count, 0);

export function startApiLatency(tool: Tool): Started<'APIResponsivenessPrometheus'> {
  const reader = new HistogramReader(tool, 'apiserver_request_sli_duration_seconds');
  return ({ isSimple, summaryName, allowedSlowCalls, checks }, report) => {
    const calls = reader.finish(!isSimple).sort((a, b) => b.quantileNs(0.99) - a.quantileNs(0.99));
    tool.log.summary(summaryName, { version: 'v1', dataItems: calls.map(callItem) });
    const judgeOf = ({ labels }: HistogramSeries): CallCheck | undefined =>
      checks.find((one) =>
        Object.entries(one.labels).every(([key, value]) => (labels[key] ?? '') === value),
      );
    for (const check of checks) {
      const isExcused = (call: HistogramSeries): boolean =>
        allowedSlowCalls > 0 &&
        slowCount(call) <= allowedSlowCalls &&
        call.quantileNs(0.99) > check.limit;
      const judged = calls.filter((one) => judgeOf(one) === check);
      tool.log.check(report, check, {
        value: worstP99Ns(judged.filter((one) => !isExcused(one))),
        samples: countOf(judged),
        gap: { reason: 'no such call was made', isOwed: false },
      });
    }
    return null;
  };
}

export function startProgramming(tool: Tool): Started<'NetworkProgrammingLatency'> {
  const reader = new HistogramReader(tool, 'kubeproxy_network_programming_duration_seconds');
  return ({ method, check }, report) => {
    const all = reader.finish(true);
    const gap = {
      reason: 'no kube-proxy has programmed an endpoint',
      isOwed: tool.benchmark.resources.includes('services'),
    };
    if (check !== null)
      tool.log.check(report, check, { value: worstP99Ns(all), samples: countOf(all), gap });
    if (all.length === 0) {
      report.skipped = gap.reason;
      return null;
    }
    const worstNs = (quantile: number): number =>
      Math.max(...all.map((one) => one.quantileNs(quantile)));
    tool.log.summary(method, {
      version: 'v1',
      dataItems: [latencyItem(worstNs, { Metric: method })],
    });
    return null;
  };
}

export function startAvailability(
  tool: Tool,
  { intervalNs }: LoaderCallOf<'APIAvailability'>,
): Started<'APIAvailability'> {
  let [succeeded, failed, failedInARow, longest] = [0, 0, 0, 0];
  let action = 'start';
  let sentNs = Infinity;
  function* poll(): Process {
    for (yield intervalNs; action !== 'gather'; yield intervalNs) {
      if (action === 'pause') continue;
      sentNs = tool.nowNs;
      const pending = tool.client.start(READYZ);
      yield pending;
      sentNs = Infinity;
      failedInARow = pending.result?.code === 200 ? 0 : failedInARow + 1;
      if (failedInARow === 0) succeeded++;
      else failed++;
      longest = Math.max(longest, failedInARow);
    }
  }
  tool.driver.spawn(poll());
  return (call, report) => {
    action = call.action;
    if (action !== 'gather') return null;
    // A poll that still hangs stands for those that it has kept from being sent.
    const lost = failed + Math.max(0, Math.floor((tool.nowNs - sentNs) / intervalNs));
    const share = lost / Math.max(1, lost + succeeded);
    const clusterMetrics = {
      availabilityPercentage: 100 * (1 - share),
      longestUnavailablePeriod: `${(longest * intervalNs) / 1e9}s`,
    };
    tool.log.summary(call.method, { clusterMetrics, hostMetrics: null });
    const gap = { reason: 'it was gathered before its first poll', isOwed: true };
    if (call.check !== null)
      tool.log.check(report, call.check, { value: share * 1e6, samples: lost + succeeded, gap });
    return null;
  };
}
