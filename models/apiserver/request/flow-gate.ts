/**
 * Admits requests through priority and fairness, or through the older max-in-flight limits. Sets a
 * request's seats first.
 */
import type { ModelContext } from '../../../engine/resource/index.ts';
import type { ApiServerScenario } from '../../../spec/scenario/index.ts';
import type { ApiServerFeatures } from '../features.ts';
import { flowSchemas, priorityLevels } from '../flow-control/bootstrap.ts';
import type { Flow } from '../flow-control/classifier.ts';
import { FlowControl } from '../flow-control/flow-control.ts';
import { LevelLocks } from '../flow-control/level-locks.ts';
import { MaxInFlight } from '../flow-control/max-in-flight.ts';
import type { Ticket } from '../flow-control/ticket.ts';
import { listSeats, setMutatingSeats } from '../flow-control/width.ts';
import type { ServerProcess } from '../process/server-process.ts';
import type { ReplicaStorage } from '../storage/types.ts';
import type { Request } from './request.ts';
import { SeatWaits } from './request-waits.ts';

/**
 * A request queues for at most a quarter of its remaining timeout, up to one minute. A watch uses a
 * quarter of --request-timeout (priority-and-fairness.go `getRequestWaitContext`).
 */
const WAIT_SHARE = 4;
const WAIT_NS_MAX = 60e9;

export interface GateOwner {
  readonly process?: Pick<ServerProcess, 'runtime' | 'host'>;
  onDispatch(slot: number): void;
  onWaitTooLong(slot: number): void;
}

export type GateDecision = 'run' | 'wait' | 'reject';

export class FlowGate {
  readonly flowControl: FlowControl | null;
  readonly #inFlight: MaxInFlight;
  readonly #ctx: ModelContext;
  readonly #features: ApiServerFeatures;
  readonly #storage: ReplicaStorage;
  readonly #requestTimeoutNs: number;
  /** Null without flow control, and on a server whose cores are the limit before its locks. */
  readonly #locks: LevelLocks | null;
  readonly #readsMax: number;
  /** The flow that `prepare` found, for the following `ask`. */
  #flow: Flow | null = null;
  /** By priority level, or the read-only and then the mutating limit. */
  readonly #seatWaits: readonly SeatWaits[];

  constructor(
    ctx: ModelContext,
    instance: string,
    scenario: ApiServerScenario,
    features: ApiServerFeatures,
    storage: ReplicaStorage,
    owner: GateOwner,
  ) {
    this.#ctx = ctx;
    this.#features = features;
    this.#storage = storage;
    this.#requestTimeoutNs = scenario.requestTimeoutNs;
    const { maxRequestsInFlight, maxMutatingRequestsInFlight } = scenario;
    this.#readsMax = maxRequestsInFlight || Infinity;
    this.#inFlight = new MaxInFlight(maxRequestsInFlight, maxMutatingRequestsInFlight);
    const levels = priorityLevels(scenario.priorityLevels);
    const { waits } = ctx.metrics;
    this.#seatWaits = scenario.priorityAndFairness
      ? levels.map(({ name }) => new SeatWaits(waits, 'priority-level', name))
      : ['read-only', 'mutating'].map((name) => new SeatWaits(waits, 'max-in-flight', name));
    this.flowControl = scenario.priorityAndFairness
      ? new FlowControl(
          ctx,
          instance,
          {
            levels,
            schemas: flowSchemas(scenario.flowSchemas, features),
            seats: maxRequestsInFlight + maxMutatingRequestsInFlight,
          },
          {
            onDispatch: (ticket) => owner.onDispatch(ticket.owner),
            onWaitTooLong: (ticket) => owner.onWaitTooLong(ticket.owner),
          },
        )
      : null;
    const { process } = owner;
    const holdNs =
      ctx.constants.get('apiserver.levelLockNs') / (process?.host.cpu.speedOf(instance) ?? 1);
    this.#locks =
      process?.runtime && scenario.priorityAndFairness
        ? new LevelLocks(ctx.sim, process.runtime, levels.length, holdNs)
        : null;
  }

  start(isConfigured: boolean): void {
    this.#locks?.reset();
    this.flowControl?.start(isConfigured);
    this.#inFlight.reset();
  }

  /** The requests that have seats or wait for them. */
  get requests(): number {
    return this.flowControl?.requests ?? this.#inFlight.requests;
  }

  /** Sets a request's seats. Returns true if it would not queue. Call before `ask`. */
  prepare(request: Request): boolean {
    const { kind, ticket } = request;
    const control = this.flowControl;
    this.#flow = null;
    if (kind.longRunning && (control === null || kind.verb !== 'watch')) return true;
    if (control === null) return true;
    const flow = control.classify(request.user, request.call, kind.index, request.connection);
    this.#flow = flow;
    this.#setSeats(request, control, flow);
    return control.hasFreeSeats(flow.level, Math.max(ticket.initialSeats, ticket.finalSeats));
  }

