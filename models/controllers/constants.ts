/**
 * Defines the controllers' CPU times on one core. In a small cluster most of it comes from cold CPU
 * caches in many mostly idle goroutines; in a large one, from the scans in scan-costs.ts.
 */
import type { ConstantEntry } from '../../engine/core/index.ts';
import type { ControllerEnvironment } from './environment.ts';

const WALK = 'order of magnitude of a sync in Go: lister reads, deep copies, comparison';

export const controllerConstants: readonly ConstantEntry[] = [
  {
    name: 'controllers.coldNs',
    value: 130_000,
    unit: 'ns',
    low: 60_000,
    high: 200_000,
    mark: 'fitted',
    source:
      'validation/control-plane: CPU of kube-controller-manager under churn of hundreds of ' +
      'pods; extra cost of the first work after 1 ms idle, like etcd.coldNs',
  },
  {
    name: 'controllers.cacheColdNs',
    value: 35_000,
    unit: 'ns',
    low: 15_000,
    high: 60_000,
    mark: 'fitted',
    source:
      'validation/twin/large: steady state of 1,000 and 5,000 nodes; as controllers.coldNs, for ' +
      'an event of an informer, before any controller syncs',
  },
  idle('controllers.timersNs', 10.5e6, 'ns', 'CPU per second of the timers of idle controllers'),
  idle('controllers.memoryBytes', 46e6, 'bytes', 'memory of idle controllers'),
  idle('controllers.crdMemoryBytes', 110e3, 'bytes', 'memory of the informer of one CRD'),
  entry('controllers.syncNs', 60_000, 10_000, 500_000, WALK),
  entry('controllers.nodeHealthNs', 12_000, 3_000, 60_000, 'one node of a monitoring pass'),
  fitted('controllers.podNs', 700, 'one pod of a list that is filtered and counted'),
  fitted('controllers.ownPodNs', 1_900, 'one pod that is claimed by its owner'),
  fitted('controllers.daemonNodeNs', 33_000, 'one node of a DaemonSet sync'),
  fitted('controllers.endpointNs', 14_000, 'build, hash, compare and place one endpoint'),
  fitted('controllers.revisionNs', 850_000, 'the revisions and the status of a StatefulSet'),
];

function entry(
  name: string,
  value: number,
  low: number,
  high: number,
  source: string,
): ConstantEntry {
  return { name, value, unit: 'ns', low, high, mark: 'estimate', source };
}

function idle(name: string, value: number, unit: 'ns' | 'bytes', what: string): ConstantEntry {
  const source = `validation/own-cluster/unit-costs.md: ${what}`;
  return { ...entry(name, value, value / 2, 2 * value, source), unit, mark: 'measured' };
}

function fitted(name: string, value: number, what: string): ConstantEntry {
  const source = `validation/control-plane: syncs.csv; ${what}`;
  return { ...entry(name, value, value / 2, 2 * value, source), mark: 'fitted' };
}

export function cost(env: ControllerEnvironment, name: string): number {
  return env.constants.get(name);
}
