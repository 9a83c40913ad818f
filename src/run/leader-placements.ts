/** Finds the etcd members that would give different results as the leader. */
import { compareText } from '../../engine/core/index.ts';
import { pairBetween } from '../../models/network/index.ts';
import type { Scenario } from '../../spec/scenario/index.ts';
import { networkHosts } from './setup/network-hosts.ts';

/** Returns a signature per voter. Voters with equal signatures are interchangeable as leader. */
function voterTraits(scenario: Scenario): string[] {
  const { etcd, hosts, network } = scenario;
  const voters = etcd.members.filter(({ learner }) => !learner);
  // The members come first, in their order.
  const ends = networkHosts(scenario);
  const clients = ends.filter(({ client }) => client);
  return voters.map((member, i) => {
    const host = hosts.find(({ name }) => name === member.host);
    const disks = [member.walDisk, member.backendDisk].map((disk) => ({
      ...host?.disks.find(({ name }) => name === disk),
      name: '',
    }));
    const peers = ends.slice(0, voters.length).filter((_, other) => other !== i);
    const paths = [...peers, ...clients].map((end) => {
      const pair = pairBetween(network.pairs, ends[i], end);
      const rtt = pair?.rtt ?? (end.client ? network.clientRtt : network.peerRtt);
      const { lossProbability, bandwidthBytesPerSecond } = pair ?? network;
      const peerLoss = pair || end.client ? undefined : network.peerLossProbability;
      return JSON.stringify([
        end.client,
        rtt,
        peerLoss ?? lossProbability,
        bandwidthBytesPerSecond,
      ]);
    });
    // Core counts are left out: a member beside an API server has more by default.
    const cpu = [host?.cpuSpeed, member.cpuQuotaCores];
    return JSON.stringify([disks, cpu, paths.sort(compareText)]);
  });
}

function choosesLeader({ etcd, faults, warmupNs }: Scenario): boolean {
  return (
    etcd.firstLeader !== undefined ||
    faults.some(({ action, atNs }) => action.kind === 'moveLeader' && atNs <= warmupNs)
  );
}

/**
 * Returns the index of one voter for each kind that differs from etcd/0 in disk, CPU or distance.
 * The list is empty if the scenario chooses its leader.
 */
export function otherLeaders(scenario: Scenario): number[] {
  if (choosesLeader(scenario)) return [];
  const traits = voterTraits(scenario);
  return [...traits.keys()].filter((i) => i > 0 && traits.indexOf(traits[i]) === i);
}

/** Returns the scenario with this first leader, or the same object if that changes nothing. */
export function withLeader(scenario: Scenario, firstLeader: number): Scenario {
  const traits = voterTraits(scenario);
  if (choosesLeader(scenario) || (traits[firstLeader] ?? traits[0]) === traits[0]) return scenario;
  return { ...scenario, etcd: { ...scenario.etcd, firstLeader } };
}
