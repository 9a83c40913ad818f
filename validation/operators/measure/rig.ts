/**
 * A real control plane whose API server has core 0 to itself. Start the calling script with
 * `taskset -c 1`, so that etcd, the other components and the clients share core 1.
 */

import { appendFileSync, existsSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import { stringify } from 'csv-stringify/sync';
import { CRDS, untilServed } from '../../measure/objects.ts';
import { residentBytes } from '../../measure/readings.ts';
import { cpuSpeed } from '../../own-cluster/measure/cpu-speed.ts';
import { ControlPlane } from '../../twin/processes/control-plane.ts';
import { post } from './calls.ts';
import { Clients, type Resource } from './clients.ts';

export const MIB = 2 ** 20;

function required(name: string): string {
  const value = process.env[name];
  if (value === undefined) throw new Error(`Set ${name}: see validation/operators/README.md.`);
  return value;
}

/** One line of GODEBUG=gctrace=1. */
export interface Collection {
  readonly startMs: number;
  readonly wallMs: number;
  readonly assistMs: number;
  readonly backgroundMs: number;
  readonly idleMs: number;
  readonly startMib: number;
  readonly endMib: number;
  readonly liveMib: number;
  readonly goalMib: number;
}

interface Crd {
  readonly metadata: { readonly name: string; readonly annotations?: object };
  readonly spec: {
    readonly group: string;
    readonly names: { readonly plural: string };
    readonly versions: readonly { readonly name: string; readonly storage: boolean }[];
  };
}

export class Rig {
  readonly bin = required('KUBERNETES_BIN');
  readonly plane = new ControlPlane(this.bin, 26_443, {
    apiServerCommand: ['taskset', '-c', '0', 'env', 'GODEBUG=gctrace=1'],
  });
  readonly #clients = new Map<string, Clients>();

  get clients(): Clients {
    return this.clientsOf('operator');
  }

  /** `admin` is in system:masters, and so exempt from flow control. */
  clientsOf(user: 'operator' | 'admin'): Clients {
    const program = required('OPERATOR_CLIENTS');
    const clients = this.#clients.get(user) ?? new Clients(program, this.plane, user);
    this.#clients.set(user, clients);
    return clients;
  }

  /** Installs the CRDs of the file, and returns their resources. */
  async installCrds(): Promise<Resource[]> {
    const crds: Crd[] = JSON.parse(readFileSync(required('OPERATOR_CRDS'), 'utf8')).items;
    for (const { metadata, spec } of crds) {
      const { name, annotations } = metadata;
      await this.clients.each(post('CRD', CRDS, { metadata: { name, annotations }, spec }));
    }
    const resources = crds.map(({ spec }) => ({
      group: spec.group,
      version: spec.versions.find(({ storage }) => storage)?.name ?? '',
      resource: spec.names.plural,
    }));
    const api = this.plane.client('admin');
    for (const { group, version, resource } of resources) {
      await untilServed(api, `/apis/${group}/${version}/${resource}`);
    }
    api.close();
    return resources;
  }

  /** What `wavetank cpu-speed` prints on the API server's core. */
  cpuSpeed(): Promise<number> {
    return cpuSpeed([0]);
  }

  /** The API server's resident memory now (VmRSS) or at its peak (VmHWM), in MiB. */
  memory(field: 'VmRSS' | 'VmHWM'): number {
    return residentBytes(this.plane, field) / MIB;
  }

  /** The finished garbage collections of the present API server process. */
  collections(): Collection[] {
    return collectionsOf(this.plane);
  }

  async stop(): Promise<void> {
    for (const clients of this.#clients.values()) clients.stop();
    await this.plane.stop();
  }
}

/** Appends a row to `directory/table.csv`, and prints it. */
export function record(directory: string, table: string, row: object): void {
  const file = join(directory, `${table}.csv`);
  const number = (value: number): string =>
    Number.isInteger(value) ? `${value}` : `${Number(value.toPrecision(4))}`;
  const text = stringify([row], { header: !existsSync(file), cast: { number } });
  appendFileSync(file, text);
  process.stdout.write(text);
}

/** The collections of an API server that runs with GODEBUG=gctrace=1. */
export function collectionsOf(plane: ControlPlane): Collection[] {
  const line =
    /^gc \d+ @([\d.]+)s \d+%: \S+?\+([\d.]+)\+\S+ ms clock, \S+?\+([\d.]+)\/([\d.]+)\/([\d.]+)\+\S+ ms cpu, (\d+)->(\d+)->(\d+) MB, (\d+) MB goal/gm;
  return [...plane.log('kube-apiserver').matchAll(line)].map((match) => {
    const [at, wallMs, assistMs, backgroundMs, idleMs, startMib, endMib, liveMib, goalMib] = match
      .slice(1)
      .map(Number);
    const startMs = plane.apiServerStartMs + at * 1000;
    return {
      startMs,
      wallMs,
      assistMs,
      backgroundMs,
      idleMs,
      startMib,
      endMib,
      liveMib,
      goalMib,
    };
  });
}
