/**
 * k3s runs etcd, the API server, the scheduler and the controller manager of a host in one process.
 * When one of them ends, for example a controller that lost its lease, all of them end, and systemd
 * starts them again. After SIGTERM, the process waits only for etcd, which drains no clients.
 */
import type { ModelContext } from '../../../engine/resource/index.ts';
import type { ApiServers } from '../../../models/apiserver/index.ts';
import {
  type ClientLibrary,
  type ComponentProcess,
  electorTimeoutNs,
  type LeaderElector,
} from '../../../models/client-go/index.ts';
import type { EtcdCluster } from '../../../models/etcd/index.ts';
import type { FaultComponent } from '../../../models/faults/index.ts';
import { minorVersion, type User } from '../../../spec/objects/index.ts';
import {
  distributionFacts,
  type KubernetesScenario,
  type LeaderElectionScenario,
} from '../../../spec/scenario/index.ts';

/** rancher/wrangler pkg/leader/leader.go. The --leader-elect flags do not change these. */
const ELECTION: LeaderElectionScenario = {
  enabled: true,
  leaseDurationNs: 45e9,
  renewDeadlineNs: 30e9,
  retryPeriodNs: 2e9,
  releaseOnExit: false,
};
/** Short, because the real API server starts only after the defragmentation. */
const TEST_INTERVAL_NS = 100e6;
const USER: User = {
  name: 'system:k3s-supervisor',
  groups: ['system:masters'],
  agent: 'k3s',
  authentication: 'x509',
};

export interface K3sCandidate {
  readonly process: ComponentProcess;
  readonly elector: LeaderElector;
}

/** Each server is a candidate for the lease of k3s's own controllers. */
export function k3sCandidates(library: ClientLibrary, servers: ApiServers): K3sCandidate[] {
  return servers.replicas.map((server, i) => {
    const name = `k3s/${i}`;
    const { host } = server.process;
    const limits = { cpuWeight: 100, cpuQuotaCores: Infinity, memoryLimitBytes: Infinity };
    const process = library.process(host, { name, supervisor: 'systemd', idleBytes: 0, ...limits });
    const options = {
      name: `${name}/election`,
      user: USER,
      networkHost: host.name,
      qps: Infinity,
      burst: 1,
      timeoutNs: electorTimeoutNs(ELECTION),
      servers: [server.name],
    };
    const client = library.client(options, process);
    const elector = library.elector({
      process,
      client,
      election: ELECTION,
      lease: 'k3s',
      onStartedLeading: () => {},
    });
    process.onStart(() => elector.start(false));
    return { process, elector };
  });
}

/** k3s defragments its member as soon as that serves (pkg/etcd/etcd.go `Test`). */
function defragmentAtStart(
  sim: ModelContext['sim'],
  etcd: EtcdCluster,
  member: EtcdCluster['members'][number],
): void {
  const testType = sim.eventType(`${member.name}/k3s/test`, (incarnation) => {
    if (!member.isUp || !member.process.isCurrent(incarnation)) return;
    if (member.isReady) member.maintenance.defrag();
    else sim.schedule(TEST_INTERVAL_NS, testType, incarnation);
  });
  etcd.onProcess((index, change) => {
    if (index === member.index && change === 'started')
      sim.schedule(TEST_INTERVAL_NS, testType, member.process.incarnation);
  });
}

export function joinProcesses(
  { sim, constants }: ModelContext,
  etcd: EtcdCluster,
  servers: ApiServers,
  components: readonly Pick<FaultComponent, 'process'>[],
  { distribution, version }: KubernetesScenario,
): void {
  const { handsOverSince = Infinity } = distributionFacts(distribution);
  const onSignal = minorVersion(version) >= handsOverSince ? 'handOver' : 'exit';
  const restartNs = Math.round(constants.get('component.systemdRestartNs'));
  const reviveType = sim.eventType('k3s/revive', (index) => etcd.revive(index));
  for (const server of servers.replicas) {
    const { host } = server.process;
    const processes = components.map(({ process }) => process).filter((one) => one.host === host);
    const members = etcd.members.filter((member) => member.host === host);
    for (const member of members) member.onSignal = onSignal;
    for (const member of members) defragmentAtStart(sim, etcd, member);
    let isEnding = false;
    // Exit in a separate event, because one component can stop while another is mid-operation.
    const exitType = sim.eventType(`${host.name}/k3s/exit`, () => {
      if (host.state !== 'down') {
        for (const process of processes) process.exit('k3s exited');
        server.kill();
        for (const { index } of members.filter(({ isUp }) => isUp)) {
          etcd.exit(index);
          sim.schedule(restartNs, reviveType, index);
        }
      }
      isEnding = false;
    });
    const end = (): void => {
      if (isEnding) return;
      isEnding = true;
      sim.schedule(0, exitType);
    };
    for (const process of processes) process.onStop(end);
    // k3s starts its API server only after etcd, so the server cannot time out before that.
    server.onStop(() => {
      if (members.every(({ isListening }) => isListening)) end();
    });
    etcd.onProcess((index, change) => {
      if (change !== 'started' && etcd.members[index].host === host) end();
    });
  }
}
