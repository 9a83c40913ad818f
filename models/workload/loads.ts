/**
 * Runs each of the scenario's loads through its own client.
 *
 * A load schedules its calls by time (open loop) or by responses (closed loop). It knows only the
 * objects that it created and those that the scenario lists.
 */

import { assert, hashText, type Stream } from '../../engine/core/index.ts';
import type { Counter, Tally } from '../../engine/metrics/index.ts';
import type { ModelContext } from '../../engine/resource/index.ts';
import {
  type ApiCall,
  type ApiResult,
  type Deployment,
  isStep,
  type Job,
  type KubeObject,
  LABEL_COPY,
  metaOf,
  type Pod,
  pendingPod,
  type ResourceName,
  resourceInfo,
  selectorOf,
  shiftedLoad,
  subjectOf,
  type Uids,
  withLabel,
  withSpec,
} from '../../spec/objects/index.ts';
import type {
  LoadScenario,
  ObjectSetScenario,
  PodTemplateScenario,
  TracePod,
} from '../../spec/scenario/index.ts';
import {
  type ApiClient,
  type ClientLibrary,
  type ClientOptions,
  isSuccess,
} from '../client-go/index.ts';
import type { Goal, GoalKind } from './accounts/object-goals.ts';
import type { ObjectWork } from './accounts/object-work.ts';
import { LIST_NS_MAX, OpenCalls } from './accounts/open-calls.ts';
import { KubectlLoad } from './kubectl-load.ts';
import { LoadClients } from './load-clients.ts';
import {
  copyPath,
  hasOwnService,
  newDeployment,
  newJob,
  objectsOf,
  podTemplate,
  resourceOf,
} from './objects.ts';
import { RequestLoad } from './request-load.ts';
import { type RolloutTarget, rolloutOrder } from './rollout-order.ts';
import type { PartEnd, Steps } from './steps.ts';
import type { Timeline } from './timeline.ts';
import { WatchLoad } from './watch-load.ts';

/** Size of a Deployment or Job that a churn load creates, excluding its pods. */
export const CHURNED_BYTES = 3000;

export interface LoadWorld {
  readonly uids: Uids;
  readonly timeline: Timeline;
  readonly work: ObjectWork;
  readonly steps: Steps;
  /** Initial object sets and those of `create` loads, by name. */
  readonly sets: ReadonlyMap<string, ObjectSetScenario>;
  readonly initialSets: readonly ObjectSetScenario[];
  /** Returns the paths of a resource's initial objects. */
  pathsOf(resource: ResourceName): string[];
  objectsOf(resource: ResourceName): readonly KubeObject[];
  /** Paths of the objects created by `requests` loads, by resource. */
  readonly created: Map<ResourceName, string[]>;
  readonly library: Pick<ClientLibrary, 'client' | 'cohort' | 'reflector' | 'replica'>;
}

type Of<K extends LoadScenario['kind']> = Extract<LoadScenario, { readonly kind: K }>;

type Changing = Of<'scale' | 'rollout' | 'delete'>;

/** Latency and outcome of the calls of one load. */
export class LoadMeter {
  readonly #ctx: ModelContext;
  readonly #load: string;
  readonly #latency = new Map<string, Tally>();
  readonly #outcomes = new Map<string, Counter>();
  readonly #calls = new Map<string, OpenCalls>();
  readonly #isClosedLoop: boolean;

  constructor(ctx: ModelContext, load: string, isClosedLoop = false) {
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
      calls.end(open, this.#ctx.sim.nowNs, errorOf(call, result));
      this.record(call, result, this.#ctx.sim.nowNs - plannedNs);
      done?.(result);
    });
  }

  #callsLike(call: ApiCall): OpenCalls {
    const { verb } = call;
    const resource = subjectOf(call);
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
    const resource = subjectOf(call);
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
  const { code, reason } = result;
  if (isSuccess(result) || (verb !== 'create' && (code === 404 || code === 409))) return '';
  return code === 0 ? reason : `HTTP ${code}`;
}

export class Load {
  /** Its times are absolute once the load has started. */
  scenario: LoadScenario;
  /** Whether any write failed and was not retried. */
  hasFailed = false;
  readonly #ctx: ModelContext;
  /** Null if `#other` sends the requests. */
  readonly #client: LoadClients | null = null;
  readonly #world: LoadWorld;
  readonly #meter: LoadMeter;
  readonly #arrivals: Stream;
  readonly #nextType: number;
  readonly #endType: number;
  readonly #changeType: number;
  /** The implementation of a kubectl, watch or request load. */
  readonly #other: { start(originNs: number): void } | null = null;
  /** Ends the part of a step that sends its writes; null for other loads. */
  readonly #sentAll: PartEnd | null = null;
  /** Copies that a change has yet to reach. */
  #toChange = 0;
  /** Index of the next item to create: an object copy, a Deployment or a pod from a trace. */
  #next = 0;
  /** Workloads created by a churn load, in order, for later deletion. */
  readonly #alive: Pick<ApiCall, 'resource' | 'path'>[] = [];
  #rolloutOrder: readonly RolloutTarget[] | undefined;

