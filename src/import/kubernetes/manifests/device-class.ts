/** Reads a DeviceClass. Of its CEL selectors, only a test of the driver's name is evaluated. */

import type { Reading } from '../../reader/reading.ts';
import { type Read, seen } from '../../reader/rules.ts';
import type { ObjectSource } from '../../reader/source.ts';
import { text } from '../../reader/values.ts';
import { ANY_OBJECT } from './metadata.ts';

const DRIVER = /device\.driver\s*==\s*["']([^"']+)["']/;

const DEVICE_CLASS = {
  ...ANY_OBJECT,
  spec: { selectors: seen([{ cel: { expression: text } }]), extendedResourceName: text },
};

export interface DeviceClassManifest {
  readonly reading: Reading<Read<typeof DEVICE_CLASS>>;
  readonly name: string;
  readonly driver: string;
  /** Whether it selects only some of its driver's devices. */
  readonly isSelective: boolean;
  /** Pods can also request its devices under this name. */
  readonly extendedName?: string;
}

export function readDeviceClass(source: ObjectSource): DeviceClassManifest {
  const reading = source.read(DEVICE_CLASS);
  const { spec } = reading.value;
  const { name } = source.object;
  const rules = spec?.selectors?.map(({ cel }) => cel?.expression ?? '') ?? [];
  const isSelective = rules.some((rule) => rule.replace(DRIVER, '').trim() !== '');
  if (!isSelective) reading.use(spec, 'selectors');
  const driver = DRIVER.exec(rules.join())?.[1] ?? name;
  return { reading, name, driver, isSelective, extendedName: spec?.extendedResourceName };
}
