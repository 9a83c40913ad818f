/**
 * kube-burner's podLatency. The creation time and the conditions have whole seconds. The times of
 * scheduling and of the container's start come from Events, which are more precise.
 */
import type { Process } from '../../../../engine/core/index.ts';
import { creationTimestampNs, type Pod, type PodStage } from '../../../../spec/objects/index.ts';
import type {
  BurnerStatistic,
  PodCondition,
  PodLatencyCheck,
} from '../../../../spec/scenario/index.ts';
import { NO_SINK, type Reflector } from '../../../client-go/index.ts';
import type { PodLatencyRow, StepReport } from '../report.ts';
import { builtIn, type Tool, type Watch } from '../tool.ts';
import { type Executor, LABEL, select } from './executor.ts';

const NS_PER_MS = 1e6;

/** The percentile of montanaflynn/stats: between two ranks it is the mean of both. */
function percentile(sorted: readonly number[], percent: number): number {
  const rank = (percent * sorted.length) / 100;
  const below = Math.floor(rank);
  return rank === below || below === 0
    ? sorted[Math.max(0, below - 1)]
    : (sorted[below - 1] + sorted[below]) / 2;
}

function statisticsOf(
  rows: readonly PodLatencyRow[],
  condition: PodCondition,
): Record<BurnerStatistic, number> {
  const sorted =
    rows.length === 0 ? [0] : rows.map(({ ms }) => ms[condition]).sort((a, b) => a - b);
  const [P99, P95, P50, Max] = [99, 95, 50, 100].map((one) => Math.floor(percentile(sorted, one)));
  const Avg = Math.floor(sorted.reduce((sum, one) => sum + one, 0) / sorted.length);
  return { P99, P95, P50, Min: sorted[0], Max, Avg };
}

export class PodLatency {
  readonly #tool: Tool;
  readonly #job: string;
  readonly #checks: readonly PodLatencyCheck[];
  readonly #pods: Watch<'pods'>;
  /** It only adds load: the times come from the timeline. */
  readonly #events: Reflector;
  readonly #rows = new Map<number, PodLatencyRow>();
  /** Pods that were created and deleted during the measurement, and never became ready. */
  readonly #abandoned: PodLatencyRow[] = [];
  readonly #sourcesBefore: number;

  constructor({ tool, job, plan }: Executor, checks: readonly PodLatencyCheck[]) {
    this.#tool = tool;
    this.#job = job.name;
    this.#checks = checks;
    this.#sourcesBefore = tool.podSources;
    const startNs = tool.nowNs;
    this.#events = tool.driver.world.library.reflector(tool.client, 'events', {}, NO_SINK);
    this.#pods = tool.watch('pods', select(builtIn('pods'), { [LABEL.run]: plan.uuid }), 'json');
    this.#pods.informer.addHandlers({
      onUpdate: (pod) => {
        const { uid } = pod.meta;
        if (pod.status.ready && !this.#rows.has(uid)) this.#rows.set(uid, this.#rowOf(pod));
      },
      onDelete: (pod) => {
        if (pod.meta.createdNs >= startNs && this.#isWaiting(pod))
          this.#abandoned.push(this.#rowOf(pod));
      },
    });
  }

  #isWaiting(pod: Pod): boolean {
    const { readySinceNs, phase } = pod.status;
    if (this.#rows.has(pod.meta.uid) || !Number.isNaN(readySinceNs) || phase === 'Succeeded')
      return false;
    return this.#tool.driver.world.work.starts.missingFor(pod) === '';
  }

  start(): Process {
    this.#events.start(false);
    return this.#pods.sync();
  }

  /** A stage that the pod has not reached counts until now. */
  #rowOf({ meta, spec, status, nodeName }: Pod): PodLatencyRow {
    const { timeline } = this.#tool.driver.world;
    const readyNs = status.ready ? status.readySinceNs : this.#tool.nowNs;
    const at = (stage: PodStage): number => timeline.stageNs(meta.uid, stage) || readyNs;
    const createdNs = creationTimestampNs(timeline.stageNs(meta.uid, 'created') || meta.createdNs);
    const exact = (ns: number): number => Math.max(0, Math.floor((ns - createdNs) / NS_PER_MS));
    const whole = (ns: number): number =>
      exact(creationTimestampNs(ns + (status.clockErrorNs ?? 0)));
    return {
      namespace: meta.namespace,
      name: meta.name,
      nodeName,
      iteration: Number(meta.labels[LABEL.iteration]),
      replica: Number(meta.labels[LABEL.replica]),
      createdNs,
      ms: {
        PodScheduled: exact(at('bound')),
        Initialized: whole(at(spec.initContainers.length > 0 ? 'containersStarted' : 'started')),
        PodReadyToStartContainers: whole(at('sandboxReady')),
        ContainersStarted: exact(at('containersStarted')),
        ContainersReady: whole(readyNs),
        Ready: whole(readyNs),
      },
    };
  }

  /** The tool leaves out pods that never became ready. Here they count against a threshold. */
  stop(report: StepReport): void {
    const { log, nowNs } = this.#tool;
    const pods = [...this.#rows.values()];
    const waiting = [...this.#pods.informer.values()].filter((pod) => this.#isWaiting(pod));
    const all = pods.concat(
      this.#abandoned,
      waiting.map((pod) => this.#rowOf(pod)),
    );
    this.#pods.stop();
    this.#events.end();
    if (all.length === 0 && this.#checks.length > 0)
      log.skip('measurement', `podLatency of ${this.#job}`, 'it saw no pod start');
    for (const check of this.#checks) {
      const values = [pods, all].map(
        (rows) => statisticsOf(rows, check.condition)[check.statistic],
      );
      const value = Math.max(...values) * NS_PER_MS;
      // A pod that has not started can show a miss, but not a pass.
      const samples = value > check.limit ? all.length : pods.length;
      log.check(report, check, { value, samples, gap: this.#tool.podGap(this.#sourcesBefore) });
    }
    if (pods.length === 0) return;
    const conditions = Object.keys(pods[0].ms) as PodCondition[];
    const quantiles = conditions.map((condition) => ({
      condition,
      ms: statisticsOf(pods, condition),
    }));
    log.podLatencies.push({ job: this.#job, atNs: nowNs, pods, quantiles });
    const name = `Ready P99 of ${this.#job}`;
    if (this.#checks.some((check) => check.name === name)) return;
    log.figure('podLatency', name, statisticsOf(pods, 'Ready').P99 * NS_PER_MS);
  }
}
