/** Runs CPU jobs with callbacks on a replica. All are dropped when the process exits. */
import type { Simulation } from '../../../engine/core/index.ts';
import type { Account } from '../../machine/index.ts';
import type { ReplicaCpu } from './types.ts';

export class CpuTasks {
  readonly #sim: Simulation;
  readonly #cpu: ReplicaCpu;
  readonly #type: number;
  readonly #delayType: number;
  #tasks: ((() => void) | null)[] = [];
  #free: number[] = [];
  #life = 0;

  constructor(sim: Simulation, cpu: ReplicaCpu, name: string) {
    this.#sim = sim;
    this.#cpu = cpu;
    this.#type = sim.eventType(`${name}/task`, (slot, life) => this.#run(slot, life));
    this.#delayType = sim.eventType(`${name}/delay`, (slot, life) => this.#run(slot, life));
  }

  /** Calls `task` after `workNs` of CPU time on one core. */
  run(workNs: number, task: () => void, account?: Account): void {
    this.#cpu.execute(workNs, this.#type, this.#take(task), this.#life, account);
  }

  /** Like `run`, for a goroutine that must be woken first. */
  wake(workNs: number, task: () => void, account?: Account): void {
    const { runtime } = this.#cpu;
    if (runtime) runtime.wake(1, () => this.run(workNs, task, account));
    else this.run(workNs, task, account);
  }

  /** Like `run`, for a chain of goroutines that makes `trips` through the run queue. */
  chain(workNs: number, trips: number, task: () => void): void {
    const slot = this.#take(task);
    this.#cpu.execute(workNs, this.#type, slot, this.#life, undefined, trips, Math.round(trips));
  }

  /** Calls `task` after a delay, without using CPU. */
  after(delayNs: number, task: () => void): void {
    this.#sim.schedule(Math.round(delayNs), this.#delayType, this.#take(task), this.#life);
  }

  /** Cancels all pending tasks. */
  reset(): void {
    this.#life++;
    this.#tasks = [];
    this.#free = [];
  }

  #take(task: () => void): number {
    const slot = this.#free.pop() ?? this.#tasks.length;
    this.#tasks[slot] = task;
    return slot;
  }

  #run(slot: number, life: number): void {
    if (life !== this.#life) return;
    const task = this.#tasks[slot];
    this.#tasks[slot] = null;
    this.#free.push(slot);
    if (task !== null) task();
  }
}
