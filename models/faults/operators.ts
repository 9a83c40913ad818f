/** Runs kubectl cordon, uncordon and drain on nodes. Each command is a separate process. */
import { NS_PER_S, type Process } from '../../engine/core/index.ts';
import type { FaultAction } from '../../spec/scenario/index.ts';
import { type ApiClient, kubectl, kubectlClient } from '../client-go/index.ts';
import { loadHost } from '../workload/index.ts';
import type { FaultHandlers } from './handler.ts';
import { kubernetesOf, nodeNamesOf } from './targets.ts';
import type { FaultWorld } from './world.ts';

export const operatorFaults: FaultHandlers<'cordon' | 'uncordon' | 'drain'> = {
  cordon: ({ target, part }, world) => {
    const nodes = nodeNamesOf(target, world, part);
    new Commands(world, nodes, ['cordon'], nodes.length).start();
    return () => new Commands(world, nodes, ['uncordon'], nodes.length).start();
  },

  uncordon: ({ target, part }, world) => {
    const nodes = nodeNamesOf(target, world, part);
    new Commands(world, nodes, ['uncordon'], nodes.length).start();
    return null;
  },

  drain: (action, world, _, fault) => {
    const nodes = nodeNamesOf(action.target, world, action.part);
    const step = kubernetesOf(world).steps.ofDrain(action);
    step?.begin();
    if (step !== undefined) world.ends.set(fault, () => step.isFinished);
    const ends = new Map(nodes.map((node) => [node, step?.part(`${node} is not drained`)]));
    if (nodes.length === 0) step?.part('')('');
    const ended = (node: string, error: string): void => {
      ends.get(node)?.(error);
      ends.delete(node);
    };
    const commands = new Commands(world, nodes, drainOf(action), action.parallel, ended);
    commands.start();
    return () => {
      for (const [node, end] of ends) end?.(`the fault ended before ${node} was drained`);
      const begun = commands.stop();
      new Commands(world, begun, ['uncordon'], begun.length).start();
    };
  },
};

function drainOf(action: Extract<FaultAction, { kind: 'drain' }>): string[] {
  const command = ['drain'];
  if (action.force) command.push('--force');
  if (action.ignoreDaemonSets) command.push('--ignore-daemonsets');
  if (action.disableEviction) command.push('--disable-eviction');
  if (!Number.isNaN(action.graceNs)) {
    command.push(`--grace-period=${Math.round(action.graceNs / NS_PER_S)}`);
  }
  return command;
}

/** Called when the command for a node exits. `error` is '' for a success. */
type Ended = (node: string, error: string) => void;

/** Runs one kubectl command per node, at most `parallel` at a time. */
class Commands {
  readonly #world: FaultWorld;
  readonly #nodes: readonly string[];
  readonly #command: readonly string[];
  readonly #parallel: number;
  readonly #ended: Ended | undefined;
  #begun = 0;
  #isStopped = false;

  constructor(
    world: FaultWorld,
    nodes: readonly string[],
    command: readonly string[],
    parallel: number,
    ended?: Ended,
  ) {
    this.#ended = ended;
    this.#world = world;
    this.#nodes = nodes;
    this.#command = command;
    this.#parallel = parallel;
  }

  start(): void {
    for (let i = 0; i < this.#parallel; i++) this.#next();
  }

  /** Aborts running commands and starts no more. Returns the nodes whose command had started. */
  stop(): readonly string[] {
    this.#isStopped = true;
    return this.#nodes.slice(0, this.#begun);
  }

  #next(): void {
    if (this.#begun >= this.#nodes.length) return;
    const node = this.#nodes[this.#begun++];
    const { library, apiAddresses } = kubernetesOf(this.#world);
    const { sim } = this.#world.ctx;
    const [verb, ...flags] = this.#command;
    const name = `kubectl/${verb}-${node}-${sim.nowNs}`;
    const client = library.client(kubectlClient(name, loadHost, apiAddresses));
    client.stop();
    const command = kubectl(sim, client, [verb, node, ...flags], ({ failures, error }) => {
      this.#ended?.(node, error);
      this.#world.event(verb, node, failures === 0 ? '' : `${failures} requests were refused`);
      this.#next();
    });
    sim.spawn(name, this.#untilStopped(command, client, node));
  }

  *#untilStopped(command: Process, client: ApiClient, node: string): Process {
    for (const step of command) {
      yield step;
      if (!this.#isStopped) continue;
      client.stop();
      this.#world.event(this.#command[0], node, 'broken off');
      return;
    }
  }
}