  constructor(ctx: ModelContext, scenario: LoadScenario, options: ClientOptions, world: LoadWorld) {
    this.scenario = scenario;
    this.#ctx = ctx;
    this.#world = world;
    const isClosedLoop = scenario.kind === 'requests' && scenario.ratePerSecond === 0;
    this.#meter = new LoadMeter(ctx, scenario.measuredAs ?? scenario.name, isClosedLoop);
    const name = `load/${scenario.name}`;
    this.#arrivals = ctx.sim.inputStream(`${name}/arrival`);
    this.#nextType = ctx.sim.eventType(`${name}/next`, () => this.#step());
    this.#endType = ctx.sim.eventType(`${name}/end`, (index) => this.#end(index));
    this.#changeType = ctx.sim.eventType(`${name}/change`, (copy) => {
      if (scenario.kind === 'scale' || scenario.kind === 'rollout' || scenario.kind === 'delete') {
        this.#changeCopy(scenario, copy);
      }
    });
    const client = () => new LoadClients(ctx, scenario, options, world, this.#meter);
    if (scenario.kind === 'kubectl')
      this.#other = new KubectlLoad(
        ctx,
        scenario,
        world.library.client({ ...options, isPool: true }),
        world,
      );
    else if (scenario.kind !== 'requests' && scenario.kind !== 'watches') this.#client = client();
    else if (scenario.kind === 'watches' || scenario.verb === 'watch') {
      this.#other = new WatchLoad(ctx, scenario, options, world, this.#meter);
    } else this.#other = new RequestLoad(ctx, scenario, client(), world);
    if (this.#other === null && isStep(scenario)) {
      this.#sentAll = world.steps.of(scenario).part('not all requests are sent');
    }
  }

  start(originNs: number): void {
    const { sim } = this.#ctx;
    this.scenario = shiftedLoad(this.scenario, originNs);
    const { scenario } = this;
    if (this.#other !== null) this.#other.start(originNs);
    else if (scenario.startNs < sim.horizonNs) sim.scheduleAt(scenario.startNs, this.#nextType);
  }

  #step(): void {
    const { scenario } = this;
    if (this.#sentAll !== null) this.#world.steps.of(scenario).begin();
    if (this.#ctx.sim.nowNs >= scenario.stopNs) {
      this.#sentAll?.('');
      return;
    }
    switch (scenario.kind) {
      case 'create':
        this.#create(scenario);
        return;
      case 'churn':
        this.#churn(scenario);
        return;
      case 'rollouts':
        this.#restartNext(scenario);
        return;
      case 'scale':
      case 'rollout':
      case 'delete':
        this.#change(scenario);
        return;
      case 'replay':
        this.#replay(scenario.pods);
        return;
      default:
        return;
    }
  }

  #gapNs(perSecond: number, arrivals: 'poisson' | 'constant'): number {
    const meanNs = 1e9 / perSecond;
    const gapNs = arrivals === 'constant' ? meanNs : meanNs * this.#arrivals.exponentialInverse();
    return Math.max(1, Math.round(gapNs));
  }

  /** Sends a write. In a step, the step then waits until the object has reached the goal. */
  #write(call: ApiCall, path: string, kind: GoalKind): void {
    if (this.#sentAll === null) {
      this.#send(call);
      return;
    }
    const { resource } = call;
    const name = `${resourceInfo(resource).kind} ${path}`;
    const awaited = resource === 'jobs' && kind === 'ready' ? 'complete' : kind;
    const end = this.#world.steps.of(this.scenario).part(`${name} is not ${awaited}`);
    const ended = (failure: string): void => end(failure && `${name} ${failure}`);
    const goal = { kind, resource, path, ended, isAnswered: false };
    this.#world.work.goals.follow(goal);
    this.#send(call, goal);
  }

  #send(call: ApiCall, goal?: Goal): void {
    assert(this.#client !== null, 'this kind of load sends its own requests');
    this.#client.send(call, (result) => {
      const { goals } = this.#world.work;
      if (!isSuccess(result)) {
        this.hasFailed = true;
        const status = result.code === 0 ? result.reason : `HTTP ${result.code}`;
        if (goal) goals.end(goal, `got ${status} on ${call.verb}`);
      } else if (goal) goals.answered(goal, result.object);
    });
  }

  #createObject(object: KubeObject): void {
    const { resource, meta } = object;
    this.#world.work.requested(object);
    this.#world.timeline.requested(object, this.#ctx.sim.nowNs);
    const { namespace, uid: aboutUid, path } = meta;
    this.#write({ verb: 'create', resource, namespace, object, aboutUid }, path, 'ready');
  }

  #create(load: Of<'create'>): void {
    const { sim } = this.#ctx;
    const all = load.ratePerSecond === Infinity;
    do {
      const copy = this.#next++;
      if (copy >= load.set.copies) {
        this.#sentAll?.('');
        return;
      }
      const objects = objectsOf(load.set, copy, this.#world.uids, sim.nowNs);
      for (const object of objects) this.#createObject(object);
    } while (all);
    if (this.#next === load.set.copies) this.#sentAll?.('');
    sim.schedule(this.#gapNs(load.ratePerSecond, 'constant'), this.#nextType);
  }

  #churn(load: Of<'churn'>): void {
    const { sim } = this.#ctx;
    const index = this.#next++;
    const name = `${load.name}-${index}`;
    const namespace = `${load.name}-${index % load.namespaces}`;
    const labels = withLabel(load.template.labels, LABEL_COPY, name);
    const meta = metaOf(this.#world.uids, sim.nowNs, { name, namespace, labels });
    const { replicas } = load;
    const simulated = load.simulated ?? load;
    const template = podTemplate(simulated.template, labels, 'v1');
    const selector = selectorOf({ [LABEL_COPY]: name });
    const workload = load.asJobs
      ? newJob(meta, CHURNED_BYTES, replicas, template)
      : newDeployment(meta, CHURNED_BYTES, { replicas, selector, template });
    this.#createObject(workload);
    this.#alive.push({ resource: workload.resource, path: meta.path });
    sim.schedule(simulated.lifetimeNs, this.#endType, index);
    sim.schedule(this.#gapNs(load.podsPerSecond / load.replicas, load.arrivals), this.#nextType);
  }

  /** Deletes a churned workload. */
  #end(index: number): void {
    this.#send({ verb: 'delete', ...this.#alive[index], propagation: 'Background' });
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

  #change(load: Changing): void {
    const set = this.#world.sets.get(load.target);
    if (set === undefined) return;
    this.#toChange = set.copies;
    if (set.copies === 0) this.#sentAll?.('');
    for (let copy = 0; copy < set.copies; copy++) {
      if (load.overNs === 0) this.#changeCopy(load, copy);
      else {
        const delayNs = Math.floor(this.#arrivals.uniform() * load.overNs);
        this.#ctx.sim.schedule(delayNs, this.#changeType, copy);
      }
    }
  }

  #changeCopy(load: Changing, copy: number): void {
    const set = this.#world.sets.get(load.target);
    const isDue = set !== undefined && this.#ctx.sim.nowNs < this.scenario.stopNs;
    if (isDue) this.#sendChange(load, set, copy);
    if (--this.#toChange === 0) this.#sentAll?.('');
  }

  #sendChange(load: Changing, set: ObjectSetScenario, copy: number): void {
    const { nowNs } = this.#ctx.sim;
    const { name: resource } = resourceOf(set);
    const path = copyPath(set, copy);
    if (load.kind === 'delete') {
      this.#write({ verb: 'delete', resource, path, propagation: 'Background' }, path, 'gone');
      if (hasOwnService(set))
        this.#write({ verb: 'delete', resource: 'services', path }, path, 'gone');
      return;
    }
    const mutate =
      load.kind === 'scale'
        ? scaledTo(this.#replicas(load), set.kind)
        : rolledOut(templateHash(load.name, nowNs), load.template);
    const goal = load.kind === 'scale' ? 'scaled' : 'ready';
    this.#write({ verb: 'patch', resource, path, mutate, bodyBytes: 500 }, path, goal);
  }

  #replicas({ replicas, replicasMax }: Changing): number {
    if (replicasMax === replicas) return replicas;
    return replicas + Math.floor(this.#arrivals.uniform() * (replicasMax - replicas + 1));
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

type Spec = Deployment['spec'] & Job['spec'];

/** Builds a spec mutation. The changed fields have the same shape in all workload kinds. */
function specChange(change: (spec: Spec) => Partial<Spec>) {
  return (current: KubeObject): KubeObject => {
    const object = current as Deployment;
    return withSpec(object, change(object.spec as Spec));
  };
}

function scaledTo(replicas: number, kind: ObjectSetScenario['kind']) {
  return specChange(() => (kind === 'Job' ? { parallelism: replicas } : { replicas }));
}

/** Returns a ten-character hash like pod-template-hash, used in pod names. */
function templateHash(load: string, nowNs: number): string {
  return hashText(`${load} ${nowNs}`).slice(0, 10);
}

/** Builds a rollout mutation that keeps existing labels. A null `template` is a restart. */
function rolledOut(hash: string, template: PodTemplateScenario | null) {
  return specChange(({ template: before }) => ({
    template:
      template === null
        ? { ...before, hash }
        : podTemplate(template, { ...template.labels, ...before.labels }, hash),
  }));
}
