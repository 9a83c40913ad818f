/** The node ports in use, which all servers share through their bitmap in etcd. */
import { type PortRange, portCount, takesNodePorts } from '../../../spec/limits/index.ts';
import type { KubeObject, Service } from '../../../spec/objects/index.ts';

export function nodePortsOf({ spec: { type, ports } }: Service): number {
  return takesNodePorts(type) ? ports : 0;
}

export class NodePorts {
  readonly #initialServices: () => readonly KubeObject[];
  /** The ports of each Service that has some, by path. Filled when it is first needed. */
  #taken: Map<string, number> | null = null;
  #free: number;

  constructor(range: PortRange, initialServices: () => readonly KubeObject[]) {
    this.#free = portCount(range);
    this.#initialServices = initialServices;
  }

  /** Returns false if the range is full. A repeated create takes no further ports. */
  take(service: Service): boolean {
    if (this.#byPath().has(service.meta.path)) return true;
    if (nodePortsOf(service) > this.#free) return false;
    this.#add(service);
    return true;
  }

  release({ meta: { path } }: Service): void {
    const ports = this.#byPath().get(path) ?? 0;
    this.#free += ports;
    this.#byPath().delete(path);
  }

  #add(service: Service): void {
    const ports = nodePortsOf(service);
    if (ports > 0) this.#byPath().set(service.meta.path, ports);
    this.#free -= ports;
  }

  #byPath(): Map<string, number> {
    if (this.#taken !== null) return this.#taken;
    this.#taken = new Map();
    for (const service of this.#initialServices()) this.#add(service as Service);
    return this.#taken;
  }
}
