/** Models the path from one host to another: latency, loss and active faults. */
import { type DistributionSpec, mean } from '../../engine/dist/index.ts';
import type { Connection } from './connection.ts';
import type { Lane } from './lane.ts';
import type { NetworkLink } from './link.ts';
import type { PathWaits } from './path-waits.ts';

export interface PathParts {
  readonly waits: PathWaits;
  readonly from: number;
  readonly to: number;
  readonly rtt: DistributionSpec;
  readonly lossProbability: number;
  /** The links that a message crosses, in order. Empty if bandwidth is unlimited. */
  readonly links: readonly NetworkLink[];
}

export class Path {
  readonly from: number;
  readonly to: number;
  readonly rtt: DistributionSpec;
  readonly links: readonly NetworkLink[];
  readonly connections: Connection[] = [];
  readonly waits: PathWaits;
  /** The lane shared by lightweight client streams; null until first use. */
  lane: Lane | null = null;
  /** The reverse path, set by the network after it creates both. */
  back: Path = this;
  /** Called just before a connection transmits a message. */
  onMessage: (() => void) | null = null;
  /** Effects of the active network faults. */
  blackholes = 0;
  resets = 0;
  addedNs = 0;
  lossProbability: number;
  private readonly meanRttNs: number;
  private readonly builtLossProbability: number;
  private readonly losses: number[] = [];

  constructor(parts: PathParts) {
    this.from = parts.from;
    this.to = parts.to;
    this.rtt = parts.rtt;
    this.links = parts.links;
    this.waits = parts.waits;
    this.lossProbability = parts.lossProbability;
    this.builtLossProbability = parts.lossProbability;
    this.meanRttNs = Math.round(mean(parts.rtt));
  }

  /** TCP's smoothed round-trip time, including injected delays. */
  get rttNs(): number {
    return this.meanRttNs + this.addedNs + this.back.addedNs;
  }

  /** Whether both packets and acknowledgements get through. */
  get open(): boolean {
    return this.blackholes + this.resets + this.back.blackholes + this.back.resets === 0;
  }

  /** Packets arrive, and their acknowledgements do not. */
  get isOneWay(): boolean {
    return this.blackholes + this.resets === 0 && !this.open;
  }

  get refuses(): boolean {
    return this.resets + this.back.resets > 0;
  }

  /**
   * Returns the queueing and transmission time of `bytes` sent now. Forwarding is cut-through, so
   * only the longest queue and the slowest link count. The message joins every link's queue now,
   * because gauges cannot be updated for a future time.
   */
  linksNs(bytes: number, nowNs: number): number {
    const { links } = this;
    if (links.length === 0) return 0;
    let waitNs = 0;
    let serialNs = 0;
    for (let i = 0; i < links.length; i++) {
      const queuedNs = links[i].accept(bytes, nowNs);
      const ownNs = links[i].serialNs(bytes);
      if (queuedNs + ownNs > waitNs + serialNs) this.waits.link = links[i].place;
      waitNs = Math.max(waitNs, queuedNs);
      serialNs = Math.max(serialNs, ownNs);
    }
    return Math.ceil(waitNs + serialNs);
  }

  /** Adds a packet loss fault. The highest active probability applies. */
  addLoss(probability: number): void {
    this.losses.push(probability);
    this.lossProbability = Math.max(this.builtLossProbability, ...this.losses);
  }

  removeLoss(probability: number): void {
    this.losses.splice(this.losses.indexOf(probability), 1);
    this.lossProbability = Math.max(this.builtLossProbability, ...this.losses);
  }
}
