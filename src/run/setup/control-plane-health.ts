/** Records whether the control plane's processes run and lead, and what more it could lose. */

import {
  type HealthState,
  HealthTrack,
  type Metrics,
  type RunHealth,
} from '../../../engine/metrics/index.ts';
import type { ApiServers } from '../../../models/apiserver/index.ts';
import type { EtcdCluster } from '../../../models/etcd/index.ts';
import type { FaultComponent } from '../../../models/faults/index.ts';
import type { Host } from '../../../models/machine/index.ts';

/** An election takes a lease of 15 s and a few retries. A longer vacancy is an outage. */
const FAILOVER_NS = 30e9;

/** The hosts of a component's replicas. */
interface Replicas {
  readonly all: readonly string[];
  readonly up: readonly string[];
  /** The replicas that it needs to work. */
  readonly needed: number;
}

interface Component {
  readonly name: string;
  /** Users' requests fail without it. */
  readonly servesUsers: boolean;
  replicas(): Replicas;
}

function etcdOf({ name, health }: EtcdCluster): Component {
  const replicas = (): Replicas => {
    const all = health.wanted.map(({ host }) => host.name);
    const withData = health.connected.filter((one) => !one.needsSnapshot && !one.isBeingReplaced);
    const up = withData.map(({ host }) => host.name);
    return { all, up, needed: Math.floor(health.voters.length / 2) + 1 };
  };
  return { name, servesUsers: true, replicas };
}

/** A machine that joins or leaves is not missed. */
function hostsOf(replicas: readonly { readonly process: { readonly host: Host } }[]): string[] {
  return replicas.flatMap(({ process }) =>
    process.host.presence === 'present' ? process.host.name : [],
  );
}

function apiServersOf({ replicas: servers }: ApiServers): Component {
  const replicas = (): Replicas => {
    const up = servers.filter(({ state, process }) => state === 'running' && !process.isFrozen);
    return { all: hostsOf(servers), up: hostsOf(up), needed: 1 };
  };
  return { name: 'kube-apiserver', servesUsers: true, replicas };
}

function runs({ process }: FaultComponent): boolean {
  return process.state === 'running';
}

function electedOf(name: string, members: readonly FaultComponent[]): Component {
  const replicas = () => ({ all: hostsOf(members), up: hostsOf(members.filter(runs)), needed: 1 });
  return { name, servesUsers: false, replicas };
}

/** How many hosts can fail, whichever they are, and leave `needed` of these replicas. */
function hostsToSpare(hosts: readonly string[], needed: number): number {
  const counts = [...new Set(hosts)].map((host) => hosts.filter((one) => one === host).length);
  let [left, spare] = [hosts.length, 0];
  for (const count of counts.sort((a, b) => b - a)) {
    left -= count;
    if (left >= needed) spare++;
  }
  return spare;
}

function setSpare(track: HealthTrack, nowNs: number, value: number, wanted: number): void {
  track.set(nowNs, { state: value < wanted ? 'degraded' : 'healthy', value, wanted });
}

function watchReplicas({ health }: Metrics, components: readonly Component[]): void {
  const processes = components.map(({ name }) => new HealthTrack('processes', name));
  const members = new HealthTrack('redundancy', 'etcd members');
  const hosts = new HealthTrack('redundancy', 'hosts');
  health.onCheck((nowNs) => {
    const sets = components.map(({ replicas }) => replicas());
    sets.forEach(({ all, up }, i) => {
      const ill: HealthState = up.length === 0 && components[i].servesUsers ? 'outage' : 'degraded';
      const state = up.length === all.length ? 'healthy' : ill;
      processes[i].set(nowNs, { state, value: up.length, wanted: all.length });
    });
    const [{ all, up, needed }] = sets;
    setSpare(members, nowNs, Math.max(0, up.length - needed), all.length - needed);
    const least = (of: 'all' | 'up'): number =>
      Math.min(...sets.map((set) => hostsToSpare(set[of], set.needed)));
    setSpare(hosts, nowNs, least('up'), least('all'));
  });
  health.add((window) => [...processes, members, hosts].map((track) => track.record(window)));
}

function watchLeader({ health }: Metrics, name: string, members: readonly FaultComponent[]): void {
  const track = new HealthTrack('leaders', name);
  health.onCheck((nowNs) => {
    const value = members.some((member) => member.isLeader && runs(member)) ? 1 : 0;
    track.set(nowNs, { state: value === 1 ? 'healthy' : 'outage', value, wanted: 1 });
  });
  health.add((window): RunHealth => {
    const { outage, ...record } = track.record(window);
    if (outage === undefined) return record;
    const canElect = outage.recovered || members.some(runs);
    const isFailover = canElect && outage.durationNs <= FAILOVER_NS * outage.periods;
    return isFailover ? { ...record, state: 'degraded', outageNs: [] } : { ...record, outage };
  });
}

/** `etcds` begins with the main cluster. */
export function watchControlPlane(
  metrics: Metrics,
  etcds: readonly EtcdCluster[],
  servers: ApiServers | null = null,
  elected: readonly FaultComponent[] = [],
): void {
  const components = etcds.map(etcdOf);
  if (servers !== null) components.push(apiServersOf(servers));
  const nameOf = ({ name }: FaultComponent): string => name.split('/')[0];
  for (const name of new Set(elected.map(nameOf))) {
    const members = elected.filter((member) => nameOf(member) === name);
    components.push(electedOf(name, members));
    watchLeader(metrics, name, members);
  }
  watchReplicas(metrics, components);
}