  ask(request: Request): GateDecision {
    const { kind } = request;
    if (kind.longRunning && (this.flowControl === null || kind.verb !== 'watch')) return 'run';
    if (this.flowControl === null || this.#flow === null) {
      if (request.isOfMaster) return 'run';
      if (!this.#inFlight.take(kind.mutating)) return this.#rejected(request, 1);
      request.seated = Math.min(request.members, this.#readsMax);
      request.holdsSeat = true;
      return 'run';
    }
    const { nowNs } = this.#ctx.sim;
    const leftNs = kind.longRunning ? this.#requestTimeoutNs : request.deadlineNs - nowNs;
    const limitNs = Math.max(0, Math.min(Math.floor(leftNs / WAIT_SHARE), WAIT_NS_MAX));
    this.#locks?.take(this.#flow.level, request.abreast);
    const answer = this.flowControl.admit(request.ticket, this.#flow, limitNs);
    if (answer === 'executing') {
      request.holdsSeat = true;
      return 'run';
    }
    if (answer === 'waiting') return 'wait';
    return this.#rejected(request, this.retryAfterS(request));
  }

  /** How long a request that got its seats waits for its level's lock, before it executes. */
  afterDispatchNs({ holdsSeat, ticket, abreast }: Request): number {
    if (this.#locks === null || !holdsSeat) return 0;
    ticket.lockNs = this.#locks.take(ticket.level, abreast, 2);
    return ticket.lockNs;
  }

  /** The seats that a request has asked for. */
  seatsOf({ ticket, kind }: Request): SeatWaits {
    return this.#seatWaits[this.flowControl === null ? Number(kind.mutating) : ticket.level];
  }

  /** Releases the request's seats. */
  leave(request: Request): void {
    if (!request.holdsSeat) return;
    request.holdsSeat = false;
    const heldNs = this.#ctx.sim.nowNs - request.arrivalNs - request.apfNs;
    this.seatsOf(request).held(request, request.ticket.seats, heldNs);
    request.ticket.additionalNs += this.#locks?.take(request.ticket.level, request.abreast) ?? 0;
    if (this.flowControl !== null) this.flowControl.finish(request.ticket);
    else this.#inFlight.give(request.kind.mutating);
  }

  /** Removes a queued request whose client disconnected. */
  cancel(ticket: Ticket): void {
    this.flowControl?.cancel(ticket, 'cancelled');
  }

  retryAfterS(request: Request): number {
    if (this.flowControl === null || !this.#features.retryAfterByDrops) return 1;
    return this.flowControl.retryAfterS(request.ticket.level);
  }

  #rejected(request: Request, retryAfterS: number): GateDecision {
    request.retryAfterS = retryAfterS;
    return 'reject';
  }

  #setSeats(request: Request, control: FlowControl, flow: Flow): void {
    const { kind, ticket, call, members } = request;
    ticket.initialSeats = 1;
    ticket.finalSeats = 0;
    ticket.additionalNs = 0;
    ticket.requests = request.abreast;
    // Exempt requests also get seats, which other levels lose (apf_controller.go `startRequest`).
    const widthMax = control.widthMax(flow.level);
    if (kind.mutating) {
      if (this.#features.mutatingSeatsByWatchers) {
        setMutatingSeats(ticket, this.#interestedWatchers(request), widthMax);
      }
    } else if (isList(request) || isWideWatch(request, this.#features)) {
      const storage = this.#storage.of(call.resource);
      const stats = { objectCount: storage.objectCount, averageBytes: storage.averageBytes };
      const cached = kind.verb === 'watch' || (storage.cacher !== null && this.#fromCache(request));
      const bySize = this.#features.listSeatsBySize;
      ticket.initialSeats = listSeats(call, stats, cached, bySize, widthMax);
    }
    if (members === 1 || control.isExempt(flow.level)) return;
    // The represented clients would queue separately, so cap their total at the level's limit.
    const most = Math.max(1, control.currentSeats(flow.level));
    const fitting = Math.floor(control.assuredSeats(flow.level) / ticket.initialSeats);
    request.seated = Math.max(1, Math.min(members, fitting));
    ticket.initialSeats = Math.min(ticket.initialSeats * members, most);
    ticket.finalSeats = Math.min(ticket.finalSeats * members, most);
  }

  #fromCache(request: Request): boolean {
    const { consistency, limit, continueAt } = request.call;
    if (consistency === 'any' || consistency === 'notOlderThan') return true;
    if (consistency === 'exact' || (continueAt ?? 0) > 0) return false;
    return this.#features.consistentListFromCache || (limit ?? 0) < 0;
  }

  /** Number of watchers that a write would notify, excluding per-node pod watches. */
  #interestedWatchers(request: Request): number {
    const { call } = request;
    if (request.kind.subresource === 'token') return 0;
    const { cacher } = this.#storage.of(call.resource);
    if (cacher === null || cacher.watchers < 10) return 0;
    const object = call.object ?? (call.path === undefined ? undefined : cacher.get(call.path));
    return object === undefined ? 0 : cacher.interestedWatchers(object);
  }
}

/** Excludes aggregated lists, which have no object count and one seat (list_work_estimator.go). */
function isList({ kind }: Request): boolean {
  return kind.verb === 'list' && kind.subresource !== 'metrics.k8s.io';
}

/** Whether a watch takes the seats of a list (width.go `estimate`, list_work_estimator.go). */
function isWideWatch({ kind, call }: Request, features: ApiServerFeatures): boolean {
  if (kind.verb !== 'watch') return false;
  if (call.sendInitialEvents === true) return features.wideWatchLists;
  return features.wideWatchesFromZero && (call.resourceVersion ?? 0) === 0;
}
