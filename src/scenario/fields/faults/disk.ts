/** Scenario fields for disk faults. */
import * as field from '../../schema/field.ts';
import * as need from '../../schema/need.ts';
import { verb } from './target.ts';

export const diskVerbs = {
  stallDisk: verb('Stall all I/O on the disk'),
  slowDisk: verb('Slow the disk down, by `factor` or with a different `fsync`', 'etcd/2'),
  fullDisk: verb('Fill the disk', 'etcd/1'),
};

export const diskVerbsWithDuration: readonly string[] = ['stallDisk', 'slowDisk', 'fullDisk'];
export const diskVerbsWithPart: readonly string[] = ['stallDisk', 'slowDisk', 'fullDisk'];

export const diskOptions = {
  factor: field.number({
    description: 'Multiplier for all disk latencies.',
    default: '1',
    min: '0.001',
    max: '1000000',
    example: '10',
    only: ['slowDisk'],
    needs: need.where('a slowDisk fault that has no fsync', ({ own }) => own.fsync === undefined),
  }),
  fsync: field.distribution('duration', {
    description: 'fsync latency during the fault.',
    example: '{ constant: 25ms }',
    only: ['slowDisk'],
  }),
};
