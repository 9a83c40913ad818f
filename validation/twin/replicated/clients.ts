/** Runs the loads, agents and nodes of a replicated scenario, and reads the harm that they feel. */
import type { ChildProcess } from 'node:child_process';
import { appendFileSync } from 'node:fs';
import type { Scenario } from '../../../spec/scenario/index.ts';
import { machinesOf, PORT } from '../kubernetes/cluster.ts';
import { LOAD_USER } from '../kubernetes/figures.ts';
import { type CallEvent, loadPlan, startClients } from '../processes/clients.ts';
import type { LoadHarm } from './harm.ts';
import type { RealHosts } from './hosts.ts';

interface ClientEvent extends CallEvent {
  readonly atMs: number;
}

export class RealClients {
  readonly #hosts: RealHosts;
  readonly #events: ClientEvent[] = [];
  readonly #users: ChildProcess;
  readonly #nodesAndAgents: number;

  /** Starts the agents beside the load balancer, and each node group on its own network host. */
  constructor(scenario: Scenario, hosts: RealHosts) {
    const kubernetes = scenario.kubernetes!;
    const machines = machinesOf(kubernetes);
    const agents = kubernetes.agents.flatMap(({ name, count, lists, process }) =>
      Array.from({ length: count }, () => ({ name, lists, election: process?.election })),
    );
    this.#hosts = hosts;
    this.#nodesAndAgents = machines.length + agents.length;
    this.#users = this.#spawn('loadBalancer', {
      agents,
      usesService: kubernetes.apiServer.paths?.podPath !== 'loadBalancer',
      loads: kubernetes.load
        .filter((load) => load.kind === 'requests')
        .map((load) => loadPlan(load, scenario)),
    });
    const proxyToken = hosts.plane.access('system:kube-proxy').token;
    for (const group of kubernetes.nodeGroups) {
      const nodes = machines
        .filter((machine) => machine.group === group.name)
        .map(({ manifest }) => manifest.metadata?.name)
        .map((name) => ({ name, token: hosts.plane.access(`system:node:${name}`).token }));
      this.#spawn(`nodes/${group.name}`, { nodes, proxyToken });
    }
  }

  isReady(): boolean {
    return this.#all('ready').length === this.#nodesAndAgents;
  }

  startLoads(): void {
    this.#users.stdin?.write('\n');
  }

  leasesLost(): number {
    return this.#all('lost').length;
  }

  harmOf(name: string): LoadHarm {
    const isOwn = (event: ClientEvent): boolean => event.name === name;
    const ends = this.#all('end').filter(isOwn);
    const endsMs = new Map(ends.map(({ call, atMs }) => [call, atMs]));
    const timesMs = this.#all('begin')
      .filter(isOwn)
      .map(({ call, atMs }) => (endsMs.get(call) ?? Date.now()) - atMs);
    return {
      name,
      failures: ends.filter(({ error }) => error !== undefined).length,
      longestS: timesMs.reduce((a, b) => Math.max(a, b), 0) / 1e3,
    };
  }

  #all(kind: ClientEvent['kind']): ClientEvent[] {
    return this.#events.filter((event) => event.kind === kind);
  }

  #spawn(host: string, clients: object): ChildProcess {
    const { network } = this.#hosts.etcd;
    const node = network.hosts.findIndex(({ name }) => name === host);
    const server = `https://${network.address(0)}:${PORT}`;
    const plan = { ...this.#hosts.plane.access(LOAD_USER), server, ...clients };
    const prefix = ['nsenter', `--net=${network.namespace(node)}`];
    return startClients(prefix, plan, `clients-${node}.log`, (received) => {
      if (received.kind === 'tick') return;
      const event = { ...received, atMs: Date.now() };
      this.#events.push(event);
      appendFileSync('client-events.log', `${JSON.stringify(event)}\n`);
    });
  }
}
