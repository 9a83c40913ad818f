/**
 * Models the CPU use of the measurement tools. The tools that delay each sync and each frame run on
 * the measured cores at real-time priority (SCHED_RR). One is a thread that the kernel notifies of
 * a sync. The other is a user-space switch that holds each frame until it is due.
 *
 * Their delays are part of the sync and round-trip times (scenario.ts). This file adds their CPU
 * work, which displaces members that wake at the same moment, as cluster members do.
 *
 * Not modelled: the tools of other clusters that were measured at the same time.
 */

import type { ModelContext } from '../../engine/resource/index.ts';
import type { Host } from '../../models/machine/index.ts';
import type { EtcdRunCluster } from '../run/index.ts';

/**
 * CPU of one held sync: `inject_cpu_pct` over the syncs a second of single.csv, 80 us without
 * delay, 110 to 170 us where the tool slept 5 to 20 ms before.
 */
const SYNC_NS = 75_000;
const SYNC_COLD_NS = 12_000;
/**
 * CPU of one frame: a ping through the switch takes 0.088 ms, one past it 0.029 ms (bare.csv), so
 * each way 30 us. Two thirds of it wake the switch, which a frame behind another does not need.
 */
const FRAME_NS = 10_000;
const FRAME_WAKE_NS = 20_000;
/** TCP acknowledges every second segment. */
const SEGMENTS_PER_ACK = 2;
/** Above that of any member: real-time threads go first. */
const REAL_TIME_WEIGHT = 10_000;

/** Puts the tools on the machine of the members. */
export function installRig(ctx: ModelContext, { etcd, network }: EtcdRunCluster): void {
  const [{ host }] = etcd.members;
  const syncs = new Tool(ctx, host, 'sync', (idleNs) => SYNC_NS + coldNs(idleNs));
  for (const disk of host.disks) disk.onSync = () => syncs.work();
  const frames = new Tool(ctx, host, 'frame', (idleNs) =>
    idleNs > 0 ? FRAME_NS + FRAME_WAKE_NS : FRAME_NS,
  );
  const arrival = ctx.sim.eventType('rig/arrival', () => frames.work());
  for (const a of etcd.members) {
    for (const b of etcd.members) {
      if (a === b) continue;
      let sentNs = -1;
      let segments = 0;
      network.onMessage(network.host(a.name), network.host(b.name), () => {
        // What is written at once leaves as one frame.
        if (sentNs === ctx.sim.nowNs) return;
        sentNs = ctx.sim.nowNs;
        const halfNs = Math.round(network.rttNs(network.host(a.name), network.host(b.name)) / 2);
        frames.work();
        ctx.sim.schedule(halfNs, arrival, 0, 0);
        if (++segments % SEGMENTS_PER_ACK === 0) ctx.sim.schedule(halfNs, arrival, 0, 0);
      });
    }
  }
}

/** As an etcd process: what has slept long works with cold caches. */
function coldNs(idleNs: number): number {
  const root = Math.sqrt(Math.min(idleNs, 50e6) / 1e6);
  return SYNC_COLD_NS * root * Math.sqrt(root);
}

class Tool {
  readonly #ctx: ModelContext;
  readonly #host: Host;
  readonly #id: number;
  readonly #doneType: number;
  readonly #workNs: (idleNs: number) => number;
  #busyUntilNs = 0;

  constructor(ctx: ModelContext, host: Host, name: string, workNs: (idleNs: number) => number) {
    this.#ctx = ctx;
    this.#host = host;
    this.#workNs = workNs;
    this.#id = host.cpu.process(`rig/${name}`, { weight: REAL_TIME_WEIGHT });
    this.#doneType = ctx.sim.eventType(`rig/${name}`, () => {});
  }

  work(): void {
    const { nowNs } = this.#ctx.sim;
    const workNs = Math.round(this.#workNs(Math.max(0, nowNs - this.#busyUntilNs)));
    this.#busyUntilNs = Math.max(nowNs, this.#busyUntilNs) + workNs;
    this.#host.cpu.execute(this.#id, workNs, this.#doneType, 0, 0);
  }
}
