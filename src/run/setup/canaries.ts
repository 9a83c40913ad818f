/**
 * Puts canaries on every API server, so that no result depends on which clients a fault meets.
 * Each server begins with a user, a pod, and a pod that holds a leader lease.
 */
import type { ApiServers } from '../../../models/apiserver/index.ts';
import {
  type ClientLibrary,
  type ClientOptions,
  electorTimeoutNs,
  type LeaderElector,
} from '../../../models/client-go/index.ts';
import type { EtcdCluster } from '../../../models/etcd/index.ts';
import { Host } from '../../../models/machine/index.ts';
import { CANARY_PERIOD_NS, Canary, loadHost } from '../../../models/workload/index.ts';
import { clusterAdmin, type Lease, type User } from '../../../spec/objects/index.ts';
import type { LeaderElectionScenario } from '../../../spec/scenario/index.ts';
import { IDEAL_CLOCK } from '../../scenario/resolve/build.ts';
import type { CanaryResults } from '../result.ts';
import type { ClientPaths } from './client-paths.ts';

interface CanaryPlace {
  readonly library: ClientLibrary;
  readonly servers: ApiServers;
  readonly etcd: EtcdCluster;
  readonly paths: ClientPaths;
}

const NAME = 'canary';
const POD_USER: User = {
  ...clusterAdmin(NAME),
  name: `system:serviceaccount:default:${NAME}`,
  groups: ['system:serviceaccounts', 'system:serviceaccounts:default', 'system:authenticated'],
};
/** The defaults of client-go and controller-runtime. */
const ELECTION: LeaderElectionScenario = {
  enabled: true,
  leaseDurationNs: 15e9,
  renewDeadlineNs: 10e9,
  retryPeriodNs: 2e9,
  releaseOnExit: false,
};

function optionsOf(role: 'user' | 'pod' | 'leader', paths: ClientPaths): ClientOptions {
  return {
    name: `${NAME}/${role}`,
    user: role === 'user' ? clusterAdmin(NAME) : POD_USER,
    servers: role === 'user' ? paths.users : paths.pods,
    networkHost: loadHost,
    qps: Infinity,
    burst: 1,
    timeoutNs: role === 'leader' ? electorTimeoutNs(ELECTION) : Infinity,
  };
}

function createLeaders({ library, paths }: CanaryPlace, turns: readonly number[]): LeaderElector[] {
  const machine = { name: NAME, cores: 1, memoryBytes: Infinity, zone: '', disks: [] };
  const host = new Host(library.ctx, NAME, { ...machine, clock: IDEAL_CLOCK });
  return turns.map((turn, i) => {
    const process = library.process(host, {
      name: `${NAME}/${i}`,
      supervisor: 'kubelet',
      cpuWeight: 100,
      cpuQuotaCores: Infinity,
      memoryLimitBytes: Infinity,
    });
    const elector = library.elector({
      process,
      client: library.spreadClient(optionsOf('leader', paths), turn, process),
      election: ELECTION,
      lease: `${NAME}-${i}`,
      onStartedLeading: () => {},
    });
    process.onStart(() => elector.start(false));
    return elector;
  });
}

export class Canaries {
  readonly #place: CanaryPlace;
  readonly #clients: readonly Canary[];
  readonly #leaders: readonly LeaderElector[];
  /** The periods in which each server and member did not serve. */
  readonly #down = new Map<string, { host: string; down: [number, number][] }>();
  #sampledNs = 0;

  constructor(place: CanaryPlace) {
    const { library, servers, paths } = place;
    const turns = servers.replicas
      .filter(({ process }) => process.host.presence !== 'absent')
      .map((_, i, all) => i / all.length);
    this.#place = place;
    this.#clients = (['user', 'pod'] as const).flatMap((path) =>
      turns.map(
        (turn, i) =>
          new Canary(library, library.spreadClient(optionsOf(path, paths), turn), path, i),
      ),
    );
    this.#leaders = createLeaders(place, turns);
  }

  initialLeases(): Lease[] {
    return [
      ...this.#clients.map(({ object }) => object),
      ...this.#leaders.map((one) => one.initialLease()),
    ];
  }

  start(): void {
    const { sim } = this.#place.library.ctx;
    const { length } = this.#clients;
    const gapNs = Math.round(CANARY_PERIOD_NS / length);
    const writeType = sim.eventType('canary/write', (index) => {
      this.#clients[index].write();
      this.#sample(sim.nowNs);
      sim.schedule(gapNs, writeType, (index + 1) % length);
    });
    sim.schedule(gapNs, writeType, 0);
    for (const client of this.#clients) client.watch();
    for (const leader of this.#leaders) leader.start(true);
  }

  #sample(nowNs: number): void {
    const { servers, etcd } = this.#place;
    const note = (name: string, host: string, serves: boolean): void => {
      const { down = [] } = this.#down.get(name) ?? {};
      this.#down.set(name, { host, down });
      if (serves) return;
      const last = down.at(-1);
      if (last?.[1] === this.#sampledNs) last[1] = nowNs;
      else down.push([this.#sampledNs, nowNs]);
    };
    for (const { name, process, isReady } of servers.replicas)
      note(name, process.host.name, isReady && !process.isFrozen);
    const { connected } = etcd.health;
    for (const member of etcd.members)
      note(member.name, member.host.name, connected.includes(member));
    this.#sampledNs = nowNs;
  }

  results(): CanaryResults {
    return {
      clients: this.#clients.map((one) => one.record()),
      servers: [...this.#down].map(([name, record]) => ({ name, ...record })),
    };
  }
}
