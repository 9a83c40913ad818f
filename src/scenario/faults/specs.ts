/** Lists all fault verbs. */
import type { FaultAction } from '../../../spec/scenario/index.ts';
import { clockSpecs } from './clock.ts';
import { credentialSpecs } from './credentials.ts';
import { disasterSpecs } from './disaster.ts';
import { diskSpecs } from './disk.ts';
import { etcdSpecs } from './etcd.ts';
import { networkSpecs } from './network.ts';
import { processSpecs } from './process.ts';
import type { VerbSpec, VerbSpecs } from './verb.ts';
import { worldSpecs } from './world.ts';

const specs: VerbSpecs<FaultAction> = {
  ...processSpecs,
  ...diskSpecs,
  ...networkSpecs,
  ...clockSpecs,
  ...credentialSpecs,
  ...etcdSpecs,
  ...worldSpecs,
  ...disasterSpecs,
};

/** Returns the functions that parse, validate and print a fault type. */
export function specOf(verb: FaultAction['kind']): VerbSpec<FaultAction> {
  // The cast is safe: callers pass each entry only actions of its own kind.
  return specs[verb] as VerbSpec<FaultAction>;
}
