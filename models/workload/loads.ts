/**
 * Runs each of the scenario's loads through its own client.
 *
 * A load schedules its calls by time (open loop) or by responses (closed loop). It knows only the
 * objects that it created and those that the scenario lists.
 */

import { assert, type Stream } from '../../engine/core/index.ts';
import type { Counter, Tally } from '../../engine/metrics/index.ts';
import type { ModelContext } from '../../engine/resource/index.ts';
import {
  type ApiCall,
  type ApiResult,
  type KubeObject,
  LABEL_COPY,
  LABEL_POD_GROUP,
  metaOf,
  type Pod,
  pendingPod,
  type ResourceName,
  reportedAs,
  selectorOf,
  shiftedLoad,
  subjectOf,
  type Uids,
  withLabel,
} from '../../spec/objects/index.ts';
import type {
  BenchmarkScenario,
  LoadScenario,
  ManifestSource,
  ObjectSetScenario,
  TracePod,
} from '../../spec/scenario/index.ts';
import {
  type ApiClient,
  type ClientLibrary,
  type ClientOptions,
  isSuccess,
} from '../client-go/index.ts';
import type { ObjectWork } from './accounts/object-work.ts';
import { LIST_NS_MAX, OpenCalls } from './accounts/open-calls.ts';
import { BenchmarkLoad } from './driver/benchmark-load.ts';
import { Driver, statusOf } from './driver/driver.ts';
import type { BenchmarkReport } from './driver/report.ts';
import { ScenarioStep } from './driver/scenario-step.ts';
import { rolledOut, templateHash } from './driver/spec-changes.ts';
import { KubectlLoad } from './kubectl-load.ts';
import { LoadClients } from './load-clients.ts';
import { newDeployment, newJob, podTemplate } from './objects.ts';
import { RequestLoad } from './request-load.ts';
import { type RolloutTarget, rolloutOrder } from './rollout-order.ts';
import type { LoadSteps } from './steps.ts';
import type { Timeline } from './timeline.ts';
import { WatchLoad } from './watch-load.ts';

/** Size of a Deployment or Job that a churn load creates, excluding its pods. */
export const CHURNED_BYTES = 3000;

export interface LoadWorld {
  kubectlClient(options: ClientOptions): ApiClient;
  readonly uids: Uids;
  readonly timeline: Timeline;
  readonly work: ObjectWork;
  readonly steps: LoadSteps;
  /** Initial object sets and those of `create` loads, by name. */
  readonly sets: ReadonlyMap<string, ObjectSetScenario>;
  readonly initialSets: readonly ObjectSetScenario[];
  /** Returns the paths of a resource's initial objects. */
  pathsOf(resource: ResourceName): string[];
  objectsOf(resource: ResourceName): readonly KubeObject[];
  /** Paths of the objects created by `requests` loads, by resource. */
  readonly created: Map<ResourceName, string[]>;
  /** Whether the objects of a resource have a namespace. */
  isNamespaced(resource: ResourceName): boolean;
  readonly library: Pick<
    ClientLibrary,
    'client' | 'cohort' | 'pool' | 'informers' | 'reflector' | 'replica'
  >;
  manifestsOf(benchmark: BenchmarkScenario): ManifestSource;
  /** The cores of the machine that runs a benchmark tool, times their speed. */
  readonly driverCpuCapacity: number;
}

type Of<K extends LoadScenario['kind']> = Extract<LoadScenario, { readonly kind: K }>;

/** Latency and outcome of the calls of one load. */
export class LoadMeter {
  readonly #ctx: ModelContext;
  readonly #load: string;
  readonly #latency = new Map<string, Tally>();
  readonly #outcomes = new Map<string, Counter>();
  readonly #calls = new Map<string, OpenCalls>();
  readonly #isClosedLoop: boolean;
  /** The benchmark tools create an object without a look whether it exists. */
  readonly #mayExist: boolean;

  constructor(ctx: ModelContext, load: string, isClosedLoop = false, mayExist = false) {
    this.#mayExist = mayExist;
    this.#isClosedLoop = isClosedLoop;
    this.#ctx = ctx;
    this.#load = load;
  }

  /** Sends the call; its latency counts from `plannedNs`. */
  send(
    client: ApiClient,
    call: ApiCall,
    plannedNs: number,
    done: ((result: ApiResult) => void) | null,
  ): void {
    const calls = this.#callsLike(call);
    const open = calls.begin(plannedNs);
    client.call(call, (result) => {
      calls.end(
        open,
        this.#ctx.sim.nowNs,
        this.#mayExist && result.code === 409 ? '' : errorOf(call, result),
      );
      this.record(call, result, this.#ctx.sim.nowNs - plannedNs);
      done?.(result);
    });
  }

  #callsLike(call: ApiCall): OpenCalls {
    const { verb } = call;
    const resource = reportedAs(subjectOf(call));
    const key = `${verb} ${resource}`;
    const known = this.#calls.get(key);
    if (known !== undefined) return known;
    const load = this.#load;
    const labels = { load, verb, resource };
    const series = [
      { name: 'wavetank_load_request_duration_seconds', labels, countsAll: true },
      { name: 'wavetank_load_requests', labels },
    ];
    const pace = {
      pauseNs: this.#isClosedLoop ? 0 : Infinity,
      slowNs: verb === 'list' || verb === 'deletecollection' ? LIST_NS_MAX : 0,
    };
    const calls = new OpenCalls(
      this.#ctx.metrics,
      { labels: { kind: 'requests', load }, series },
      pace,
    );
    this.#calls.set(key, calls);
    return calls;
  }

