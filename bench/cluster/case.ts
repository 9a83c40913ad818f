/** Measures one cluster in its own process. It reads the case from stdin and prints a sample. */
import { readFileSync, writeFileSync } from 'node:fs';
import { Session } from 'node:inspector';
import { countOf } from '../../engine/metrics/index.ts';
import type { Scenario } from '../../spec/scenario/index.ts';
import { TRACE_IMAGE } from '../../src/import/replay/arrivals.ts';
import { nodeGroupsOf } from '../../src/import/replay/node-list.ts';
import { readTrace } from '../../src/import/replay/read-trace.ts';
import { knownConstants } from '../../src/run/constants.ts';
import { createRun } from '../../src/run/create-run.ts';
import type { RunResult } from '../../src/run/result.ts';
import { parseScenario } from '../../src/scenario/parse-scenario.ts';

export interface ClusterCase {
  /** A scenario as YAML. */
  readonly scenario: string;
  /** Also run this trace of pods on these nodes (openb), from the end of the warm-up. */
  readonly trace: {
    readonly pods: string;
    readonly nodes: string;
    readonly seconds: number;
  } | null;
  /** Where to write a CPU profile of the time after the warm-up. */
  readonly profileFile?: string;
}

export interface ClusterSample {
  /** CPU time to build the cluster and run the warm-up. */
  readonly startCpuNs: number;
  /** Simulated, CPU and wall time from the end of the warm-up to the end of the run. */
  readonly simulatedNs: number;
  readonly cpuNs: number;
  readonly wallNs: number;
  readonly requests: number;
  readonly events: number;
  readonly podsBound: number;
  /** Time from the first pod creation to the last binding; 0 if no pod was bound. */
  readonly bindSimulatedNs: number;
  readonly bindCpuNs: number;
  readonly bindWallNs: number;
  /** Largest resident set of the process. */
  readonly rssBytes: number;
}

/** A progress sample: simulated time, CPU time, wall time and event count. */
interface Mark {
  readonly nowNs: number;
  readonly cpuNs: number;
  readonly wallNs: number;
  readonly events: number;
}

/** Events between samples. Reading the CPU time every 2,000 events cost 3 % of a run. */
const SLICE_EVENTS = 20_000;
/** Small, because the last warm-up slice overshoots into the measured time. */
const WARMUP_SLICE_EVENTS = 1000;
/** Stages of a pod (spec/objects, podStages). */
const CREATED = 1;
const BOUND = 5;

const asked = JSON.parse(readFileSync(0, 'utf8')) as ClusterCase;
console.log(JSON.stringify(sample()));

function sample(): ClusterSample {
  const scenario = scenarioOf(asked);
  const origin = process.hrtime.bigint();
  const marks: Mark[] = [];
  const run = createRun(scenario, { seed: '1' });
  const mark = () => {
    const { user, system } = process.cpuUsage();
    const { nowNs, eventCount } = run.progress();
    const wallNs = Number(process.hrtime.bigint() - origin);
    marks.push({ nowNs, cpuNs: (user + system) * 1000, wallNs, events: eventCount });
  };
  let finished = false;
  const advanceTo = (atNs: number, events: number) => {
    while (!finished && run.progress().nowNs < atNs) {
      finished = run.advance(events);
      mark();
    }
  };
  advanceTo(scenario.warmupNs, WARMUP_SLICE_EVENTS);
  profiled(asked.profileFile, () => advanceTo(Number.POSITIVE_INFINITY, SLICE_EVENTS));
  const result = run.finish();
  const start = markAt(marks, scenario.warmupNs);
  const end = marks[marks.length - 1];
  const binds = bindsOf(result);
  const last = markAt(marks, binds.lastNs);
  const first = binds.count === 0 ? last : markBefore(marks, binds.firstNs);
  return {
    startCpuNs: start.cpuNs,
    simulatedNs: end.nowNs - start.nowNs,
    cpuNs: end.cpuNs - start.cpuNs,
    wallNs: end.wallNs - start.wallNs,
    requests: requestsOf(result),
    events: end.events - start.events,
    podsBound: binds.count,
    bindSimulatedNs: binds.count === 0 ? 0 : binds.lastNs - binds.firstNs,
    bindCpuNs: last.cpuNs - first.cpuNs,
    bindWallNs: last.wallNs - first.wallNs,
    rssBytes: process.resourceUsage().maxRSS * 1024,
  };
}

