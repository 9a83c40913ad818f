/** Names the machines that a roll by replacement adds, and their processes. */
import type { Scenario } from './index.ts';

/**
 * Maps each control-plane host, and each process on one, to the name of its replacement. The
 * numbers continue after the highest in use. Empty if no fault adds a machine.
 */
export function surgeNames(scenario: Scenario): ReadonlyMap<string, string> {
  const { kubernetes, etcd, hosts, faults, randomFaults = [] } = scenario;
  const surges = [...faults, ...randomFaults].some(
    ({ action }) => action.kind === 'restart' && action.maxSurge === 1,
  );
  if (kubernetes === null || !surges) return new Map();
  const { apiServer, scheduler, controllerManager, cloud } = kubernetes;
  const planes = hosts.map(({ name }) => name).filter((name) => /^control-plane\/\d+$/.test(name));
  const members = [...etcd.members, ...etcd.joining];
  const replicas = [apiServer, scheduler, controllerManager, cloud].flatMap(
    (one) => one?.replicas ?? [],
  );
  const processes = [...members, ...replicas].filter(({ host }) => planes.includes(host));
  const numberOf = (name: string): number => Number(name.split('/')[1]);
  const offset = 1 + Math.max(...[...planes, ...members.map(({ name }) => name)].map(numberOf));
  return new Map(
    [...planes, ...processes.map(({ name }) => name)]
      .flatMap((name) => [name, name.replace(/^etcd\//, 'etcd-events/')])
      .map((name) => [name, `${name.split('/')[0]}/${numberOf(name) + offset}`]),
  );
}

/** The name in the scenario of a host or process of a run. */
export function declaredName(scenario: Scenario, name: string): string {
  return [...surgeNames(scenario)].find(([, added]) => added === name)?.[0] ?? name;
}
