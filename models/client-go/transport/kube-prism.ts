/**
 * Models KubePrism, the balancer on each Talos machine. It prefers the server of its own machine,
 * which has the lowest latency. Its checks only connect, so a server without etcd passes them.
 *
 * Not modelled: the ranking of remote servers by latency, and the TCP user timeout of 30 s.
 */
import type { Simulation } from '../../../engine/core/index.ts';
import type { HostId } from '../../network/index.ts';
import type { EndpointPort } from './endpoint-port.ts';
import { type ApiRoute, existing } from './route.ts';

const CHECK_NS = 20e9;

export class KubePrism implements ApiRoute {
  readonly connectRetries: number;
  readonly prefersLocal = true;
  readonly #ports: readonly EndpointPort[];
  readonly #healthy = new Map<HostId, readonly EndpointPort[]>();

  constructor(sim: Simulation, ports: readonly EndpointPort[]) {
    this.#ports = ports;
    this.connectRetries = ports.length - 1;
    const checkType: number = sim.eventType('kube-prism/check', () => {
      for (const from of this.#healthy.keys()) {
        const open = ports.filter((one) => one.endpoint.isListening && one.lanes(from).to.isOpen);
        this.#healthy.set(from, open.length > 0 ? open : existing(ports));
      }
      sim.schedule(CHECK_NS, checkType);
    });
    sim.schedule(CHECK_NS, checkType);
  }

  candidates(from: HostId): readonly EndpointPort[] {
    if (!this.#healthy.has(from)) this.#healthy.set(from, existing(this.#ports));
    return this.#healthy.get(from)!;
  }
}
