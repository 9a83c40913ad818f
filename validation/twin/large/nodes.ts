/** Runs imitated nodes on the private clock, and collects what they count. */
import type { ChildProcess } from 'node:child_process';
import { appendFileSync } from 'node:fs';
import { type NodesTick, startClients } from '../processes/clients.ts';
import { numbered } from './objects.ts';
import { ACCESS, type LargePlane } from './plane.ts';
import { RIG } from './usage.ts';

/** After a restart a node can have a dozen sockets, and a process may open 20,000 files. */
const NODES_PER_PROCESS = 1250;

export interface TimedTick extends NodesTick {
  /** On the private clock. */
  readonly atNs: number;
  /** Of all nodes. */
  readonly watches: number;
}

export class ImitatedNodes {
  readonly ticks: TimedTick[] = [];
  /** Nodes whose informers have synced. */
  connected = 0;
  readonly #children: ChildProcess[];

  constructor(plane: LargePlane, proxyToken: string, count: number, port?: number) {
    const { clock, usage, kubernetes } = plane;
    const all = Array.from({ length: count }, (_, i) => ({
      name: numbered(kubernetes.nodeGroups[0].name, i),
      address: `127.21.${Math.floor(i / 250)}.${1 + (i % 250)}`,
    }));
    const server = port === undefined ? ACCESS.server : `https://127.0.0.1:${port}`;
    const prefix = ['env', 'GOMAXPROCS=1', ...clock.prefix()];
    const watches = new Array<number>(Math.ceil(count / NODES_PER_PROCESS)).fill(0);
    this.#children = watches.map((_, shard) => {
      const nodes = all.filter((_, i) => i % watches.length === shard);
      const plan = { ...ACCESS, server, proxyToken, nodes };
      const child = startClients(prefix, plan, `nodes-${shard}.log`, (event) => {
        if (event.kind === 'ready') this.connected++;
        if (event.kind !== 'tick') return;
        watches[shard] = event.watches;
        const tick = { ...event, atNs: clock.nowNs, watches: watches.reduce((a, b) => a + b) };
        this.ticks.push(tick);
        appendFileSync('ticks.log', `${JSON.stringify({ ...tick, leaseSeconds: undefined })}\n`);
      });
      usage.add(RIG, child.pid);
      return child;
    });
  }

  stop(): void {
    for (const child of this.#children) child.kill('SIGKILL');
  }
}
