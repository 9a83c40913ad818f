/** What a condition, such as a compaction, does to a scenario. src/assess tries the conditions. */
import { isNearCollapse } from '../runs/recovery/recovery.ts';
import type { WorkSummary } from '../runs/work.ts';
import { isMiss } from '../verdicts/verdict-order.ts';
import type { Diagnosis, DiskDoubt } from './diagnosis.ts';

export interface ConditionWording {
  /** The name of the condition. */
  readonly label: string;
  /** Completes "the cluster fails", as "if etcd/2 leads" does. */
  readonly when: string;
  /** The assignments that give a run this condition; empty if no field does. */
  readonly set: readonly string[];
  /** What a first line says of its harm, if that leaves the verdict as it is. */
  readonly remark?: string;
  /** For an assumption: the sentence that a first line adds, and how to replace it by a fact. */
  readonly caution?: string;
  readonly hint?: string;
  /** In stored results: the code of a note of their runs that this result replaces. */
  readonly note?: string;
}

export interface ConditionEffect extends Omit<DiskDoubt, 'hasLimits' | 'isUnfinished'> {
  /**
   * `passes`: unlike without it. `is the cause`: the scenario has it, and passes without it.
   * `holds`: nothing differs. `needless`: nothing can differ.
   */
  readonly state:
    | 'fails'
    | 'may fail'
    | 'is slower'
    | 'passes'
    | 'is the cause'
    | 'holds'
    | 'needless'
    | 'unfinished'
    | 'not tried';
  readonly lostWork?: WorkSummary;
  readonly hasLimits?: boolean;
}

export type ConditionResult = ConditionWording & ConditionEffect;

export const NO_DIFFERENCE = { thresholds: [], health: [], durations: [] } as const;

export function isHarmful({ state }: ConditionResult): boolean {
  return state === 'fails' || state === 'may fail';
}

/** For results that an earlier release stored with a rerun on a production disk. */
function productionDiskWording(hasLimits: boolean): ConditionWording {
  const limits = hasLimits ? ', and set etcd.disk.iops and bandwidth' : '';
  return {
    label: 'Disks',
    when: `with a production disk's stalls${hasLimits ? " and gp3's limits" : ''}`,
    set: [],
    caution: 'Real disks may do worse.',
    hint: `To know, give \`wavetank calibrate\` the fsync histogram of a day from etcd's /metrics${limits}.`,
  };
}

export function slowerCpuWording(factor: number): ConditionWording {
  const when = `on CPUs ${factor} times as slow`;
  return {
    label: 'CPUs',
    when,
    set: [],
    caution: `Close to a collapse: it does not recover ${when}.`,
  };
}

function diskResult(doubt: DiskDoubt): ConditionResult {
  const fails = doubt.health.length > 0 || doubt.thresholds.some(({ verdict }) => isMiss(verdict));
  const state = doubt.isUnfinished ? 'unfinished' : fails ? 'fails' : 'is slower';
  return { ...productionDiskWording(doubt.hasLimits), ...doubt, state };
}

/** All results in one form. Two of them have released JSON keys of their own. */
export function conditionResults(diagnosis: Diagnosis | undefined): ConditionResult[] {
  const { conditions = [], recovery, onProductionDisks } = diagnosis ?? {};
  const results = [...conditions];
  if (recovery?.onSlowerCpus && isNearCollapse(recovery))
    results.push({
      ...slowerCpuWording(recovery.onSlowerCpus.factor),
      ...NO_DIFFERENCE,
      state: 'fails',
    });
  if (onProductionDisks) results.push(diskResult(onProductionDisks));
  return results;
}
