/** Reads the settings of one kube-burner job, with the defaults of the tool's pkg/config. */
import { NS_PER_S, pow } from '../../../engine/core/index.ts';
import type {
  BurnerChurn,
  BurnerJob,
  BurnerPlan,
  TemplateValues,
} from '../../../spec/scenario/index.ts';
import type { Settings } from './settings.ts';

export type JobSettings = Omit<BurnerJob, 'objects' | 'watchers' | 'podLatency' | 'summary'>;
export type GlobalSettings = Omit<BurnerPlan, 'jobs'>;

const MINUTE_NS = 60 * NS_PER_S;
const CLOSINGS = ['afterJob', 'afterJobPause', 'afterMeasurements'] as const;

/** The tool leaves room for the number that it appends. */
const shortened = (namespace: string): string =>
  namespace.length > 62 ? namespace.slice(0, 57) : namespace;

/** Version 1 had these as fields of the job. */
function earlierChurnOf(job: Settings): BurnerChurn | null {
  job.ignore('churnDeletionStrategy');
  const churn = {
    mode: 'namespaces',
    cycles: job.count('churnCycles', 100) || Infinity,
    durationNs: job.durationNs('churnDuration', 60 * MINUTE_NS),
    percent: job.count('churnPercent', 10),
    delayNs: job.durationNs('churnDelay', 5 * MINUTE_NS),
    deleteDelayNs: 0,
  } as const;
  return job.boolean('churn') ? churn : null;
}

function churnOf(job: Settings): BurnerChurn | null {
  const earlier = earlierChurnOf(job);
  const config = job.group('churnConfig');
  const churn = {
    mode: config.choice('mode', ['namespaces', 'objects'], 'namespaces'),
    cycles: config.count('cycles', 0) || Infinity,
    durationNs: config.durationNs('duration') || Infinity,
    percent: config.count('percent', 0),
    delayNs: config.durationNs('delay'),
    deleteDelayNs: config.durationNs('deleteDelay'),
  };
  return Math.min(churn.cycles, churn.durationNs) < Infinity ? churn : earlier;
}

function roundsOf(job: Settings, iterations: number): Pick<BurnerJob, 'rounds' | 'roundDelayNs'> {
  if (!job.has('incrementalLoad')) return { rounds: [], roundDelayNs: 0 };
  const load = job.group('incrementalLoad');
  const first = load.count('startIterations', 0) || iterations;
  const total = Math.max(first, load.count('totalIterations', 0));
  const pattern = load.group('pattern');
  const [linear, growth] = [pattern.group('linear'), pattern.group('exponential')];
  const [size, stepsMin] = [linear.count('stepSize', 1) || 1, linear.count('minSteps', 0)];
  const isTooFew = Math.ceil((total - first) / size) < stepsMin;
  const step = isTooFew ? Math.ceil((total - first) / stepsMin) : size;
  const base = growth.number('base', 0) || 2;
  const [warmUp, most] = [growth.count('warmupSteps', 0), growth.count('maxIncrease', 0)];
  const isLinear = pattern.choice('type', ['linear', 'exponential'], 'linear') === 'linear';
  const increase = (round: number): number => {
    if (isLinear) return step;
    if (round <= warmUp) return first;
    return Math.min(most || Infinity, Math.floor(pow(base, round - warmUp)) * first);
  };
  const rounds = [first];
  for (let at = first; at < total; rounds.push(at)) {
    at = Math.min(total, at + Math.max(1, increase(rounds.length + 1)));
  }
  load.ignore('healthCheckScript');
  return { rounds, roundDelayNs: load.durationNs('stepDelay') };
}

export function jobSettingsOf(job: Settings, global: GlobalSettings): JobSettings {
  const type = job.choice('jobType', ['create', 'delete', 'patch', 'read'], 'create');
  const iterations = job.count('jobIterations', 1, type === 'create' || type === 'read' ? 1 : 0);
  const preLoad = {
    periodNs: job.durationNs('preLoadPeriod', 10 * MINUTE_NS),
    nodeLabels: job.labels('preLoadNodeLabels'),
  };
  const mode = job.choice('executionMode', ['parallel', 'sequential'], 'parallel');
  job.ignore('namespaceAnnotations');
  return {
    name: job.text('name'),
    type,
    iterations: type === 'delete' ? 1 : iterations,
    ...roundsOf(job, iterations),
    iterationDelayNs: job.durationNs('jobIterationDelay'),
    pauseNs: job.durationNs('jobPause'),
    qps: Math.max(0, job.number('qps', 0)) || 5,
    burst: Math.max(0, job.number('burst', 0)) || 10,
    namespace: shortened(job.text('namespace', '')),
    namespaceLabels: job.labels('namespaceLabels'),
    namespacedIterations: job.boolean('namespacedIterations', true),
    iterationsPerNamespace: job.count('iterationsPerNamespace', 1, 1),
    preCreateNamespaces: job.boolean('preCreateNamespaces'),
    maxWaitNs: job.durationNs('maxWaitTimeout') || global.timeoutNs,
    podWait: job.boolean('podWait') && !global.waitWhenFinished,
    waitWhenFinished:
      job.boolean('waitWhenFinished', true) && !global.waitWhenFinished && type !== 'delete',
    waitForDeletion: job.boolean('waitForDeletion', true),
    objectWait: job.boolean('objectWait'),
    objectDelayNs: job.durationNs('objectDelay'),
    isSequential: type !== 'patch' || mode === 'sequential',
    cleanup: job.boolean('cleanup', true),
    gc: job.boolean('gc'),
    verifyObjects: job.boolean('verifyObjects', true),
    errorOnVerify: job.boolean('errorOnVerify', true),
    preLoad: job.boolean('preLoadImages', true) && type === 'create' ? preLoad : null,
    churn: churnOf(job),
    metricsAggregate: job.boolean('metricsAggregate'),
    countsPause: job.choice('metricsClosing', CLOSINGS, 'afterJobPause') !== 'afterJob',
  };
}

/** Go omits zero values. */
function withoutZeros(values: TemplateValues): TemplateValues {
  return Object.fromEntries(Object.entries(values).filter(([, one]) => one && one !== Infinity));
}

/** `jobConfig` of jobSummary.json. */
export function jobSummaryOf(job: JobSettings, written: Settings): TemplateValues {
  const { churn } = job;
  const config = withoutZeros({
    name: job.name,
    jobType: job.type,
    jobIterations: job.iterations,
    jobIterationDelay: job.iterationDelayNs,
    jobPause: job.pauseNs,
    qps: job.qps,
    burst: job.burst,
    namespace: job.namespace,
    namespacedIterations: job.namespacedIterations,
    iterationsPerNamespace: job.iterationsPerNamespace,
    maxWaitTimeout: job.maxWaitNs,
    podWait: job.podWait,
    waitWhenFinished: job.waitWhenFinished,
    waitForDeletion: job.waitForDeletion,
    cleanup: job.cleanup,
    verifyObjects: job.verifyObjects,
    errorOnVerify: job.errorOnVerify,
    preLoadImages: job.preLoad !== null,
    preLoadPeriod: written.durationNs('preLoadPeriod', 10 * MINUTE_NS),
    executionMode: job.type !== 'create' && (job.isSequential ? 'sequential' : 'parallel'),
    metricsClosing: written.text('metricsClosing', 'afterJobPause'),
  });
  const churnConfig = withoutZeros({
    mode: churn?.mode,
    cycles: churn?.cycles,
    percent: churn?.percent,
    duration: churn?.durationNs,
    delay: churn?.delayNs,
  });
  return { ...config, gc: job.gc, churnConfig };
}
