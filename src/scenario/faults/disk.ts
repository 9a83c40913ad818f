/** Fault verbs for disks. */
import type { DiskAction } from '../../../spec/scenario/index.ts';
import { distributionNode } from '../schema/print-distribution.ts';
import { partOf, type TargetClass, type VerbSpecs } from './verb.ts';

/** Nodes are not valid targets: their disk I/O is modelled only as part of other latencies. */
const TARGETS: readonly TargetClass[] = ['member', 'members', 'host', 'zone'];

export const diskSpecs: VerbSpecs<DiskAction> = {
  stallDisk: {
    targets: TARGETS,
    read: (fault) => ({ kind: 'stallDisk', target: fault.stallDisk ?? '', ...partOf(fault) }),
  },
  slowDisk: {
    targets: TARGETS,
    read: (fault) => ({
      kind: 'slowDisk',
      target: fault.slowDisk ?? '',
      factor: fault.factor,
      fsync: fault.fsync?.spec ?? null,
      ...partOf(fault),
    }),
    check: (_, { keys, path, checker }) => {
      if (keys.includes('factor') || keys.includes('fsync')) return;
      checker.at(path, 'WT1009', 'slowDisk needs factor or fsync', {
        hint: 'for example factor: 10, or fsync: 25ms',
      });
    },
    print: ({ factor, fsync }) => ({
      factor,
      ...(fsync === null ? {} : { fsync: distributionNode(fsync, 'duration') }),
    }),
  },
  fullDisk: {
    targets: TARGETS,
    read: (fault) => ({ kind: 'fullDisk', target: fault.fullDisk ?? '', ...partOf(fault) }),
  },
};
