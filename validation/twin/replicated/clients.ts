/** Builds and drives clients/main.go, which runs loads, agents and heartbeats with client-go. */
import { type ChildProcess, execFileSync, spawn } from 'node:child_process';
import { appendFileSync, openSync } from 'node:fs';
import { createInterface } from 'node:readline';
import { fileURLToPath } from 'node:url';
import { resourceOf } from '../../../models/workload/objects.ts';
import type { LoadScenario, Scenario } from '../../../spec/scenario/index.ts';
import { ENVIRONMENT } from '../etcd/programs.ts';
import { machinesOf, PORT } from '../kubernetes/cluster.ts';
import { LOAD_USER } from '../kubernetes/figures.ts';
import { collectionOf, dataOf, manifestsOf } from '../kubernetes/manifests.ts';
import type { LoadHarm } from './harm.ts';
import type { RealHosts } from './hosts.ts';

const SOURCE = fileURLToPath(new URL('clients', import.meta.url));
const PROGRAM = fileURLToPath(new URL('../../../build/twin-clients', import.meta.url));

interface ClientEvent {
  /** A node or an agent is `ready`, an agent has `lost` its lease, or a call begins or ends. */
  readonly kind: 'ready' | 'lost' | 'begin' | 'end';
  readonly name: string;
  readonly call: number;
  readonly error?: string;
  readonly atMs: number;
}

export function buildClients(): void {
  execFileSync('go', ['build', '-buildvcs=false', '-gcflags=all=-dwarf=false', '-o', PROGRAM], {
    cwd: SOURCE,
    env: { ...process.env, CGO_ENABLED: '0' },
  });
}

type Requests = Extract<LoadScenario, { readonly kind: 'requests' }>;

function requestOf({ name, verb, resource, bytes }: Requests, { kubernetes }: Scenario): object {
  if (verb === 'create') {
    const object = { metadata: { generateName: `${name}-` }, ...dataOf(resource, bytes) };
    return {
      method: 'POST',
      path: collectionOf(resource, 'default'),
      body: JSON.stringify(object),
    };
  }
  const set = kubernetes!.objects.find((one) => resourceOf(one).name === resource)!;
  const [target] = manifestsOf(set, 0);
  return { method: 'GET', path: `${target.collection}/${target.name}` };
}

function planOf(load: Requests, scenario: Scenario): object {
  const { name, startNs, stopNs, client } = load;
  const periodNs = Math.round(1e9 / load.ratePerSecond);
  return {
    ...requestOf(load, scenario),
    name,
    startNs,
    periodNs,
    calls: Math.ceil((Math.min(stopNs, scenario.horizonNs) - startNs) / periodNs),
    clients: client?.count,
    // Infinity becomes null in JSON, which is no timeout in Go.
    timeoutNs: client?.timeoutNs,
  };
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
        .map((load) => planOf(load, scenario)),
    });
    for (const group of kubernetes.nodeGroups) {
      const nodes = machines
        .filter((machine) => machine.group === group.name)
        .map(({ manifest }) => manifest.metadata?.name)
        .map((name) => ({ name, token: hosts.plane.access(`system:node:${name}`).token }));
      this.#spawn(`nodes/${group.name}`, { nodes });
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
    const plan = JSON.stringify({ ...this.#hosts.plane.access(LOAD_USER), server, ...clients });
    const child = spawn('nsenter', [`--net=${network.namespace(node)}`, PROGRAM, plan], {
      env: ENVIRONMENT,
      stdio: ['pipe', 'pipe', openSync(`clients-${node}.log`, 'w')],
    });
    child.once('exit', (code) => {
      throw new Error(`the clients exited with ${code}. Set TWIN_LOGS to keep their log`);
    });
    createInterface(child.stdout!).on('line', (line) => {
      const event: ClientEvent = { ...JSON.parse(line), atMs: Date.now() };
      this.#events.push(event);
      appendFileSync('client-events.log', `${JSON.stringify(event)}\n`);
    });
    return child;
  }
}
