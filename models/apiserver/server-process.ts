/**
 * Models the process of one kube-apiserver: its CPU share, its memory and whether it is running.
 */
import type { ComponentScenario } from '../../spec/scenario/index.ts';
import type { Account, Coldness, Host, MemoryId, ProcessDemand } from '../machine/index.ts';
import { RequestAccounts } from './request-accounts.ts';
import type { ReplicaCpu } from './storage/types.ts';

/**
 * The wake-ups of one request, and of one Raft batch, come close together, so they cost this share
 * of evenly spaced ones. Fitted to `fidelity: exact` on 3,000 nodes (`npm run bench -- fidelity`).
 */
const OMITTED_COST_SHARE = 0.5;

export class ServerProcess implements ReplicaCpu {
  readonly name: string;
  readonly host: Host;
  readonly demand: ProcessDemand;
  readonly requestAccounts: RequestAccounts;
  readonly #cpu: number;
  readonly #coldness: Coldness;
  readonly #memory: MemoryId;
  alive = false;
  /** By SIGSTOP. */
  paused = false;
  /** Grows with every start and every end; events of an older life are ignored. */
  life = 0;
  /** Memory that was never given back. */
  #leakedBytes = 0;
  #accountedBytes = 0;
  #isDoomed = false;
  #onOom: () => void = () => {};

  constructor(host: Host, o: ComponentScenario, coldness: Coldness) {
    this.name = o.name;
    this.#coldness = coldness;
    this.host = host;
    const demand = host.addDemand(o.name);
    this.demand = demand;
    this.requestAccounts = new RequestAccounts(demand);
    const { cpuWeight: weight, cpuQuotaCores: quotaCores } = o;
    this.#cpu = host.cpu.process(o.name, { weight, quotaCores, inOrder: true, demand });
    this.#memory = host.memory.process(o.name, {
      demand,
      limitBytes: o.memoryLimitBytes,
      onOomKill: () => {
        this.#isDoomed = true;
        this.#onOom();
      },
    });
  }

  /** The kernel has chosen it; it is killed after what it is in the midst of. */
  onOomKill(listener: () => void): void {
    this.#onOom = listener;
  }

  execute(workNs: number, doneType: number, a: number, b: number, account?: Account): void {
    const { cpu } = this.host;
    const totalNs = this.#coldness.workNs(workNs, cpu.isHeld(this.#cpu));
    this.demand.charge(workNs, totalNs, doneType, account);
    cpu.execute(this.#cpu, totalNs, doneType, a, b);
  }

  omitWakeUps(count: number): void {
    this.demand.wakeUps.add(0, count);
    this.host.cpu.spin(this.#cpu, Math.round(OMITTED_COST_SHARE * this.#coldness.omit(count)));
  }

  /** It stands still, by a signal or with its machine. */
  get isFrozen(): boolean {
    return this.alive && (this.paused || this.host.state === 'paused');
  }

  /** A core is free, so that work begins at once and disturbs nobody. */
  get hasFreeCore(): boolean {
    return this.host.cpu.runnable() < this.host.cpu.cores;
  }

  setMemory(bytes: number): void {
    this.#accountedBytes = bytes;
    if (this.#isDoomed) return;
    this.host.memory.set(this.#memory, bytes + this.#leakedBytes);
  }

  /** So much more is held until the process ends. */
  leak(bytes: number): void {
    if (!this.alive) return;
    this.#leakedBytes += bytes;
    this.demand.memory('leaks').set(this.#leakedBytes);
    this.setMemory(this.#accountedBytes);
  }

  get memoryBytes(): number {
    return this.host.memory.residentBytes(this.#memory);
  }

  start(): void {
    this.alive = true;
    this.paused = false;
    this.life++;
  }

  pause(): void {
    if (!this.alive || this.paused) return;
    this.paused = true;
    this.host.cpu.pause(this.#cpu);
  }

  resume(): void {
    if (!this.paused) return;
    this.paused = false;
    this.host.cpu.resume(this.#cpu);
  }

  kill(): void {
    if (!this.alive) return;
    this.resume();
    this.alive = false;
    this.life++;
    this.host.cpu.drop(this.#cpu);
    this.#leakedBytes = 0;
    this.#isDoomed = false;
    this.setMemory(0);
  }
}
