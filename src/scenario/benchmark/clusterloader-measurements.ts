/** Reads the calls of ClusterLoader2's measurements, with the defaults of pkg/measurement. */
import { NS_PER_S as S } from '../../../engine/core/index.ts';
import type {
  CallCheck,
  LoaderCall,
  LoaderCallOf,
  ObjectSelection,
} from '../../../spec/scenario/index.ts';
import { Settings } from './settings.ts';
import type { Survey } from './survey.ts';
import { documentsOf } from './template-files.ts';

/** One call as written. `start` has the parameters of the call that started the measurement. */
interface Call {
  readonly identifier: string;
  readonly isGather: boolean;
  readonly params: Settings;
  readonly start: Settings;
  readonly survey: Survey;
}

type Method = Exclude<LoaderCall['method'], 'skipped'>;
type Own<M extends Method> = Omit<LoaderCallOf<M>, 'method' | 'identifier' | 'action'>;

/** Methods without a model that fail a test only with `enableViolations`, or never. */
const REPORTS = /Prometheus|Profile$|^(Scheduling|Etcd)Metrics$|^MetricsForE2E$/;
/** The kinds that the tool's WaitForControlledPodsRunning knows. */
const CONTROLLERS = /^(Deployment|Replica(Set|tionController)|StatefulSet|DaemonSet|Job)$/;
const USUAL = ['start', 'gather'];
/** Null if the method takes no action. The tool fails on an unknown action. */
const ACTIONS: Readonly<Record<Method, readonly string[] | null>> = {
  Sleep: null,
  WaitForRunningPods: null,
  WaitForBoundPVCs: null,
  WaitForAvailablePVs: null,
  Timer: [...USUAL, 'stop'],
  WaitForControlledPodsRunning: [...USUAL, 'stop'],
  APIAvailability: [...USUAL, 'pause', 'unpause'],
  WaitForFinishedJobs: USUAL,
  JobLifecycleLatency: USUAL,
  PodStartupLatency: USUAL,
  SchedulingThroughput: USUAL,
  APIResponsivenessPrometheus: USUAL,
  NetworkProgrammingLatency: USUAL,
};

/** Parameters that change what the tool judges, and that the model lacks. */
const UNMODELLED: Readonly<Partial<Record<Method, readonly string[]>>> = {
  PodStartupLatency: ['mapEventsByOrder'],
  APIAvailability: ['useHostInternalIPs', 'useHostPublicIPs'],
};

function isModelled(method: string): method is Method {
  return Object.hasOwn(ACTIONS, method);
}

function selectionOf({ start, survey, identifier }: Call, kind: string): ObjectSelection {
  if (start.text('fieldSelector', '') !== '') {
    survey.skip('field', `fieldSelector of ${identifier}`, 'not modelled', true);
  }
  const [namespace, selector] = [start.text('namespace', ''), start.selector('labelSelector')];
  return { kind: survey.kind('v1', kind), namespace, selector };
}

function countWait(call: Call, kind: string, count: string): Own<'WaitForRunningPods'> {
  const { params } = call;
  return {
    selection: selectionOf(call, kind),
    count: params.count(count),
    intervalNs: params.durationNs('refreshInterval') || 5 * S,
    timeoutNs: params.durationNs('timeout', 60 * S),
    isFatal: params.boolean('isFatal'),
  };
}

function jobWait(call: Call): Own<'WaitForFinishedJobs'> {
  return {
    selection: selectionOf(call, 'Job'),
    timeoutNs: call.params.durationNs('timeout', 600 * S),
  };
}

function startupChecks({ start, survey, identifier }: Call): Own<'PodStartupLatency'>['checks'] {
  const limitOf = (percent: number): number =>
    start.durationNs(`perc${percent}Threshold`, start.durationNs('threshold', 5 * S));
  // A lower percentile cannot miss a limit that the p99 meets.
  return [50, 90, 99]
    .filter((percent) => percent === 99 || limitOf(percent) < limitOf(99))
    .map((percent) => ({
      ...survey.check('podLatency', `p${percent} of ${identifier}`, limitOf(percent)),
      quantile: percent / 100,
    }));
}

function callChecks({ params, survey }: Call): CallCheck[] {
  const scope = params.boolean('useSimpleLatencyQuery') ? 'p99' : '5-minute p99';
  const check = (name: string, limit: number, labels: CallCheck['labels']): CallCheck => ({
    ...survey.check('apiLatency', `${scope} of ${name}`, limit),
    labels,
  });
  const [customThresholds] = documentsOf(params.text('customThresholds', ''), params.file);
  const entries = new Settings({ customThresholds }, params.file, params.path).list(
    'customThresholds',
  );
  const custom = entries.map((entry) => {
    const keys = ['verb', 'resource', 'subresource', 'scope'];
    const labels = Object.fromEntries(keys.map((key) => [key, entry.text(key, '')]));
    const name = Object.values(labels).filter(Boolean).join(' ');
    return check(name, entry.durationNs('threshold'), labels);
  });
  for (const entry of entries) survey.skipUnread(entry);
  const singleNs = params.durationNs('singleResourceThreshold', S);
  return [
    ...custom,
    check('API calls on one object', singleNs, { scope: 'resource' }),
    check('API calls on many objects', 30 * S, {}),
  ];
}

