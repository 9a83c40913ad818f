/** Resolves the network, and checks the ends of its pairs. */
import {
  ALL_NODES,
  CONTROL_PLANE,
  groupEnd,
  type NetworkScenario,
} from '../../../spec/scenario/index.ts';
import type { FaultWorldNames } from '../faults/verb.ts';
import type { BaseValue } from '../fields/scenario.ts';
import type { Checker } from '../reader/checker.ts';

export const CLIENT_HOST = 'client';

interface NetworkNames extends FaultWorldNames {
  readonly clientHost: string;
}

export function networkOf(
  network: BaseValue['network'],
  { etcd, hosts, kubernetes, clientHost }: NetworkNames,
  checker: Checker,
): NetworkScenario {
  const groups = kubernetes?.nodeGroups ?? [];
  const ofServers = [
    ...etcd.members.map(({ name }) => name),
    ...hosts.map(({ name }) => name),
    ...hosts.map(({ zone }) => zone),
    ...(kubernetes ? [CONTROL_PLANE] : []),
  ];
  const ofNodes = [
    ...(kubernetes ? [ALL_NODES] : []),
    ...groups.map(groupEnd),
    ...groups.flatMap(({ zones }) => zones).filter((zone) => !ofServers.includes(zone)),
  ];
  const names = [...ofServers, ...ofNodes, CLIENT_HOST];
  const pairs = network.pairs.map((pair, i) => {
    for (const name of pair.between) {
      if (name === '' || names.includes(name)) continue;
      const message = `there is no host, member or zone ${name}`;
      checker.unknown(`network.pairs[${i}].between`, message, name, names);
    }
    const isOfClients = pair.between.some((name) => name === clientHost || ofNodes.includes(name));
    return {
      between: pair.between,
      rtt: pair.rtt?.spec ?? (isOfClients ? network.clientRtt.spec : network.peerRtt.spec),
      bandwidthBytesPerSecond: pair.bandwidth ?? network.bandwidth,
      lossProbability: pair.loss ?? (isOfClients ? undefined : network.peerLoss) ?? network.loss,
    };
  });
  return {
    peerRtt: network.peerRtt.spec,
    clientRtt: network.clientRtt.spec,
    bandwidthBytesPerSecond: network.bandwidth,
    lossProbability: network.loss,
    ...(network.peerLoss !== undefined && { peerLossProbability: network.peerLoss }),
    ...(network.congestionControl === 'bbr' && { congestionControl: 'bbr' }),
    pairs,
  };
}

/** Whether any link loses packets. */
export function hasLoss({
  lossProbability,
  peerLossProbability = 0,
  pairs,
}: NetworkScenario): boolean {
  return (
    lossProbability > 0 || peerLossProbability > 0 || pairs.some((pair) => pair.lossProbability > 0)
  );
}
