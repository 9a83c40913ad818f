/**
 * Models KubePrism, the balancer on each Talos machine. It prefers the server of its own machine,
 * which has the lowest latency. It does not retry a connection that fails.
 *
 * Each server has a score, and is used while that is not negative. A check or a connection that
 * fails takes a point, and a check that passes adds one. The checks only connect, so a server
 * without etcd passes them.
 *
 * Not modelled: the ranking of remote servers by latency, round robin, a second address of the same
 * server, and the TCP user timeout of 30 s.
 *
 * Sources: siderolabs/go-loadbalancer loadbalancer/target.go and upstream/upstream.go; Talos
 * pkg/machinery/constants.
 */
import type { Simulation } from '../../../engine/core/index.ts';
import type { HostId } from '../../network/index.ts';
import { type Dialer, TLS_TIMEOUT_NS } from './dialer.ts';
import type { EndpointPort } from './endpoint-port.ts';
import { type ApiRoute, existing } from './route.ts';

const CHECK_NS = 20e9;
const DIAL_TIMEOUT_NS = 15e9;
const SCORE_MAX = 3;

interface Machine {
  readonly index: number;
  readonly hostId: HostId;
  readonly scores: number[];
}

export class KubePrism implements ApiRoute {
  readonly connectRetries = 0;
  /** The client is connected to KubePrism, and gives up its handshake before KubePrism gives up. */
  readonly connectTimeoutNs = TLS_TIMEOUT_NS;
  readonly #sim: Simulation;
  readonly #ports: readonly EndpointPort[];
  readonly #machines: Machine[] = [];
  readonly #byClient = new Map<HostId | Dialer, Machine>();
  readonly #timeoutType: number;

  constructor(sim: Simulation, ports: readonly EndpointPort[]) {
    this.#sim = sim;
    this.#ports = ports;
    this.#timeoutType = sim.eventType('kube-prism/timeout', (machine, server) =>
      score(this.#machines[machine], server, -1),
    );
    const checkType: number = sim.eventType('kube-prism/check', () => {
      for (const machine of this.#machines) this.#check(machine);
      sim.schedule(CHECK_NS, checkType);
    });
    sim.schedule(CHECK_NS, checkType);
  }

  /** Without a usable server, all stand for the cluster's endpoint, which KubePrism also knows. */
  candidates(client: Dialer): readonly EndpointPort[] {
    const { scores } = this.#machineOf(client);
    const all = existing(this.#ports);
    const usable = all.filter(({ index }) => scores[index] >= 0);
    return usable.length > 0 ? usable : all;
  }

  prefer(client: Dialer, drawn: EndpointPort | null): EndpointPort | null {
    const { scores, hostId } = this.#machineOf(client);
    return this.#ports.find((port) => port.isOn(hostId) && scores[port.index] >= 0) ?? drawn;
  }

  onFailure(client: Dialer, { index }: EndpointPort, isTimeout: boolean): void {
    const machine = this.#machineOf(client);
    const leftNs = DIAL_TIMEOUT_NS - this.connectTimeoutNs;
    if (isTimeout) this.#sim.schedule(leftNs, this.#timeoutType, machine.index, index);
    else score(machine, index, -1);
  }

  #check(machine: Machine): void {
    for (const port of this.#ports) {
      const { isAbsent, isListening } = port.endpoint;
      // A new machine begins with one point.
      if (isAbsent) machine.scores[port.index] = 1;
      else score(machine, port.index, isListening && port.lanes(machine.hostId).to.isOpen ? 1 : -1);
    }
  }

  /** The processes of a control-plane host share scores. Many nodes can share a network host. */
  #machineOf(client: Dialer): Machine {
    const { hostId } = client;
    const key = this.#ports.some((port) => port.isOn(hostId)) ? hostId : client;
    const known = this.#byClient.get(key);
    if (known !== undefined) return known;
    const scores = this.#ports.map(() => SCORE_MAX);
    const machine = { index: this.#machines.length, hostId, scores };
    this.#machines.push(machine);
    this.#byClient.set(key, machine);
    return machine;
  }
}

function score({ scores }: Machine, server: number, points: number): void {
  scores[server] = Math.max(-SCORE_MAX, Math.min(SCORE_MAX, scores[server] + points));
}