const READERS: { readonly [M in Method]: (call: Call) => Own<M> } = {
  Sleep: ({ params }) => ({ durationNs: params.durationNs('duration') }),
  Timer: ({ params }) => ({ label: params.text('label', '') }),
  WaitForControlledPodsRunning: (call) => ({
    selection: selectionOf(call, call.start.text('kind')),
    timeoutNs: call.start.durationNs('operationTimeout', 600 * S) || Infinity,
    syncTimeoutNs: call.params.durationNs('syncTimeout', 60 * S),
    checksUpdates: call.start.boolean('checkIfPodsAreUpdated', true),
    margin: call.start.count('countErrorMargin', 0),
  }),
  WaitForRunningPods: (call) => countWait(call, 'Pod', 'desiredPodCount'),
  WaitForBoundPVCs: (call) => countWait(call, 'PersistentVolumeClaim', 'desiredPVCCount'),
  WaitForAvailablePVs: (call) => countWait(call, 'PersistentVolume', 'desiredPVCount'),
  WaitForFinishedJobs: jobWait,
  JobLifecycleLatency: jobWait,
  PodStartupLatency: (call) => ({
    selection: selectionOf(call, 'Pod'),
    checks: call.isGather ? startupChecks(call) : [],
  }),
  SchedulingThroughput: (call) => {
    const { params, start, survey, identifier, isGather } = call;
    const limit =
      isGather && params.boolean('enableViolations', true) ? params.number('threshold', 0) : 0;
    return {
      selection: selectionOf(call, 'Pod'),
      // The tool spells the parameter this way.
      intervalNs: start.durationNs('measurmentInterval') || 5 * S,
      check: limit > 0 ? survey.check('throughput', `peak of ${identifier}`, limit) : null,
    };
  },
  APIResponsivenessPrometheus: (call) => ({
    summaryName: call.params.text('summaryName', 'APIResponsivenessPrometheus'),
    isSimple: call.params.boolean('useSimpleLatencyQuery'),
    allowedSlowCalls: call.params.count('allowedSlowCalls', 0),
    checks: call.isGather && call.params.boolean('enableViolations') ? callChecks(call) : [],
  }),
  NetworkProgrammingLatency: ({ params, survey, identifier, isGather }) => {
    const limit =
      isGather && params.boolean('enableViolations') ? params.durationNs('threshold') : 0;
    return { check: limit > 0 ? survey.check('programming', `p99 of ${identifier}`, limit) : null };
  },
  APIAvailability: ({ start, survey, isGather }) => {
    const percent = isGather ? start.number('threshold', 0) : 0;
    const limit = Math.round((100 - percent) * 1e4);
    return {
      intervalNs: start.durationNs('pollFrequency') || 5 * S,
      check: percent > 0 ? survey.check('polls', 'failed /readyz polls per million', limit) : null,
    };
  },
};

export class MeasurementReader {
  readonly #survey: Survey;
  readonly #starts = new Map<string, Settings>();
  readonly #calls: { method: Method; identifier: string; params: Settings }[] = [];

  constructor(survey: Survey) {
    this.#survey = survey;
  }

  /** An entry with `Instances` is one call for each. */
  callsOf(entry: Settings): LoaderCall[] {
    const instances = entry.list('Instances');
    return (instances.length > 0 ? instances : [entry]).map((instance) => {
      const values = { ...entry.values('Params'), ...instance.values('Params') };
      const params = new Settings(values, entry.file, `${entry.path}.Params`);
      return this.#call(entry.text('Method'), instance.text('Identifier', ''), params);
    });
  }

  /** Call it after the last step. Tests often pass the same parameters to `start` and `gather`. */
  skipUnread(): void {
    const all = this.#calls.flatMap(({ method, identifier, params }) =>
      params.fields().map(({ name, value, isRead }) => {
        const key = JSON.stringify([method, identifier, name, value]);
        const isCheck = UNMODELLED[method]?.includes(name) === true && String(value) !== 'false';
        return { name: `${name} of ${identifier || method}`, key, isRead, isCheck };
      }),
    );
    const read = new Set(all.filter(({ isRead }) => isRead).map(({ key }) => key));
    for (const { name, isCheck } of all.filter(({ key }) => !read.has(key))) {
      const reason = 'not read: unknown, given to the wrong action, or never gathered';
      this.#survey.skip('field', name, isCheck ? 'not modelled' : reason, isCheck);
    }
  }

  #call(method: string, identifier: string, params: Settings): LoaderCall {
    const survey = this.#survey;
    const action = params.text('action', '');
    const key = `${method} ${identifier}`;
    const actions = isModelled(method) ? ACTIONS[method] : null;
    if (actions !== null) params.choice('action', actions);
    if (action === 'start' || actions === null || method === 'Timer') this.#starts.set(key, params);
    const start = this.#starts.get(key);
    const kind = method === 'WaitForControlledPodsRunning' ? start?.text('kind') : undefined;
    if (!isModelled(method) || (kind !== undefined && !CONTROLLERS.test(kind))) {
      const reason = `${kind ?? method} is not modelled`;
      const isCheck = params.boolean('enableViolations') || !REPORTS.test(method);
      survey.skip('measurement', identifier || method, reason, isCheck);
      return { method: 'skipped', identifier, action, reason };
    }
    if (start === undefined)
      return params.wrong('action', `needs an earlier start of ${identifier}`);
    this.#calls.push({ method, identifier, params });
    // The kind is enough to find objects, and the model takes scheduling times from the pods.
    params.ignore('apiVersion', 'schedulerName');
    if (params.text('enableViolations', '') === 'false')
      params.ignore('threshold', 'customThresholds', 'singleResourceThreshold');
    const own = READERS[method]({
      identifier,
      isGather: action === 'gather',
      params,
      start,
      survey,
    });
    // The cast is safe: the reader of a method returns that method's fields.
    return { method, identifier, action, ...own } as LoaderCall;
  }
}
