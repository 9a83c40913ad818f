/** Reads a ResourceClaim or its template, of resource.k8s.io v1beta1 to v1. */

import { inert, type Read, seen } from '../../reader/rules.ts';
import type { ObjectSource } from '../../reader/source.ts';
import { choice, count, flag, text } from '../../reader/values.ts';
import { ANY_OBJECT, METADATA } from './metadata.ts';

const WANTED = {
  name: inert,
  deviceClassName: text,
  count,
  allocationMode: choice('ExactCount', 'All'),
  adminAccess: flag,
  selectors: seen([{}]),
  capacity: seen({}),
};
const REQUEST = { ...WANTED, exactly: WANTED, firstAvailable: [WANTED] };
const DEVICES = { requests: [REQUEST], constraints: seen([{}]) };
const CLAIM = { ...ANY_OBJECT, spec: { devices: DEVICES } };
const TEMPLATE = { ...ANY_OBJECT, spec: { metadata: METADATA, spec: CLAIM.spec } };

export type DeviceRequest = Read<typeof REQUEST>;
export type DeviceClaim = Read<typeof DEVICES>;

export function readDeviceClaim(source: ObjectSource): DeviceClaim {
  const isTemplate = source.object.kind === 'ResourceClaimTemplate';
  const claim = isTemplate ? source.read(TEMPLATE).value.spec : source.read(CLAIM).value;
  const devices = claim?.spec?.devices ?? {};
  for (const { firstAvailable = [] } of devices.requests ?? [])
    source.reading?.ignore(firstAvailable, ...[...firstAvailable.keys()].slice(1));
  return devices;
}
