/** Migrates the answer that a manifest stores. */
import type { ConditionEffect, ConditionResult } from '../../analyze/causes/conditions.ts';
import type { Diagnosis } from '../../analyze/causes/diagnosis.ts';
import { isMiss } from '../../analyze/verdicts/verdict-order.ts';
import { formatSeconds } from '../../output/format.ts';
import type { StoredAnswer } from '../stored-answer.ts';
import type { Before } from './before.ts';

/** The rerun of 0.7.0 and 0.8.0 on a disk with the stalls and the limits of a production disk. */
interface ProductionDisks extends Omit<ConditionEffect, 'state'> {
  /** False if only stalls were added. */
  readonly hasLimits: boolean;
  /** The longest stall of an hour, if it outlasts the election timeout. */
  readonly stallSeconds?: number;
  readonly isUnfinished?: true;
}

function diskCondition({
  hasLimits,
  stallSeconds,
  isUnfinished,
  ...effect
}: ProductionDisks): ConditionResult {
  const fails =
    effect.health.length > 0 || effect.thresholds.some(({ verdict }) => isMiss(verdict));
  const stall = stallSeconds
    ? `An fsync of ${formatSeconds(stallSeconds)} can start an election once an hour`
    : '';
  const limits = hasLimits ? ', and set etcd.disk.iops and bandwidth' : '';
  return {
    ...effect,
    state: isUnfinished ? 'unfinished' : fails ? 'fails' : 'is slower',
    label: 'Disks',
    when: `with a production disk's stalls${hasLimits ? " and gp3's limits" : ''}`,
    set: [],
    caution: stall ? `${stall} on real disks.` : 'Real disks may do worse.',
    hint: `To know, give \`wavetank calibrate\` the fsync histogram of a day from etcd's /metrics${limits}.`,
  };
}

function migrateDiagnosis({
  onProductionDisks,
  ...diagnosis
}: Diagnosis & { readonly onProductionDisks?: ProductionDisks }): Diagnosis {
  if (onProductionDisks === undefined) return diagnosis;
  const conditions = [...(diagnosis.conditions ?? []), diskCondition(onProductionDisks)];
  return { ...diagnosis, conditions };
}

/** Up to 0.7.0, `leaders` had a sentence for each placement of the etcd leader. */
export function migrateAnswer(
  stored: Before<StoredAnswer, 'assessed'> & {
    readonly remarks: { readonly leaders?: readonly string[] };
  },
): StoredAnswer {
  const { leaders = [], ...remarks } = stored.remarks;
  return {
    tried: stored.tried.map((one) => ({ ...one, diagnosis: migrateDiagnosis(one.diagnosis) })),
    assessed: stored.assessed ?? [],
    remarks: { ...remarks, conclusion: [remarks.conclusion, ...leaders].filter(Boolean).join(' ') },
  };
}
