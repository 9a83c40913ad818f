/**
 * The diagnosis of one point: what broke, why, and what to change. It is plain data, computed once
 * with the summary. Every command and format renders it, and none derives its own.
 */
import type { Verdict } from '../verdicts/thresholds.ts';
import type { Cause } from './cause.ts';
import type { HealthSignal } from './health-signal.ts';
import type { Room } from './room.ts';

export interface Diagnosis {
  /** The worst verdict of the thresholds; null without thresholds. */
  readonly verdict: Verdict | null;
  /** What the cluster's users depend on, worst first. Healthy signals are included. */
  readonly health: readonly HealthSignal[];
  /**
   * Why a threshold missed or health suffered, most important first. It is empty if nothing missed.
   * Several causes mean that the evidence is mixed, or that events coincide.
   */
  readonly causes: readonly Cause[];
  /** The fullest bounded resource; null if something missed. */
  readonly room: Room | null;
}
