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
   * As many jobs as the host has cores run at a time, the others wait in the order in which they
   * came, and one that has run for machine.goPreemptNs goes to their end: the run queue of a Go
   * process with GOMAXPROCS threads. Else all jobs share.
   */
  readonly inOrder?: boolean;
  readonly demand?: ProcessDemand;
}

export interface CpuOptions {
  /** Whole cores, >= 1. */
  readonly cores: number;
  /** Work takes 1 / speed of its CPU time; 1 where absent. */
  readonly speed?: number;
  readonly calibration?: CalibrationScenario;
  /** Latency of a wake-up of an idle core; the constant machine.wakeupNs where absent. */
  readonly wakeup?: DistributionSpec;
}
