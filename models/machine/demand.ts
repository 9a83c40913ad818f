/**
 * Accounts for one process's CPU time and peak memory by cause. Models keep their accounts and add
 * to them, so recording allocates nothing and schedules no event.
 */
import { DOUBLE_ZERO, NS_PER_S, type Simulation } from '../../engine/core/index.ts';
import type { ControlPlaneComponent } from '../../spec/scenario/index.ts';
import {
  CPU_CAUSES,
  type CpuCause,
  causeOfEvent,
  MEMORY_CAUSES,
  type MemoryCause,
} from './demand-causes.ts';

export interface CauseDemand {
  readonly cause: string;
  /** A resource, a client and verb, or a work queue; '' if the cause is not divided. */
  readonly detail: string;
  /** CPU: mean cores. Memory: bytes at the peak. */
  readonly amount: number;
  /** CPU: per second. Memory: at the peak. */
  readonly count: number;
  /** What `count` counts; '' if the cause has no count. */
  readonly counted: string;
  /** Relists only: the copied objects of all those lists, and their buffers if not streamed. */
  readonly copyBytes?: number;
  readonly bufferBytes?: number;
}

/** The causes sum to the replica's mean CPU use, and to its peak resident memory. */
export interface ReplicaDemand {
  readonly component: ControlPlaneComponent;
  readonly instance: string;
  readonly cpu: readonly CauseDemand[];
  readonly memory: readonly CauseDemand[];
  /** API server: CPU seconds at speed 1 if all its watches listed again, by resource. */
  readonly relists?: readonly CauseDemand[];
  /** Utilization of each client-side rate limiter of the process. */
  readonly rateLimits?: readonly CauseDemand[];
  /** No call waited for a rate limiter or drained one for long, so higher limits change nothing. */
  readonly isUnthrottled?: true;
}

export class Account {
  readonly cause: string;
  readonly detail: string;
  readonly counted: string;
  /** CPU: ns since the warm-up, at speed 1. Memory: bytes now. */
  amount = 0;
  count = 0;
  peakAmount = 0;
  peakCount = 0;

  constructor(cause: string, detail: string, counted: string) {
    this.cause = cause;
    this.detail = detail;
    this.counted = counted;
  }

  add(amount: number, count: number): void {
    this.amount += amount;
    this.count += count;
  }

  set(amount: number, count = 0): void {
    this.amount = amount;
    this.count = count;
  }
}

class Accounts {
  readonly all: Account[] = [];
  readonly #byCause = new Map<string, Map<string, Account>>();

  get(cause: string, detail: string, counted: string): Account {
    const known = this.#byCause.get(cause)?.get(detail);
    if (known !== undefined) return known;
    const account = new Account(cause, detail, counted);
    this.#byCause.set(cause, (this.#byCause.get(cause) ?? new Map()).set(detail, account));
    this.all.push(account);
    return account;
  }
}

export class ProcessDemand {
  readonly #sim: Simulation;
  readonly #cpu = new Accounts();
  readonly #memory = new Accounts();
  readonly #rateLimits = new Accounts();
  /** By event type. */
  readonly #byEvent: (Account | null)[] = [];
  readonly wakeUps = this.cpu('wake-ups');
  readonly #unexplained = this.memory('unexplained');
  readonly #mapped = this.memory('mapped database');
  /** Set by an API server, and called once at the end of the run. */
  relists: () => CauseDemand[] = () => [];
  /** Also counts the warm-up. */
  wasThrottled = false;
  #usedNs = DOUBLE_ZERO;
  #residentBytes = 0;
  #peakBytes = 0;

  constructor(sim: Simulation) {
    this.#sim = sim;
  }

  cpu(cause: CpuCause, detail = ''): Account {
    return this.#cpu.get(cause, detail, CPU_CAUSES[cause]);
  }

  /** Returns a memory account. Update it before the process reports its memory to the host. */
  memory(cause: MemoryCause, detail = ''): Account {
    return this.#memory.get(cause, detail, MEMORY_CAUSES[cause]);
  }

