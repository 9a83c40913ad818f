/** Collects the handlers, one per verb, from the files for each topic. */
import type { FaultAction } from '../../spec/scenario/index.ts';
import { clockFaults } from './clock.ts';
import { credentialFaults } from './credentials.ts';
import { disasterFaults } from './disaster.ts';
import { diskFaults } from './disk.ts';
import { environmentFaults } from './environment-faults.ts';
import { etcdFaults } from './etcd.ts';
import type { FaultHandler, FaultHandlers } from './handler.ts';
import { networkFaults } from './network.ts';
import { processFaults } from './process.ts';
import { restartFaults } from './restarts.ts';

const handlers: FaultHandlers<FaultAction['kind']> = {
  ...processFaults,
  ...restartFaults,
  ...diskFaults,
  ...networkFaults,
  ...clockFaults,
  ...credentialFaults,
  ...etcdFaults,
  ...environmentFaults,
  ...disasterFaults,
};

export function handlerOf(action: FaultAction): FaultHandler<FaultAction> {
  // The cast is safe, because a handler is only called with an action of its own kind.
  return handlers[action.kind] as FaultHandler<FaultAction>;
}
