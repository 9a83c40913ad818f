/** The defaults of scenarios that must repeat a run: a measurement, or a stored result. */

import { REFERENCE_CPU_SPEED } from '../fields/cpu-speed.ts';
import { NEVER } from '../fields/etcd.ts';
import type { BaseValue } from '../fields/scenario.ts';
import type { Checker } from '../reader/checker.ts';

const FORMER_HORIZON_NS = 60e9;

export function withOtherDefaults(base: BaseValue, checker: Checker): BaseValue {
  const { atReference, hasFormerDefaults } = checker.reader.options;
  if (!atReference && !hasFormerDefaults) return base;
  const { cpuSpeed = REFERENCE_CPU_SPEED, etcd } = base;
  const hasFormerHorizon = hasFormerDefaults && checker.nodeAt('horizon') === undefined;
  return {
    ...base,
    horizon: hasFormerHorizon ? FORMER_HORIZON_NS : base.horizon,
    cpuSpeed,
    etcd: { ...etcd, compactionAt: etcd.compactionAt ?? NEVER },
  };
}