  /** Records a CPU job. `totalNs` is `workNs` plus the cost of waking the process. */
  charge(workNs: number, totalNs: number, doneType: number, account?: Account, jobs = 1): void {
    const to = account ?? this.#byEvent[doneType] ?? this.#accountOfEvent(doneType);
    to.add(workNs, to.counted === 'jobs' ? jobs : 0);
    if (totalNs - workNs >= 1) this.wakeUps.add(totalNs - workNs, 1);
  }

  #accountOfEvent(type: number): Account {
    const account = this.cpu(causeOfEvent(this.#sim.typeName(type)));
    // Filling the gap keeps V8 from storing the array as a dictionary.
    while (this.#byEvent.length < type) this.#byEvent.push(null);
    this.#byEvent[type] = account;
    return account;
  }

  /**
   * Records a call through a rate limiter that refills one token in `tokenNs`. A throttled
   * controller merges its updates and drops Events, but must still create and delete each object.
   */
  onLimitedCall(
    client: string,
    tokenNs: number,
    { verb, resource }: { readonly verb: string; readonly resource: string },
  ): void {
    this.#countCall('all calls', client, tokenNs);
    if ((verb !== 'create' && verb !== 'delete') || resource === 'events') return;
    this.#countCall('required calls', client, tokenNs);
  }

  /** A product, unlike a sum, can be repeated exactly for another rate. */
  #countCall(cause: string, client: string, tokenNs: number): void {
    const account = this.#rateLimits.get(cause, client, 'requests');
    account.set(tokenNs * (account.count + 1), account.count + 1);
  }

  /** Adds CPU time that the process has actually received from its host. */
  onCpuUsed(ns: number): void {
    this.#usedNs += ns;
  }

  /** `modelledBytes` is the sum of the models' accounts, or 0 when the process has ended. */
  onMemory(modelledBytes: number, unexplainedBytes: number, mappedBytes: number): void {
    if (modelledBytes === 0) for (const account of this.#memory.all) account.set(0);
    this.#unexplained.set(unexplainedBytes);
    this.#mapped.set(mappedBytes);
    this.#residentBytes = modelledBytes + unexplainedBytes + mappedBytes;
    if (this.#residentBytes > this.#peakBytes) this.#recordPeak();
  }

  #recordPeak(): void {
    this.#peakBytes = this.#residentBytes;
    for (const account of this.#memory.all) {
      account.peakAmount = account.amount;
      account.peakCount = account.count;
    }
  }

  /** Discards the warm-up. */
  reset(): void {
    this.#usedNs = 0;
    for (const account of [...this.#cpu.all, ...this.#rateLimits.all]) account.set(0);
    this.#recordPeak();
  }

  /**
   * Splits the CPU time actually used among its causes, in proportion to the work submitted. The
   * submitted work alone would ignore the host's speed and include jobs that are still queued.
   */
  cpuCauses(measuredNs: number, cpuFactor: number): CauseDemand[] {
    const cores = this.#usedNs / measuredNs;
    const charged = this.#cpu.all.filter(({ amount }) => amount >= 1);
    const chargedNs = charged.reduce((sum, { amount }) => sum + amount, 0);
    const causes = charged.map(({ cause, detail, counted, amount, count }) => ({
      cause,
      detail,
      counted,
      amount: (cores / cpuFactor) * (amount / chargedNs),
      count: (count * NS_PER_S) / measuredNs,
    }));
    if (cpuFactor === 1) return causes;
    const amount = cores - cores / cpuFactor;
    return [...causes, { cause: 'unexplained', detail: '', counted: '', amount, count: 0 }];
  }

  rateLimits(measuredNs: number): CauseDemand[] {
    return this.#rateLimits.all.map(({ cause, detail, counted, amount, count }) => ({
      cause,
      detail,
      counted,
      amount: amount / measuredNs,
      count: (count * NS_PER_S) / measuredNs,
    }));
  }

  memoryCauses(): CauseDemand[] {
    return this.#memory.all
      .filter(({ peakAmount }) => peakAmount !== 0)
      .map(({ cause, detail, counted, peakAmount: amount, peakCount: count }) => ({
        cause,
        detail,
        counted,
        amount,
        count,
      }));
  }
}
