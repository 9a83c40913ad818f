/**
 * Generates plain API requests: an open loop from a rate or a trace, or a closed loop of clients.
 *
 * A call picks uniformly among the objects that request-targets.ts allows or, if there are none,
 * among objects that this load creates (idle-objects.ts). If a load creates objects of a resource,
 * deletes take those instead of the initial ones.
 */
import { expm1, type Stream } from '../../engine/core/index.ts';
import type { ModelContext } from '../../engine/resource/index.ts';
import {
  type ApiCall,
  type ApiResult,
  changed,
  isCustomResource,
  isServedFromMemory,
  type KubeObject,
  metaOf,
  type Pod,
  type PodSpec,
  type ResourceName,
  shiftedLoad,
} from '../../spec/objects/index.ts';
import type { RateInterval } from '../../spec/scenario/index.ts';
import { type InformerOptions, isSuccess } from '../client-go/index.ts';
import { gated, idleObject, storedAs } from './idle-objects.ts';
import type { LoadWorld } from './loads.ts';
import {
  changeShare,
  type Requests,
  type RequestTargets,
  requestTargets,
} from './request-targets.ts';

/** Delay after an error, so that a closed-loop client does not spin. */
const PAUSE_AFTER_ERROR_NS = 10e6;

/** The client of a load, or the replicas of an agent. */
export interface RequestSender {
  /** False while its process is down. A closed loop then ends, until `startClients`. */
  isUp(): boolean;
  send(call: ApiCall, done: (result: ApiResult) => void): void;
}

export class RequestLoad {
  readonly #ctx: ModelContext;
  #load: Requests;
  readonly #sender: RequestSender;
  readonly #world: LoadWorld;
  readonly #arrivals: Stream;
  readonly #targets: Stream;
  readonly #arriveType: number;
  readonly #issueType: number;
  readonly #allowed: RequestTargets;
  readonly #paths: string[];
  /** The objects that a delete load has created for itself, if it may delete no initial one. */
  readonly #own: string[] | undefined;
  /** The resource in which the objects of `#paths` are stored. */
  readonly #resource: Requests['resource'];
  #podSpec: PodSpec | undefined;
  #made = 0;
  /** The objects that have a lifetime, oldest first. */
  readonly #expiring: string[] = [];
  #expireType: number | undefined;
  /** Trace replay position: the current interval and the next call within it. */
  #stretch = 0;
  #inStretch = 0;

  constructor(ctx: ModelContext, load: Requests, sender: RequestSender, world: LoadWorld) {
    this.#ctx = ctx;
    this.#load = load;
    this.#sender = sender;
    this.#world = world;
    const name = `load/${load.name}`;
    this.#arrivals = ctx.sim.inputStream(`${name}/requests`);
    this.#targets = ctx.sim.stream(`${name}/target`);
    this.#arriveType = ctx.sim.eventType(`${name}/request`, () => this.#onArrival());
    this.#issueType = ctx.sim.eventType(`${name}/issue`, () => this.#issue());
    this.#allowed = requestTargets(load, world);
    this.#paths = this.#allowed.paths;
    this.#resource = this.#paths.length === 0 ? storedAs(load.resource) : load.resource;
    if (load.verb === 'delete' && this.#paths.length === 0 && this.#allowed.reserved > 0) {
      this.#own = [];
    }
    const isStored = !load.dryRun && !isServedFromMemory(load);
    if (load.verb === 'create' && isStored) world.created.set(load.resource, []);
  }

  start(originNs = 0): void {
    this.#load = shiftedLoad(this.#load, originNs);
    const { sim } = this.#ctx;
    const { startNs, ratePerSecond } = this.#load;
    if (startNs >= sim.horizonNs) return;
    if (ratePerSecond > 0) this.#planAfter(startNs);
    else this.startClients(startNs);
  }

