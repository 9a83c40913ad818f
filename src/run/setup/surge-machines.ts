/** Adds the machines that a roll by replacement will create. They are absent until then. */
import type { Scenario } from '../../../spec/scenario/index.ts';

interface Placed {
  readonly name: string;
  readonly host: string;
}

/** Each new machine is like the one that it replaces. `names` is from `surgeNames`. */
export function withSurgeMachines(
  scenario: Scenario,
  names: ReadonlyMap<string, string>,
): Scenario {
  const { kubernetes, etcd, hosts, network } = scenario;
  if (kubernetes === null || names.size === 0) return scenario;
  const next = (name: string): string => names.get(name) ?? name;
  const both = (name: string): string[] => [...new Set([name, next(name)])];
  const copies = <T extends Placed>(all: readonly T[]): T[] =>
    all
      .filter(({ name }) => names.has(name))
      .map((one) => ({ ...one, name: next(one.name), host: next(one.host) }));
  const doubled = <T extends { readonly replicas: readonly Placed[] }>(part: T): T => ({
    ...part,
    replicas: [...part.replicas, ...copies(part.replicas)],
  });
  const { apiServer, scheduler, controllerManager, cloud } = kubernetes;
  const joining = [...etcd.joining, ...copies([...etcd.members, ...etcd.joining])];
  const replicas = doubled(apiServer).replicas.map((server) => {
    const all = server.etcdMembers.flatMap(both);
    const local = [...etcd.members, ...joining].find(({ host }) => host === server.host);
    const isLocal = local !== undefined && server.etcdMembers.length === 1;
    return { ...server, etcdMembers: isLocal ? [local.name] : all };
  });
  // Even a single machine can be replaced only behind an endpoint that outlives it.
  const loadBalancer = apiServer.loadBalancer === 'none' ? 'loadBalancer' : apiServer.loadBalancer;
  const added = hosts.filter(({ name }) => names.has(name));
  const pairs = network.pairs.flatMap((pair) =>
    both(pair.between[0]).flatMap((a) =>
      both(pair.between[1]).map((b) => ({ ...pair, between: [a, b] as const })),
    ),
  );
  return {
    ...scenario,
    hosts: [...hosts, ...added.map((host) => ({ ...host, name: next(host.name) }))],
    network: { ...network, pairs },
    etcd: { ...etcd, joining },
    kubernetes: {
      ...kubernetes,
      apiServer: {
        ...apiServer,
        replicas,
        loadBalancer,
        absentReplicas: apiServer.replicas.length,
      },
      scheduler: doubled(scheduler),
      controllerManager: doubled(controllerManager),
      cloud: cloud && doubled(cloud),
    },
  };
}
