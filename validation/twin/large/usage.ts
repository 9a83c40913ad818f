/**
 * Samples the CPU time and memory of all processes, and keeps the rig's own CPU time out of the
 * result. The imitated nodes share the cores with the control plane. If they take a quarter of the
 * cores, the private clock runs a quarter slower. So the control plane can always have the same CPU
 * time per private second.
 */
import { readFileSync } from 'node:fs';
import { availableParallelism, cpus } from 'node:os';
import { type PrivateClock, realNs } from './clock.ts';

const SAMPLE_MS = 200;
/** The clock must not stop while the rig has all cores, as during the set-up. */
const CORRECTION_MIN = 0.25;
const FREE_BYTES_MIN = 500e6;
const TICKS_PER_S = 100;
const PAGE_BYTES = 4096;

/** The group of the nodes, the loads, the load balancer and this process. */
export const RIG = 'rig';

export function availableBytes(): number {
  return 1024 * Number(/MemAvailable: +(\d+)/.exec(readFileSync('/proc/meminfo', 'utf8'))?.[1]);
}

/** The cores that this process may use. */
export function allowedCores(): number[] {
  const hex = /Cpus_allowed:\s+(\S+)/.exec(readFileSync('/proc/self/status', 'utf8'))![1];
  const mask = BigInt(`0x${hex.replaceAll(',', '')}`);
  return [...cpus().keys()].filter((core) => (mask >> BigInt(core)) & 1n);
}

function idleSeconds(): number {
  const all = cpus();
  return allowedCores().reduce((sum, core) => sum + all[core].times.idle / 1000, 0);
}

/** Null if the process has ended. The field numbers are those of proc_pid_stat(5), less one. */
function usageOf(pid: number): { cpuSeconds: number; bytes: number } | null {
  try {
    const fields = readFileSync(`/proc/${pid}/stat`, 'utf8').split(' ').map(Number);
    return { cpuSeconds: (fields[13] + fields[14]) / TICKS_PER_S, bytes: fields[23] * PAGE_BYTES };
  } catch {
    return null;
  }
}

export class Usage {
  /** By group, since `reset`. */
  cpuSeconds: Record<string, number> = {};
  /** Of the largest process of each group, since `reset`. */
  peakBytes: Record<string, number> = {};
  /** Of all processes together, since the start. */
  totalPeakBytes = 0;
  readonly #clock: PrivateClock;
  readonly #processes = new Map<number, { group: string; cpuSeconds: number }>();
  #sampledNs = realNs();
  #resetNs = realNs();
  #idleSecondsAtReset = 0;

  constructor(clock: PrivateClock, onSample: () => void) {
    this.#clock = clock;
    this.add(RIG, process.pid);
    setInterval(() => {
      this.#sample();
      onSample();
    }, SAMPLE_MS).unref();
  }

  add(group: string, pid: number | undefined): void {
    if (pid !== undefined) this.#processes.set(pid, { group, cpuSeconds: 0 });
  }

  reset(): void {
    this.cpuSeconds = {};
    this.peakBytes = {};
    this.#resetNs = realNs();
    this.#idleSecondsAtReset = idleSeconds();
  }

  get realSeconds(): number {
    return (realNs() - this.#resetNs) / 1e9;
  }

  /** The share of the cores that went to unknown processes or to the hypervisor, since `reset`. */
  get foreignShare(): number {
    const known = Object.values(this.cpuSeconds).reduce((sum, seconds) => sum + seconds, 0);
    const idle = idleSeconds() - this.#idleSecondsAtReset;
    return Math.max(0, 1 - (known + idle) / (this.realSeconds * availableParallelism()));
  }

  #sample(): void {
    const ownBefore = this.cpuSeconds[RIG] ?? 0;
    let totalBytes = 0;
    for (const [pid, known] of this.#processes) {
      const usage = usageOf(pid);
      if (usage === null) {
        this.#processes.delete(pid);
        continue;
      }
      const { group } = known;
      this.cpuSeconds[group] = (this.cpuSeconds[group] ?? 0) + usage.cpuSeconds - known.cpuSeconds;
      this.peakBytes[group] = Math.max(this.peakBytes[group] ?? 0, usage.bytes);
      known.cpuSeconds = usage.cpuSeconds;
      totalBytes += usage.bytes;
    }
    this.totalPeakBytes = Math.max(this.totalPeakBytes, totalBytes);
    if (availableBytes() < FREE_BYTES_MIN) throw new Error('the machine ran out of memory');
    const nowNs = realNs();
    const capacitySeconds = (availableParallelism() * (nowNs - this.#sampledNs)) / 1e9;
    const ownShare = (this.cpuSeconds[RIG] - ownBefore) / capacitySeconds;
    this.#sampledNs = nowNs;
    this.#clock.correct(Math.max(CORRECTION_MIN, 1 - ownShare));
  }
}
