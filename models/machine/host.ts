/** Models a host: its cores, memory, disks, clocks and zone, and whether it is up. */
import { assert } from '../../engine/core/index.ts';
import type { ModelContext } from '../../engine/resource/index.ts';
import {
  type CalibrationScenario,
  componentOfProcess,
  type HostScenario,
} from '../../spec/scenario/index.ts';
import { Clock } from './clock.ts';
import { Cpu } from './cpu.ts';
import { ProcessDemand, type ReplicaDemand } from './demand.ts';
import { Disk } from './disk.ts';
import { Writeback } from './disk-writeback.ts';
import { Memory } from './memory.ts';

export type HostState = 'up' | 'down' | 'paused';

export class Host {
  readonly name: string;
  readonly zone: string;
  readonly cpu: Cpu;
  readonly memory: Memory;
  readonly clock: Clock;
  readonly disks: readonly Disk[];
  /** In a replacement, a machine is 'surplus' while it joins or leaves, and else may not exist. */
  presence: 'present' | 'surplus' | 'absent' = 'present';
  private readonly listeners: ((state: HostState) => void)[] = [];
  private readonly ctx: ModelContext;
  private readonly calibration: CalibrationScenario | undefined;
  private readonly demands = new Map<string, ProcessDemand>();
  private readonly writebacks = new Map<Disk, Writeback>();
  private due: (() => void)[] = [];
  private current: HostState = 'up';

  constructor(ctx: ModelContext, name: string, o: HostScenario, calibration?: CalibrationScenario) {
    this.name = name;
    this.ctx = ctx;
    this.calibration = calibration;
    this.zone = o.zone;
    this.cpu = new Cpu(ctx, `${name}/cpu`, { cores: o.cores, speed: o.cpuSpeed, calibration });
    this.memory = new Memory(ctx, `${name}/memory`, o.memoryBytes, calibration);
    this.clock = new Clock(ctx, `${name}/clock`, o.clock);
    this.disks = o.disks.map((disk) => new Disk(ctx, `${name}/disk/${disk.name}`, disk));
  }

  disk(name: string): Disk {
    const found = this.disks.find((disk) => disk.options.name === name);
    if (found === undefined) assert(false, `host ${this.name} has no disk ${name}`);
    return found;
  }

  /** Starts buffered writes to a disk, and returns the function that ends them. */
  writeBuffered(disk: Disk, bytesPerSecond: number): () => void {
    const writeback = this.writebacks.get(disk) ?? new Writeback(this.ctx, this, disk);
    this.writebacks.set(disk, writeback);
    return writeback.addWriter(bytesPerSecond);
  }

  /** Creates the CPU and memory accounting of a process. */
  addDemand(process: string): ProcessDemand {
    const demand = new ProcessDemand(this.ctx.sim);
    this.demands.set(process, demand);
    return demand;
  }

  /** CPU and memory use of the host's control plane replicas by cause, excluding the warm-up. */
  demand(): ReplicaDemand[] {
    const { sim, metrics } = this.ctx;
    const measuredNs = (sim.finished ? sim.horizonNs : sim.nowNs) - metrics.options.warmupNs;
    return [...this.demands].flatMap(([instance, demand]) => {
      const component = componentOfProcess(instance);
      if (component === undefined || measuredNs <= 0) return [];
      const cpuFactor = this.calibration?.components[component].cpuFactor ?? 1;
      const cpu = demand.cpuCauses(measuredNs, cpuFactor);
      return {
        component,
        instance,
        cpu,
        memory: demand.memoryCauses(),
        relists: demand.relists(),
        rateLimits: demand.rateLimits(measuredNs),
        ...(!demand.wasThrottled && { isUnthrottled: true as const }),
      };
    });
  }

  get state(): HostState {
    return this.current;
  }

  /** Called after every change of state. The network and the processes of the host follow it. */
  onState(listener: (state: HostState) => void): void {
    this.listeners.push(listener);
  }

  /** Runs `step` now, or when the paused host resumes. Drops it if the host is or goes down. */
  whenRunning(step: () => void): void {
    if (this.current === 'up') step();
    else if (this.current === 'paused') this.due.push(step);
  }

  /** Pauses every process on the host (VM pause, live migration). The clocks keep running. */
  pause(): void {
    if (this.current !== 'up') return;
    this.cpu.freeze();
    this.enter('paused');
  }

  resume(): void {
    if (this.current !== 'paused') return;
    this.cpu.thaw();
    this.enter('up');
  }

  /** Simulates a power failure. State listeners must kill their own processes. */
  crash(): void {
    if (this.current === 'down') return;
    if (this.current === 'paused') this.cpu.thaw();
    this.enter('down');
  }

  boot(): void {
    if (this.current === 'down') this.enter('up');
  }

  private enter(state: HostState): void {
    this.current = state;
    for (const listener of this.listeners) listener(state);
    for (const step of this.due.splice(0)) this.whenRunning(step);
  }
}
