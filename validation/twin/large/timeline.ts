/** Applies the faults and loads of a scenario to a large cluster, on its private clock. */
import type { FaultScenario, LoadScenario } from '../../../spec/scenario/index.ts';
import { downNs } from '../etcd/faults.ts';
import { loadPlan, startClients } from '../processes/clients.ts';
import { deploymentOf, serviceOf } from './objects.ts';
import { ACCESS, type LargePlane } from './plane.ts';
import { RIG } from './usage.ts';

const PROBE_NS = 250e6;

export class Timeline {
  /** When the last killed API server passed /readyz again. */
  readyNs = Infinity;
  readonly #plane: LargePlane;
  readonly #originNs: number;

  /** Call it at time 0. */
  constructor(plane: LargePlane) {
    this.#plane = plane;
    this.#originNs = plane.clock.nowNs;
    const { faults, kubernetes } = plane.scenario;
    for (const fault of faults) void this.#apply(fault);
    for (const load of kubernetes!.load) void this.#run(load);
  }

  /** Turns a reading of the private clock into a time of the scenario. */
  timeOf(clockNs: number): number {
    return clockNs - this.#originNs;
  }

  at(ns: number): Promise<void> {
    return this.#plane.clock.until(this.#originNs + ns);
  }

  async #run(load: LoadScenario): Promise<void> {
    const { scenario, clock, usage } = this.#plane;
    if (load.kind === 'requests') {
      const plan = { ...ACCESS, loads: [loadPlan(load, scenario)] };
      const child = startClients(clock.prefix(), plan, `${load.name}.log`, () => {});
      usage.add(RIG, child.pid);
      child.stdin?.write('\n');
    } else if (load.kind === 'create') {
      const root = this.#plane.root();
      const { set } = load;
      await this.at(load.startNs);
      for (let copy = 0; copy < set.copies; copy++) {
        const services = set.service === null ? [] : [serviceOf(set, copy)];
        for (const { collection, body } of [deploymentOf(set, copy), ...services])
          void root.create(collection, body);
      }
    }
  }

  async #apply({ action, atNs, forNs }: FaultScenario): Promise<void> {
    const { clock } = this.#plane;
    await this.at(atNs);
    if (action.kind === 'kill') await this.#restart(action.target, downNs(action, forNs));
    else if (action.kind === 'clockStep') {
      const host = this.#hostOf(action.target);
      clock.step(host, action.byNs);
      await clock.sleep(forNs);
      clock.step(host, -action.byNs);
    } else if (action.kind === 'clockDrift') {
      const host = this.#hostOf(action.target);
      clock.drift(host, action.ppm);
      await clock.sleep(forNs);
      clock.drift(host, 0);
    }
  }

  #hostOf(target: string): string {
    const { scenario, leader, replicas } = this.#plane;
    const name = target === 'etcd/leader' ? leader.name : target;
    return [...scenario.etcd.members, ...replicas].find((one) => one.name === name)?.host ?? name;
  }

  async #restart(target: string, forNs: number): Promise<void> {
    const { clock, servers } = this.#plane;
    const index = servers.findIndex(({ name }) => name === target);
    const startNs = clock.nowNs + forNs;
    this.readyNs = Infinity;
    await servers[index].process.kill();
    await clock.until(startNs);
    servers[index].process.start();
    // This client has no handshake timeout, and its probes overlap. So a slow server is seen ready
    // as soon as it can say so.
    const root = this.#plane.root(this.#plane.portOf(index));
    while (this.readyNs === Infinity) {
      void root.send('GET', '/readyz').then(({ code }) => {
        if (code === 200) this.readyNs = Math.min(this.readyNs, this.timeOf(clock.nowNs));
      });
      await clock.sleep(PROBE_NS);
    }
  }
}
