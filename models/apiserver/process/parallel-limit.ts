/**
 * Models how many cores the requests of one kube-apiserver can keep busy.
 *
 * A request allocates up to 150 times the size of its object, and changes goroutines several times.
 * Both pass structures that all threads of the Go runtime share (runtime/mcentral.go, mgcsweep.go,
 * proc.go). A thread that sleeps there keeps its processor, so a server stops gaining while its
 * host looks partly idle. The work of requests is therefore one fluid queue with fewer cores than
 * the host has. A request waits for it while it holds its seats.
 *
 * Handshakes and the delivery of events allocate little, and do not count. Nor does a long job
 * after its first time slice, so large lists still fill all cores.
 *
 * A cohort's heartbeats or a group's calls arrive as one job, but stand for calls that are spread
 * in time. In a run that has them, work may therefore use up to a time slice of earlier idle time.
 *
 * Not modelled: a higher GOGC, which raises the limit; throughput that falls beyond the limit.
 *
 * Evidence: validation/many-cores/README.md.
 */
import { type Constants, DOUBLE_ZERO, pow, type Simulation } from '../../../engine/core/index.ts';
import type { ResourceProbe } from '../../../engine/metrics/index.ts';
import type { ModelContext } from '../../../engine/resource/index.ts';
import type { Account } from '../../machine/index.ts';
import { WAIT_NS_MIN } from './runtime-queue.ts';

/** The size of host that `apiserver.parallelShare` is stated for. */
const HOST_CORES = 8;
/** No measurement shows a limit on so small a host. */
const UNLIMITED_CORES_MAX = 4;
const TIME_SLICE_NS = 20e6;

type CurveConstants = Pick<Constants, 'get'>;

/** The cores that requests can keep busy on a host of this size. */
export function parallelCores(constants: CurveConstants, cores: number): number {
  if (cores <= UNLIMITED_CORES_MAX) return cores;
  const growth = pow(cores / HOST_CORES, constants.get('apiserver.parallelExponent'));
  const fitted = HOST_CORES * constants.get('apiserver.parallelShare') * growth;
  return Math.min(cores, Math.max(UNLIMITED_CORES_MAX, fitted));
}

/** The size of host on which requests can keep `busy` cores busy. */
export function coresForParallel(constants: CurveConstants, busy: number): number {
  if (busy <= UNLIMITED_CORES_MAX) return busy;
  const ratio = busy / (HOST_CORES * constants.get('apiserver.parallelShare'));
  return Math.max(busy, HOST_CORES * pow(ratio, 1 / constants.get('apiserver.parallelExponent')));
}

export class ParallelLimit {
  readonly #sim: Simulation;
  readonly #probe: ResourceProbe;
  /** CPU time at speed 1 that passes per unit of time. */
  readonly #rate: number;
  #freeAtNs = DOUBLE_ZERO;
  #idleCreditNs = 0;

  /** Null if the host's own cores are the limit. */
  static of(ctx: ModelContext, name: string, cores: number, speed: number): ParallelLimit | null {
    const usable = parallelCores(ctx.constants, cores);
    return usable < cores ? new ParallelLimit(ctx, name, usable * speed) : null;
  }

  private constructor({ sim, metrics }: ModelContext, name: string, rate: number) {
    this.#sim = sim;
    this.#rate = rate;
    this.#probe = metrics.resource(`${name}/allocator`, 'lock', 1, { kind: 'go-runtime', name });
  }

  /** For a run in which one job can stand for many calls (docs/models/fidelity.md). */
  spreadGroupedWork(): void {
    this.#idleCreditNs = TIME_SLICE_NS;
  }

  /** What a request that starts now has to wait; 0 if that is short. */
  get waitNs(): number {
    const waitNs = this.#freeAtNs - this.#sim.nowNs;
    return waitNs < WAIT_NS_MIN ? 0 : waitNs;
  }

  add(workNs: number, account?: Account): void {
    if (account?.cause === 'handshakes' || account?.cause === 'event delivery') return;
    const { nowNs } = this.#sim;
    const waitNs = Math.max(0, this.#freeAtNs - nowNs);
    const serviceNs = Math.round(Math.min(workNs, TIME_SLICE_NS) / this.#rate);
    this.#probe.served(1, serviceNs, waitNs);
    this.#freeAtNs = Math.max(this.#freeAtNs, nowNs - this.#idleCreditNs) + serviceNs;
  }

  reset(): void {
    this.#freeAtNs = 0;
  }
}
