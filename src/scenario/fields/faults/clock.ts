/** Scenario fields for clock faults. */
import * as field from '../../schema/field.ts';
import { verb } from './target.ts';

export const clockVerbs = {
  clockStep: verb('Step the wall clock by `by`, and back again after `for`', 'etcd/1'),
  clockDrift: verb('Change the clock rate by `rate`', 'etcd/1'),
  ntp: verb("Make the host's NTP server wrong by `offset`", 'control-plane-0'),
};

export const clockVerbsWithDuration: readonly string[] = ['clockDrift', 'ntp'];
export const clockVerbsWithPart: readonly string[] = ['clockStep', 'clockDrift', 'ntp'];

export const clockOptions = {
  by: field.duration({
    description: 'Size of the step. Negative values step back.',
    min: '-100d',
    max: '100d',
    example: '-600ms',
    only: ['clockStep'],
  }),
  rate: field.ppm({
    description: 'Clock rate error during the fault.',
    min: '-500000ppm',
    max: '1000000ppm',
    example: '200ppm',
    only: ['clockDrift'],
  }),
  offset: field.duration({
    description: 'How far the NTP server is ahead of true time. Negative means behind.',
    min: '-100d',
    max: '100d',
    example: '10m',
    only: ['ntp'],
  }),
};
