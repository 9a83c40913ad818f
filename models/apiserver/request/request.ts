/**
 * Holds one request inside a replica, from arrival to response. Slots are reused. If a request is
 * abandoned during a storage call, its slot stays occupied until the call ends.
 */
import { DOUBLE_ZERO, type EventId, NO_EVENT } from '../../../engine/core/index.ts';
import type {
  ApiCall,
  FieldSelector,
  KubeObject,
  LabelSelector,
  ReadConsistency,
  ServerRequest,
  User,
} from '../../../spec/objects/index.ts';
import type { Account } from '../../machine/index.ts';
import { Ticket } from '../flow-control/ticket.ts';
import type {
  CreateOptions,
  GetOptions,
  ListOptions,
  Preconditions,
  StoreResult,
} from '../storage/types.ts';
import type { ServerWatch } from '../watch/watches.ts';
import type { ServerConnection } from './connections.ts';
import type { RequestKind } from './request-kinds.ts';

export type Phase =
  | 'free'
  /** CPU work for HTTP and authentication. */
  | 'authenticating'
  /** Waits for seats. */
  | 'queued'
  /** CPU work before storage: authorization, decoding, admission. */
  | 'admitting'
  /** Waits for webhooks, quota or other waits outside of the CPU. */
  | 'waiting'
  | 'storing'
  /** CPU work after storage. */
  | 'encoding'
  /** The request has ended, but its storage call is still in flight. */
  | 'abandoned';

/** Storage callbacks, implemented once per server. */
export interface RequestDriver {
  onStored(request: Request, result: StoreResult): void;
  update(request: Request, current: KubeObject): KubeObject | null | string;
}

/** A process generation that never matches, so the completion of background work is ignored. */
export const NO_GENERATION = -1;

/** A request also serves as its storage options, which avoids an allocation per call. */
export class Request implements GetOptions, ListOptions, CreateOptions, Preconditions {
  readonly slot: number;
  readonly ticket: Ticket;
  /** Callbacks for the storage, made once. */
  readonly onStored: (result: StoreResult) => void;
  readonly update: (current: KubeObject) => KubeObject | null | string;
  /** Incremented each time the slot is released. */
  generation = 0;
  phase: Phase = 'free';
  source: ServerRequest | null = null;
  call: ApiCall = NO_CALL;
  user: User = NO_USER;
  /** null for internal deletes, preloaded watches and requests rejected during shutdown. */
  connection: ServerConnection | null = null;
  kind: RequestKind = NO_KIND;
  /** The account charged with the request's CPU time. */
  account: Account | undefined = undefined;
  /** Number of identical calls that the request represents. */
  members = 1;
  /** How many of `members` run concurrently: all for writes and routine calls, otherwise 1. */
  abreast = 1;
  /** How many of its members flow control lets run at the same time. */
  seated = 1;
  /** Deadline of the request's context, set by the client or the server. */
  deadlineNs = Infinity;
  arrivalNs = Number.NaN;
  holdsSeat = false;
  holdsInFlight = false;
  /** Preconditions of an update or a delete; a list's or get's version. */
  uid = 0;
  resourceVersion = 0;
  consistency: ReadConsistency = 'consistent';
  namespace = '';
  labelSelector: LabelSelector | null = null;
  fieldSelector: FieldSelector | null = null;
  only: string | undefined = undefined;
  limit = 0;
  continueAt = 0;
  wantItems = true;
  ttlNs = 0;
  /** Path of the target object. */
  path = '';
  /** The deletecollection request that this delete belongs to. */
  parent: Request | null = null;
  /** Set for watch requests. */
  watch: ServerWatch | null = null;
  /** The objects that a deletecollection deletes. */
  rest: readonly KubeObject[] | null = null;
  /** Current step of a verb that makes several storage calls. */
  step = 0;
  /** Object that the request carries from one step to the next. */
  object: KubeObject | null = null;
  /** For an update, the object version that the webhooks reviewed. */
  reviewed: KubeObject | null = null;
  /** For deletecollection, the next index in `rest`. For an eviction, the attempts so far. */
  next = 0;
  /** For deletecollection, the workers that have not stopped. */
  workers = 0;
  /** True if flow control rejected the request before it reached a handler. */
  isDropped = false;
  // Time spent in each stage.
  authnNs = 0;
  apfNs = DOUBLE_ZERO;
  authzNs = 0;
  admissionNs = 0;
  webhookNs = 0;
  etcdNs = 0;
  cacheNs = DOUBLE_ZERO;
  aggregatedNs = 0;
  encodeNs = 0;
  /** Start time of the current stage. */
  stepNs = Number.NaN;
  // The response.
  code = 0;
  reason = '';
  answer: StoreResult | null = null;
  retryAfterS = 0;
  /** Number of conversion webhook calls made for the response. */
  conversions = 0;
  /** Background garbage collection CPU time caused by the response. */
  garbageNs = DOUBLE_ZERO;
  responseBytes = DOUBLE_ZERO;
  /** The CPU time of the response that is saved if its writes fail. */
  writeNs = DOUBLE_ZERO;
  /** Fires at the deadline, while a list is being encoded. */
  deadlineEvent: EventId = NO_EVENT;
  /** Memory held by a large response. */
  heldKilobytes = 0;

