/** Reads a ResourceSlice. Its devices are only counted, and each serves one pod. */

import { notModelled, unread } from '../../reader/rules.ts';
import type { ObjectSource } from '../../reader/source.ts';
import { count, text } from '../../reader/values.ts';
import { ANY_OBJECT } from './metadata.ts';

const TRAITS = {
  consumesCounters: notModelled('consumesCounters of devices', { bias: 'optimistic' }),
  allowMultipleAllocations: notModelled('allowMultipleAllocations of devices', {
    standard: [false],
    bias: 'pessimistic',
  }),
  taints: notModelled('a taint of a device', { bias: 'optimistic' }),
};

const RESOURCE_SLICE = {
  ...ANY_OBJECT,
  spec: {
    nodeName: text,
    driver: text,
    pool: { name: text, generation: count, resourceSliceCount: unread(1) },
    devices: [{ ...TRAITS, name: text, basic: TRAITS }],
  },
};

export interface DeviceSlice {
  readonly node: string;
  readonly driver: string;
  readonly pool: string;
  readonly generation: number;
  readonly devices: number;
}

export function readSlice(source: ObjectSource): DeviceSlice | undefined {
  const reading = source.read(RESOURCE_SLICE);
  const { nodeName: node, driver = '', pool, devices = [] } = reading.value.spec ?? {};
  const { name = '', generation = 0 } = pool ?? {};
  if (node) return { node, driver, pool: name, generation, devices: devices.length };
  const reason = 'devices that belong to no single node are not modelled and are skipped';
  reading.omit(reading.value, 'spec', reason);
  return undefined;
}