/** Profiles `work` if `file` is set. A same-thread inspector session responds synchronously. */
function profiled(file: string | undefined, work: () => void): void {
  const inspector = file === undefined ? null : new Session();
  inspector?.connect();
  inspector?.post('Profiler.enable');
  inspector?.post('Profiler.start');
  work();
  inspector?.post('Profiler.stop', (_, { profile }) =>
    writeFileSync(file!, JSON.stringify(profile)),
  );
}

/** Returns the first mark at or after `atNs`, or the last mark if there is none. */
function markAt(marks: readonly Mark[], atNs: number): Mark {
  return marks.find((mark) => mark.nowNs >= atNs) ?? marks[marks.length - 1];
}

function markBefore(marks: readonly Mark[], atNs: number): Mark {
  return marks.filter((mark) => mark.nowNs < atNs).at(-1) ?? marks[0];
}

/** Summarizes bindings of the report's pods: the newest, which covers the scheduling benches. */
function bindsOf(result: RunResult) {
  let firstNs = Number.POSITIVE_INFINITY;
  let lastNs = 0;
  let count = 0;
  for (const { stagesNs } of result.timeline?.pods ?? []) {
    const created = stagesNs[CREATED];
    const bound = stagesNs[BOUND];
    if (created === null || bound === null) continue;
    firstNs = Math.min(firstNs, created);
    lastNs = Math.max(lastNs, bound);
    count++;
  }
  return { firstNs, lastNs, count };
}

/** Counts the API requests completed after the warm-up. */
function requestsOf({ metrics }: RunResult): number {
  return countOf(metrics.counters, 'apiserver_request_total');
}

function scenarioOf({ scenario: text, trace }: ClusterCase): Scenario {
  const parse = (overrides: readonly string[]) => {
    const options = { file: 'bench', overrides, constants: knownConstants() };
    const { scenario, problems } = parseScenario(text, { ...options, atReference: true });
    if (scenario === null) throw new Error(JSON.stringify(problems));
    return scenario;
  };
  if (trace === null) return parse([]);
  const file = (name: string) => ({ name, chunks: [readFileSync(name, 'utf8')] });
  const whole = { windowNs: null, scale: 1, arrivalsOnly: true };
  const { spanNs } = readTrace(file(trace.pods), { ...whole, timeScale: 1 });
  const timeScale = spanNs / (trace.seconds * 1e9);
  const { pods } = readTrace(file(trace.pods), { ...whole, timeScale });
  const { groups } = nodeGroupsOf(file(trace.nodes));
  const parsed = parse([`kubernetes.nodeGroups=${JSON.stringify(groups)}`]);
  const { kubernetes } = parsed;
  if (kubernetes === null) throw new Error('the scenario has no cluster');
  const image = pods[0]?.template.spec.containers[0]?.image;
  const nodeGroups = kubernetes.nodeGroups.map((group) =>
    image?.name === TRACE_IMAGE ? { ...group, images: [...group.images, image] } : group,
  );
  const load = {
    name: 'replay',
    kind: 'replay' as const,
    startNs: parsed.warmupNs,
    stopNs: Number.POSITIVE_INFINITY,
    user: {
      name: 'kubernetes-admin',
      groups: ['system:masters'],
      agent: 'load/replay',
      authentication: 'x509' as const,
    },
    qps: Number.POSITIVE_INFINITY,
    burst: 100,
    pods,
  };
  return { ...parsed, kubernetes: { ...kubernetes, nodeGroups, load: [...kubernetes.load, load] } };
}