  /** Whether the user is in system:masters, which bypasses authorization. */
  get isOfMaster(): boolean {
    const { connection, user } = this;
    if (connection === null) return user.groups.includes(MASTERS);
    if (connection.mastersAsked !== user) {
      connection.mastersAsked = user;
      connection.isOfMaster = user.groups.includes(MASTERS);
    }
    return connection.isOfMaster;
  }

  constructor(slot: number, driver: RequestDriver) {
    this.slot = slot;
    this.ticket = new Ticket(slot);
    this.onStored = (result) => driver.onStored(this, result);
    this.update = (current) => driver.update(this, current);
  }

  begin(source: ServerRequest, kind: RequestKind, nowNs: number, deadlineNs: number): void {
    const { call } = source;
    this.source = source;
    this.call = call;
    this.user = source.user;
    this.kind = kind;
    this.members = call.members ?? 1;
    this.seated = this.members;
    this.abreast = kind.mutating || call.isRoutine === true ? this.members : 1;
    this.deadlineNs = deadlineNs;
    this.arrivalNs = nowNs;
    this.phase = 'authenticating';
    this.uid = call.uid ?? 0;
    this.resourceVersion = call.resourceVersion ?? 0;
    this.step = 0;
    this.object = null;
    this.next = 0;
    this.parent = null;
    this.connection = null;
    this.path = call.path ?? '';
    this.isDropped = false;
    this.authnNs = 0;
    this.apfNs = 0;
    this.authzNs = 0;
    this.admissionNs = 0;
    this.webhookNs = 0;
    this.etcdNs = 0;
    this.cacheNs = 0;
    this.aggregatedNs = 0;
    this.encodeNs = 0;
    this.stepNs = nowNs;
    this.code = 0;
    this.reason = '';
    this.answer = null;
    this.retryAfterS = 0;
    this.conversions = 0;
    this.garbageNs = 0;
    this.responseBytes = 0;
    this.heldKilobytes = 0;
  }
}

const MASTERS = 'system:masters';
const NO_CALL: ApiCall = { verb: 'get', resource: 'pods' };
const NO_USER: User = { name: '', groups: [], agent: '', authentication: 'x509' };
/** Placeholder that `begin` replaces before any read. */
const NO_KIND = null as unknown as RequestKind;

/** Reusable request slots. Each process start creates a new pool. */
export class RequestPool {
  readonly #driver: RequestDriver;
  readonly #places: Request[] = [];
  readonly #free: number[] = [];

  constructor(driver: RequestDriver) {
    this.#driver = driver;
  }

  take(): Request {
    const free = this.#free.pop();
    if (free !== undefined) return this.#places[free];
    const request = new Request(this.#places.length, this.#driver);
    this.#places.push(request);
    return request;
  }

  give(request: Request): void {
    request.phase = 'free';
    request.source = null;
    request.object = null;
    request.reviewed = null;
    request.answer = null;
    request.parent = null;
    request.watch = null;
    request.rest = null;
    request.generation++;
    this.#free.push(request.slot);
  }

  at(slot: number): Request {
    return this.#places[slot];
  }

  /** All slots, including free ones. */
  get places(): readonly Request[] {
    return this.#places;
  }

  get inUse(): number {
    return this.#places.length - this.#free.length;
  }
}
