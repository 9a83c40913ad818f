/** Defines the options of a host's CPU and of the processes that use it. */

import type { DistributionSpec } from '../../engine/dist/index.ts';
import type { CalibrationScenario } from '../../spec/scenario/index.ts';
import type { ProcessDemand } from './demand.ts';

export type ProcessId = number;

export interface ProcessOptions {
  /** cgroup cpu.weight, relative to the other processes of the host; > 0. */
  readonly weight?: number;
  /** CFS quota in cores, spent at full speed within each period of 100 ms; Infinity = none. */
  readonly quotaCores?: number;
  /**
   * Schedules jobs like a Go process with GOMAXPROCS threads: one job per core runs, the others
   * wait in FIFO order, and a job is preempted after machine.goPreemptNs. Otherwise all jobs share
   * the CPU equally.
   */
  readonly inOrder?: boolean;
  readonly demand?: ProcessDemand;
}

export interface CpuOptions {
  /** Whole cores, >= 1. */
  readonly cores: number;
  /** Relative CPU speed: work takes 1 / speed as long. Default 1. */
  readonly speed?: number;
  readonly calibration?: CalibrationScenario;
  /** Latency of waking an idle core. Defaults to the constant machine.wakeupNs. */
  readonly wakeup?: DistributionSpec;
}