  record(call: ApiCall, result: Pick<ApiResult, 'code' | 'reason'>, latencyNs: number): void {
    const { metrics } = this.#ctx;
    const { verb, members = 1 } = call;
    const resource = reportedAs(subjectOf(call));
    const key = `${verb} ${resource}`;
    const labels = { load: this.#load, verb, resource };
    let tally = this.#latency.get(key);
    if (tally === undefined) {
      tally = metrics.tally('wavetank_load_request_duration_seconds', labels, {
        unit: 'ns',
        help:
          "Client-side latency of a load's calls, from the planned send time, including its " +
          'own rate limit.',
      });
      this.#latency.set(key, tally);
    }
    const outcome = result.code === 0 ? result.reason : String(result.code);
    const outcomeKey = `${key} ${outcome}`;
    let counter = this.#outcomes.get(outcomeKey);
    if (counter === undefined) {
      counter = metrics.counter(
        'wavetank_load_requests',
        { ...labels, outcome },
        { help: "A load's calls by HTTP status or connection error." },
      );
      this.#outcomes.set(outcomeKey, counter);
    }
    counter.add(members);
    if (isSuccess(result)) tally.recordMany(latencyNs, members);
  }
}

/** '' for a success. NotFound, and a conflict between updates, are correct responses. */
function errorOf({ verb }: ApiCall, result: ApiResult): string {
  const { code } = result;
  if (isSuccess(result) || (verb !== 'create' && (code === 404 || code === 409))) return '';
  return statusOf(result);
}

export class RunningLoad {
  /** Its times are absolute once the load has started. */
  scenario: LoadScenario;
  #hasFailed = false;
  readonly #ctx: ModelContext;
  /** Null if `#other` sends the requests. */
  readonly #driver: Driver | null = null;
  readonly #world: LoadWorld;
  readonly #meter: LoadMeter;
  readonly #arrivals: Stream;
  readonly #nextType: number;
  readonly #endType: number;
  /** The implementation of a kubectl, watch or request load. */
  readonly #other: { start(originNs: number): void } | null = null;
  /** What the driver runs; null for a continuous load. */
  readonly #program: ScenarioStep | BenchmarkLoad | null = null;
  /** Index of the next Deployment, or of the next pod of a trace. */
  #next = 0;
  /** Workloads created by a churn load, in order, for later deletion. */
  readonly #alive: Required<Pick<ApiCall, 'resource' | 'path' | 'uid'>>[] = [];
  #rolloutOrder: readonly RolloutTarget[] | undefined;

  constructor(ctx: ModelContext, scenario: LoadScenario, options: ClientOptions, world: LoadWorld) {
    this.scenario = scenario;
    this.#ctx = ctx;
    this.#world = world;
    const isClosedLoop = scenario.kind === 'requests' && scenario.ratePerSecond === 0;
    this.#meter = new LoadMeter(
      ctx,
      scenario.measuredAs ?? scenario.name,
      isClosedLoop,
      scenario.kind === 'benchmark',
    );
    const name = `load/${scenario.name}`;
    this.#arrivals = ctx.sim.inputStream(`${name}/arrival`);
    this.#nextType = ctx.sim.eventType(`${name}/next`, () => this.#step());
    this.#endType = ctx.sim.eventType(`${name}/end`, (index) => this.#end(index));
    const client = () => new LoadClients(ctx, scenario, options, world, this.#meter);
    if (scenario.kind === 'kubectl')
      this.#other = new KubectlLoad(
        ctx,
        scenario,
        world.kubectlClient({ ...options, isPool: true }),
        world,
      );
    else if (scenario.kind !== 'requests' && scenario.kind !== 'watches') {
      this.#driver = new Driver(ctx.sim, client(), this.#arrivals, world);
      if (scenario.kind === 'benchmark')
        this.#program = new BenchmarkLoad(ctx, this.#driver, scenario, options);
      else if (scenario.kind === 'create' || 'target' in scenario)
        this.#program = new ScenarioStep(this.#driver, scenario);
    } else if (scenario.kind === 'watches' || scenario.verb === 'watch') {
      this.#other = new WatchLoad(ctx, scenario, options, world, this.#meter);
    } else this.#other = new RequestLoad(ctx, scenario, client(), world);
  }

