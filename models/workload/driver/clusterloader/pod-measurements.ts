/** PodStartupLatency and SchedulingThroughput. Both take their times from a watch of pods. */
import { NS_PER_S, type Process } from '../../../../engine/core/index.ts';
import type { Pod } from '../../../../spec/objects/index.ts';
import type { LoaderCallOf } from '../../../../spec/scenario/index.ts';
import type { Task } from '../driver.ts';
import type { Tool } from '../tool.ts';
import { quantileOfValues, type Started, transitionData } from './framework.ts';

/** When the watch first showed each phase; NaN before that. */
interface PodTimes {
  readonly isStateful: boolean;
  readonly createNs: number;
  scheduleNs: number;
  runNs: number;
  /** When it was deleted or ended; Infinity while it is pending. NaN if it cannot start here. */
  waitEndNs: number;
}

function startupData(pods: readonly PodTimes[]): object {
  const startup = pods.map((pod) => pod.runNs - pod.createNs);
  const onNode = pods.map((pod) => pod.runNs - pod.scheduleNs);
  return transitionData({
    pod_startup: startup,
    create_to_run: startup,
    create_to_schedule: pods.map((pod) => pod.scheduleNs - pod.createNs),
    schedule_to_run: onNode,
    schedule_to_watch: onNode,
    // The tool takes both times from one watch event.
    run_to_watch: [],
  });
}

export function* startPodStartup(
  tool: Tool,
  start: LoaderCallOf<'PodStartupLatency'>,
): Task<Started<'PodStartupLatency'>> {
  const watch = tool.watch('pods', start.selection);
  const times = new Map<string, PodTimes>();
  const sourcesBefore = tool.podSources;
  const endWait = (pod: PodTimes): void => {
    pod.waitEndNs = Math.min(pod.waitEndNs, tool.nowNs);
  };
  const seen = (latest: Pod): PodTimes => {
    const { meta, spec, status, nodeName } = latest;
    let pod = times.get(meta.path);
    if (pod === undefined) {
      const isStateful = spec.volumes.some(
        ({ kind }) => kind === 'persistentVolumeClaim' || kind === 'hostPath',
      );
      const waitEndNs = tool.driver.world.work.starts.missingFor(latest) ? Number.NaN : Infinity;
      pod = {
        isStateful,
        createNs: tool.nowNs,
        scheduleNs: Number.NaN,
        runNs: Number.NaN,
        waitEndNs,
      };
      times.set(meta.path, pod);
    }
    if (nodeName !== '') pod.scheduleNs ||= tool.nowNs;
    if (status.phase === 'Running') pod.runNs ||= tool.nowNs;
    if (status.phase !== 'Pending') endWait(pod);
    return pod;
  };
  watch.informer.addHandlers({
    onAdd: seen,
    onUpdate: seen,
    onDelete: (pod) => endWait(seen(pod)),
  });
  yield* watch.sync();
  return ({ identifier, checks }, report) => {
    const all = [...times.values()];
    if (all.length === 0)
      tool.log.skip('measurement', identifier || start.method, 'its selector matched no pod');
    const groups = {
      '': all,
      Stateless: all.filter((pod) => !pod.isStateful),
      Stateful: all.filter((pod) => pod.isStateful),
    };
    const samples = Object.entries(groups).map(([prefix, pods]) => {
      tool.log.summary(`${prefix}PodStartupLatency_${identifier}`, startupData(pods));
      return pods.map((pod) => pod.runNs - pod.createNs).filter((ns) => ns >= 0);
    });
    // The tool leaves out pods that have not started. Here they can show a miss, but not a pass.
    const [started] = samples;
    const waited = all
      .filter((pod) => Number.isNaN(pod.runNs) && !Number.isNaN(pod.waitEndNs))
      .map((pod) => Math.min(pod.waitEndNs, tool.nowNs) - pod.createNs);
    samples.push(started.concat(waited));
    watch.stop();
    for (const check of checks) {
      const value = Math.max(...samples.map((one) => quantileOfValues(one, check.quantile)));
      tool.log.check(report, check, {
        value,
        samples: started.length + (value > check.limit ? waited.length : 0),
        gap: tool.podGap(sourcesBefore),
      });
    }
    return null;
  };
}

export function* startThroughput(
  tool: Tool,
  start: LoaderCallOf<'SchedulingThroughput'>,
): Task<Started<'SchedulingThroughput'>> {
  const watch = tool.watch('pods', start.selection);
  const rates: number[] = [];
  const sourcesBefore = tool.podSources;
  let [added, isRunning] = [0, true];
  const count = (pod: Pod | null, old?: Pod): void => {
    added += Number(Boolean(pod?.nodeName)) - Number(Boolean(old?.nodeName));
  };
  function* sample(): Process {
    while (isRunning) {
      yield start.intervalNs;
      rates.push((added * NS_PER_S) / start.intervalNs);
      added = 0;
    }
  }
  watch.informer.addHandlers({
    onAdd: count,
    onUpdate: count,
    onDelete: (pod) => count(null, pod),
  });
  yield* watch.sync();
  tool.driver.spawn(sample());
  return ({ check, identifier }, report) => {
    isRunning = false;
    watch.stop();
    const [perc50, perc90, perc99, max] = [0.5, 0.9, 0.99, 1].map((one) =>
      quantileOfValues(rates, one),
    );
    tool.log.summary('SchedulingThroughput', { perc50, perc90, perc99, max });
    if (check === null) tool.log.figure('throughput', `peak of ${identifier}`, Math.max(0, max));
    else {
      // The tool fails a peak of 0, so that is a sample unless the model is the reason.
      const samples = max <= 0 && tool.whyUnsimulated(true) !== '' ? 0 : Math.max(1, rates.length);
      tool.log.check(report, check, {
        value: Math.max(0, max),
        samples,
        gap: tool.podGap(sourcesBefore),
      });
    }
    return null;
  };
}