  /** Starts the clients of a closed loop. */
  startClients(atNs: number): void {
    for (let i = 0; i < this.#load.clients; i++) this.#ctx.sim.scheduleAt(atNs, this.#issueType);
  }

  #planAfter(beforeNs: number): void {
    const { sim } = this.#ctx;
    const { startNs, stretches } = this.#load;
    if (stretches === undefined) sim.scheduleAt(beforeNs + this.#gapNs(), this.#arriveType);
    else if (this.#stretch < stretches.length) {
      const stretch = stretches[this.#stretch];
      sim.scheduleAt(startNs + this.#timeIn(stretch, beforeNs - startNs), this.#arriveType);
      this.#inStretch = (this.#inStretch + 1) % stretch.calls;
      if (this.#inStretch === 0) this.#stretch++;
    }
  }

  #timeIn({ firstNs, lastNs, calls, beats }: RateInterval, beforeNs: number): number {
    if (beats > 0) {
      const beat = Math.floor((this.#inStretch * beats) / calls);
      return firstNs + Math.round((lastNs - firstNs) * (beat / Math.max(1, beats - 1)));
    }
    // The earliest of n uniform draws is 1 - exp(-E / n), with E exponential.
    const share = -expm1(-this.#arrivals.exponentialInverse() / (calls - this.#inStretch));
    const fromNs = Math.max(firstNs, beforeNs);
    return fromNs + Math.round((lastNs - fromNs) * share);
  }

  #gapNs(): number {
    const { ratePerSecond, arrivals } = this.#load;
    const meanNs = 1e9 / ratePerSecond;
    const draw = arrivals === 'constant' ? 1 : this.#arrivals.exponentialInverse();
    return Math.max(1, Math.round(meanNs * draw));
  }

  #onArrival(): void {
    const { sim } = this.#ctx;
    if (sim.nowNs >= this.#load.stopNs) return;
    this.#planAfter(sim.nowNs);
    if (!this.#sender.isUp()) return;
    const call = this.#call();
    this.#sender.send(call, (result) => this.#onAnswer(call, result));
  }

  #issue(): void {
    const { sim } = this.#ctx;
    if (sim.nowNs >= this.#load.stopNs || !this.#sender.isUp()) return;
    const call = this.#call();
    this.#sender.send(call, (result) => {
      this.#onAnswer(call, result);
      const good = isSuccess(result);
      sim.schedule(good ? 0 : PAUSE_AFTER_ERROR_NS, this.#issueType);
    });
  }

  /** Records a new object as a target for deletes, or forgets one that could not be created. */
  #onAnswer(call: ApiCall, { code }: ApiResult): void {
    if (call.verb !== 'create' || call.object === undefined || call.dryRun) return;
    const { verb, dryRun, lifetimeNs } = this.#load;
    const resource = verb === 'delete' ? this.#createdKind() : this.#load.resource;
    const { path } = call.object.meta;
    if (lifetimeNs !== undefined) {
      if (code === 201) this.#deleteAfter(lifetimeNs, path);
    } else if (verb === 'create' || (verb === 'delete' && !dryRun)) {
      if (code === 201) (this.#world.created.get(resource) ?? this.#own)?.push(path);
    } else if (code !== 201 && this.#paths.includes(path)) {
      this.#paths.splice(this.#paths.indexOf(path), 1);
    }
  }

  #deleteAfter(lifetimeNs: number, path: string): void {
    const { sim } = this.#ctx;
    if (sim.nowNs + lifetimeNs > sim.horizonNs) return;
    const resource = storedAs(this.#load.resource);
    this.#expireType ??= sim.eventType(`load/${this.#load.name}/expire`, () => {
      const call = { verb: 'delete', resource, path: this.#expiring.shift() } as const;
      if (this.#sender.isUp()) this.#sender.send(call, () => {});
    });
    this.#expiring.push(path);
    sim.schedule(lifetimeNs, this.#expireType);
  }

  #call(): ApiCall {
    const { clients, encoding, verb, resource, subresource, bytes, isSized, dryRun } = this.#load;
    if (isServedFromMemory(this.#load)) {
      return { verb, resource, subresource, ...(isSized && { documentBytes: bytes }) };
    }
    if (dryRun) return changed(this.#dryRun(), { encoding });
    if (verb === 'list' && clients > 0)
      return changed(this.#plainCall(), { encoding, isClosedLoop: true });
    return encoding === 'protobuf' ? this.#plainCall() : changed(this.#plainCall(), { encoding });
  }

  /** A dry run needs its object, so the load first creates one for real if there is none. */
  #dryRun(): ApiCall {
    const { verb } = this.#load;
    const needsObject = verb !== 'create' && verb !== 'deletecollection';
    if (needsObject && this.#paths.length === 0) return this.#createTarget();
    if (verb === 'delete') return { verb, ...this.#placeOf(this.#target()), dryRun: true };
    return { ...(needsObject ? this.#rewrite() : this.#plainCall()), dryRun: true };
  }

  #plainCall(): ApiCall {
    const { verb, subresource, consistency, limit, selects } = this.#load;
    switch (verb) {
      case 'list':
      case 'deletecollection': {
        const target = this.#target();
        const resource =
          this.#allowed.otherKinds.get(target) ??
          (verb === 'list' || target !== '' ? this.#load.resource : this.#createdKind());
        const part = selects < 1 && { selects };
        const what = scopeAround(target, this.#load.scope);
        const call = { verb, resource, ...what, consistency, limit, wantItems: false, ...part };
        return verb === 'list' ? call : changed(call, { selectsPath: this.#deletable() });
      }
      case 'get': {
        const path = this.#target();
        const resource = this.#allowed.otherKinds.get(path) ?? this.#load.resource;
        return { verb, resource, subresource, path, consistency };
      }
      case 'create':
        return this.#create();
      case 'delete':
        return this.#delete();
      default:
        return this.#paths.length < this.#allowed.toCreate ? this.#createTarget() : this.#rewrite();
    }
  }

  /** An update, a patch or an apply. */
  #rewrite(): ApiCall {
    const { verb, subresource, bytes, isSized } = this.#load;
    const { resource, path } = this.#placeOf(this.#target());
    const share = changeShare(this.#load);
    const isChange = share === 1 || (share > 0 && this.#targets.uniform() < share);
    const change = isSized && isCustomResource(resource) ? growTo(bytes) : touch;
    return {
      verb,
      resource,
      subresource,
      path,
      mutate: isChange ? change : keep,
      // An apply sends the whole object.
      bodyBytes: verb === 'apply' && !isSized ? undefined : bytes,
    };
  }

  #placeOf(path: string): { readonly resource: ResourceName; readonly path: string } {
    return { resource: this.#allowed.otherKinds.get(path) ?? this.#resource, path };
  }

  /** The kind, among those of this load, of which create loads have left the most objects. */
  #createdKind(): ResourceName {
    const { resource, alsoOn = [] } = this.#load;
    const countOf = (kind: ResourceName): number => this.#world.created.get(kind)?.length ?? -1;
    return alsoOn.reduce((most, kind) => (countOf(kind) > countOf(most) ? kind : most), resource);
  }

  /** Picks a random object path, or '' if there is none. */
  #target(): string {
    const { length } = this.#paths;
    return length === 0 ? '' : this.#paths[this.#targets.below(length)];
  }

  /** Returns the selector of a deletecollection. */
  #deletable(): (path: string) => boolean {
    const { created } = this.#world;
    let ofLoads: ReadonlySet<string> | undefined;
    return (path) => {
      ofLoads ??= new Set(created.get(this.#createdKind()));
      return this.#allowed.allows(path) || (this.#load.prefix === undefined && ofLoads.has(path));
    };
  }

  /**
   * Deletes the newest object of a create load, or creates one if none exists. Without a create
   * load, deletes a random initial object, or else creates and deletes objects in turn.
   */
  #delete(): ApiCall {
    const resource = this.#createdKind();
    const created = this.#world.created.get(resource) ?? this.#own;
    if (created !== undefined) {
      const path = created.pop();
      return path === undefined
        ? this.#create()
        : { verb: 'delete', resource: storedAs(resource), path };
    }
    const { length } = this.#paths;
    const path = length === 0 ? '' : this.#paths.splice(this.#targets.below(length), 1)[0];
    return { verb: 'delete', resource: this.#allowed.otherKinds.get(path) ?? resource, path };
  }

  #createTarget(): ApiCall {
    const call = this.#create();
    this.#paths.push(call.object.meta.path);
    return call;
  }

  #create(): ApiCall & { readonly object: KubeObject } {
    const { isSized, verb } = this.#load;
    const resource = storedAs(verb === 'delete' ? this.#createdKind() : this.#load.resource);
    const name = `${this.#load.name}-${this.#made++}`;
    const namespace = this.#world.isNamespaced(resource) ? 'default' : '';
    const meta = metaOf(this.#world.uids, this.#ctx.sim.nowNs, { name, namespace });
    // A pod is like the cluster's first one.
    const like = resource === 'pods' ? (this.#world.objectsOf('pods') as Pod[]).at(0) : undefined;
    this.#podSpec ??= gated(like?.spec);
    const bytes = like && verb === 'delete' && !isSized ? like.bytes : this.#load.bytes;
    const object = idleObject(resource, meta, bytes, this.#podSpec);
    return { verb: 'create', resource, namespace, object };
  }
}

/** Selects the cluster, the namespace of `path`, or that object. An empty path selects all. */
export function scopeAround(
  path: string,
  scope: Requests['scope'],
): Pick<InformerOptions, 'namespace' | 'fieldSelector'> {
  if (scope === 'cluster' || path === '') return { namespace: '' };
  const slash = path.indexOf('/');
  const namespace = path.slice(0, Math.max(0, slash));
  if (scope === 'namespace') return { namespace };
  return { namespace, fieldSelector: { field: 'metadata.name', value: path.slice(slash + 1) } };
}

/** A no-op apply, which is the usual case for a GitOps controller. */
const keep = (current: KubeObject): KubeObject => current;

function growTo(bytes: number): (current: KubeObject) => KubeObject {
  return (current) => ({ ...current, bytes: Math.max(bytes, current.bytes), resourceVersion: 0 });
}

/** Writes a new version, as an annotation change would. */
function touch(current: KubeObject): KubeObject {
  return { ...current, resourceVersion: 0 };
}
