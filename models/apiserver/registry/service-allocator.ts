/**
 * Models how a server allocates the cluster IPs and node ports of Services (kubernetes
 * pkg/registry/core/service). It holds a lock while it waits for etcd, so it creates one Service at
 * a time, however many cores it has.
 *
 * Node ports, and cluster IPs up to 1.33, are bits of one etcd value that all servers read and
 * replace (allocator/storage/storage.go `tryUpdate`). From 1.33, a server creates an IPAddress by a
 * request to itself (ipallocator/cidrallocator.go `AllocateNextService`). If the range of node
 * ports is full, the create fails with 500 (storage/alloc.go `initNodePorts`).
 *
 * Not modelled: a full range of addresses, dual stack, changes of a Service's type, undoing a
 * failed create, and the watchers and request metrics of IPAddresses.
 */
import type { ModelContext } from '../../../engine/resource/index.ts';
import { minorVersion, type Service } from '../../../spec/objects/index.ts';
import type { Request } from '../request/request.ts';
import { refuse } from '../request/request-waits.ts';
import type { CpuTasks } from '../storage/cpu-tasks.ts';
import { storeResult } from '../storage/results.ts';
import type { RawChange, ReplicaStorage, StoreDone } from '../storage/types.ts';
import { type NodePorts, nodePortsOf } from './node-ports.ts';

/** The first minor versions with MultiCIDRServiceAllocator and DisableAllocatorDualWrite. */
const IP_ADDRESS_MINOR = 33;
const NO_BITMAP_MINOR = 34;
/** One bit per address of an assumed /16, and per port of the default range. */
const IP_BITMAP = { verb: 'update', name: '/registry/ranges/serviceips', bytes: 8192 } as const;
const PORT_BITMAP = {
  verb: 'update',
  name: '/registry/ranges/servicenodeports',
  bytes: 346,
} as const;
const IP_ADDRESS_BYTES = 550;
/** The delay of a loopback socket. The goroutine that it wakes joins the run queue. */
const LOOPBACK_NS = 20_000;

type Step = (done: StoreDone) => void;

/** Runs the steps in order, until one fails. */
function inOrder([first, ...rest]: readonly Step[]): Step {
  if (first === undefined) return (done) => done(storeResult('ok'));
  return (done) => first((result) => (result.code === 'ok' ? inOrder(rest)(done) : done(result)));
}

/** The first entry of `queue` holds the lock. */
function locked(queue: (() => void)[], step: Step): Step {
  return (done) => {
    const run = (): void =>
      step((result) => {
        queue.shift();
        queue[0]?.();
        done(result);
      });
    if (queue.push(run) === 1) run();
  };
}

export class ServiceAllocator {
  readonly #storage: ReplicaStorage;
  readonly #metrics: ModelContext['metrics'];
  readonly #tasks: CpuTasks;
  readonly #minor: number;
  readonly #nodePorts: NodePorts;
  /** CPU time of a loopback request: the client sends, the server reads, the handler runs. */
  readonly #requestNs: readonly number[];
  /** The server responds, the client reads. */
  readonly #responseNs: readonly number[];
  readonly #ipLock: (() => void)[] = [];
  readonly #portLock: (() => void)[] = [];

  constructor(
    { constants, metrics }: Pick<ModelContext, 'constants' | 'metrics'>,
    storage: ReplicaStorage,
    tasks: CpuTasks,
    version: string,
    nodePorts: NodePorts,
  ) {
    this.#nodePorts = nodePorts;
    this.#storage = storage;
    this.#metrics = metrics;
    this.#tasks = tasks;
    this.#minor = minorVersion(version);
    const get = (name: string): number => constants.get(`apiserver.${name}`);
    const messageNs = get('responseNs');
    this.#requestNs = [messageNs, get('httpNs'), get('admissionNs') + get('createFieldsNs')];
    this.#responseNs = [messageNs, messageNs];
  }

  /** Frees the locks when a new process starts. */
  reset(): void {
    this.#ipLock.length = this.#portLock.length = 0;
  }

  /** Allocates for a Service that will be created, or releases after one was deleted. */
  change(verb: 'create' | 'delete', service: Service, request: Request, done: StoreDone): void {
    const { meta, spec } = service;
    const { deadlineNs, account } = request;
    const write =
      (change: Omit<RawChange, 'deadlineNs'>): Step =>
      (then) =>
        this.#storage.writeRaw({ ...change, deadlineNs }, then);
    const steps: Step[] = [];
    if (!spec.headless && spec.type !== 'ExternalName') {
      if (this.#minor >= IP_ADDRESS_MINOR) {
        const name = `/registry/ipaddresses/${meta.path}`;
        const call = this.#overLoopback(write({ verb, name, bytes: IP_ADDRESS_BYTES }), account);
        steps.push(verb === 'create' ? locked(this.#ipLock, call) : call);
      }
      if (this.#minor < NO_BITMAP_MINOR) steps.push(locked(this.#ipLock, write(IP_BITMAP)));
    }
    const ports = nodePortsOf(service);
    if (ports > 0 && verb === 'create') steps.push(this.#takePorts(service, request));
    else if (ports > 0) this.#nodePorts.release(service);
    for (let i = 0; i < ports; i++) steps.push(locked(this.#portLock, write(PORT_BITMAP)));
    inOrder(steps)(done);
  }

  #takePorts(service: Service, request: Request): Step {
    return (done) => {
      const fits = this.#nodePorts.take(service);
      if (!fits) refuse(request, this.#metrics.waits.place('node-ports'));
      done(storeResult(fits ? 'ok' : 'internal'));
    };
  }

  #overLoopback(write: Step, account: Request['account']): Step {
    const tasks = this.#tasks;
    const work =
      (ns: number): Step =>
      (done) =>
        tasks.after(LOOPBACK_NS, () => tasks.wake(ns, () => done(storeResult('ok')), account));
    return inOrder([...this.#requestNs.map(work), write, ...this.#responseNs.map(work)]);
  }
}