  /** Whether any write failed and was not retried. */
  get hasFailed(): boolean {
    return this.#hasFailed || (this.#program instanceof ScenarioStep && this.#program.hasFailed);
  }

  /** Undefined unless the load is a benchmark. */
  report(): BenchmarkReport | undefined {
    return this.#program instanceof BenchmarkLoad ? this.#program.report() : undefined;
  }

  start(originNs: number): void {
    const { sim } = this.#ctx;
    this.scenario = shiftedLoad(this.scenario, originNs);
    const { scenario } = this;
    const firstNs = Math.max(scenario.startNs, scenario.firstAtNs ?? 0);
    if (this.#other !== null) this.#other.start(originNs);
    else if (firstNs < sim.horizonNs) sim.scheduleAt(firstNs, this.#nextType);
  }

  #step(): void {
    const { scenario } = this;
    if (this.#program !== null) this.#driver?.spawn(this.#program.run(scenario.stopNs));
    if (this.#ctx.sim.nowNs >= scenario.stopNs) return;
    if (scenario.kind === 'churn') this.#churn(scenario);
    else if (scenario.kind === 'rollouts') this.#restartNext(scenario);
    else if (scenario.kind === 'replay') this.#replay(scenario.pods);
  }

  #gapNs(perSecond: number, arrivals: 'poisson' | 'constant'): number {
    const meanNs = 1e9 / perSecond;
    const gapNs = arrivals === 'constant' ? meanNs : meanNs * this.#arrivals.exponentialInverse();
    return Math.max(1, Math.round(gapNs));
  }

  #send(call: ApiCall, onFailure?: () => void): void {
    assert(this.#driver !== null, 'this kind of load sends its own requests');
    this.#driver.send(call, (result) => {
      if (isSuccess(result)) return;
      this.#hasFailed = true;
      onFailure?.();
    });
  }

  #createObject(object: KubeObject): void {
    this.#send(this.#driver!.creation(object));
  }

  #churn(load: Of<'churn'>): void {
    const { sim } = this.#ctx;
    const index = this.#next++;
    const name = `${load.name}-${index}`;
    const namespace = `${load.name}-${index % load.namespaces}`;
    const own = withLabel(load.template.labels, LABEL_COPY, name);
    const labels = load.template.spec.gangSize ? withLabel(own, LABEL_POD_GROUP, name) : own;
    const meta = metaOf(this.#world.uids, sim.nowNs, { name, namespace, labels });
    const { replicas } = load;
    const simulated = load.simulated ?? load;
    const template = podTemplate(simulated.template, labels, 'v1');
    const selector = selectorOf({ [LABEL_COPY]: name });
    const workload = load.asJobs
      ? newJob(meta, CHURNED_BYTES, replicas, template)
      : newDeployment(meta, CHURNED_BYTES, { replicas, selector, template });
    this.#createObject(workload);
    this.#alive.push({ resource: workload.resource, path: meta.path, uid: meta.uid });
    if (simulated.lifetimeNs < Infinity) sim.schedule(simulated.lifetimeNs, this.#endType, index);
    sim.schedule(this.#gapNs(load.podsPerSecond / load.replicas, load.arrivals), this.#nextType);
  }

  /** Deletes a churned workload. */
  #end(index: number): void {
    const { resource, path, uid } = this.#alive[index];
    const call = { verb: 'delete', resource, path, propagation: 'Background' } as const;
    this.#send(call, () => this.#world.work.abandoned(uid));
  }

  #restartNext({ name, podsPerSecond, only }: Of<'rollouts'>): void {
    const { sim } = this.#ctx;
    this.#rolloutOrder ??= rolloutOrder(this.#world.initialSets, podsPerSecond, only);
    if (this.#rolloutOrder.length === 0) return;
    const { path, replicas } = this.#rolloutOrder[this.#next++ % this.#rolloutOrder.length];
    const mutate = rolledOut(templateHash(name, sim.nowNs), null);
    this.#send({ verb: 'patch', resource: 'deployments', path, mutate, bodyBytes: 500 });
    sim.schedule(this.#gapNs(podsPerSecond / replicas, 'constant'), this.#nextType);
  }

  #replay(pods: readonly TracePod[]): void {
    const { sim } = this.#ctx;
    const startNs = this.scenario.startNs;
    while (this.#next < pods.length && startNs + pods[this.#next].atNs <= sim.nowNs) {
      this.#createObject(this.#podOf(pods[this.#next++]));
    }
    if (this.#next < pods.length) {
      sim.scheduleAt(startNs + pods[this.#next].atNs, this.#nextType);
    }
  }

  #podOf(traced: TracePod): Pod {
    const { name, namespace, template } = traced;
    const meta = metaOf(this.#world.uids, this.#ctx.sim.nowNs, {
      name,
      namespace,
      labels: template.labels,
    });
    return pendingPod(meta, template);
  }
}
