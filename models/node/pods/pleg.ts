/**
 * Models the PLEG of a group of kubelets (pkg/kubelet/pleg/generic.go). A relist starts one second
 * after the previous one ended, takes longer with more containers, and reports earlier changes to
 * the pod workers. Relist times are computed from (reference, period); only a relist with a change
 * to report is a simulation event.
 *
 * Not modelled: the node CPU that relists use; the effect of one node's relist on another.
 */
import { assert, type EventId } from '../../../engine/core/index.ts';
import type { Tally } from '../../../engine/metrics/index.ts';
import type { ModelContext } from '../../../engine/resource/index.ts';

export interface PlegOptions {
  readonly name: string;
  readonly nodes: number;
  readonly evented: boolean;
  /** Whether a pod is relisted as soon as its containers start (PLEGOnDemandRelist). */
  readonly onDemand: boolean;
  /** End time of a node's runtime hang. Relists cannot finish before it. */
  readonly hungUntilNs: (node: number) => number;
  /** Called when the kubelet of `node` detects a change of the pod in `slot`. */
  readonly seen: (node: number, slot: number) => void;
}

/** A relist with changes to report. */
interface Relist {
  readonly startNs: number;
  event: EventId;
  /** Pods that changed before the relist began. `late` has those that changed during it. */
  slots: number[];
  late: number[];
}

const CONTAINERS_MAX = 4096;

export class Pleg {
  readonly #o: PlegOptions;
  readonly #sim: ModelContext['sim'];
  /** Start time of one relist per node, which fixes the phase. May be in the future. */
  readonly #referenceNs: Float64Array;
  readonly #containers: Uint16Array;
  /** Nodes whose kubelet runs, by number of containers. */
  readonly #nodesWith = new Int32Array(CONTAINERS_MAX);
  readonly #running: Uint8Array;
  readonly #relists = new Map<number, Relist>();
  readonly #endType: number;
  readonly #eventType: number;
  readonly #tickType: number;
  readonly #duration: Tally;
  readonly #periodNs: number;
  readonly #relistNs: number;
  readonly #containerNs: number;
  readonly #inspectNs: number;
  readonly #eventNs: number;

  constructor(ctx: ModelContext, options: PlegOptions) {
    const { sim, constants, metrics } = ctx;
    const { name, nodes, evented } = options;
    this.#o = options;
    this.#sim = sim;
    this.#referenceNs = new Float64Array(nodes);
    this.#containers = new Uint16Array(nodes);
    this.#running = new Uint8Array(nodes);
    this.#periodNs = constants.get(
      evented ? 'kubelet.eventedPlegPeriodNs' : 'kubelet.plegPeriodNs',
    );
    this.#relistNs = constants.get('kubelet.plegRelistNs');
    this.#containerNs = constants.get('kubelet.plegContainerNs');
    this.#inspectNs = constants.get('kubelet.plegInspectNs');
    this.#eventNs = constants.get('kubelet.plegEventNs');
    this.#duration = metrics.tally(
      'kubelet_pleg_relist_duration_seconds',
      {},
      { buckets: DEFAULT },
    );
    this.#endType = sim.eventType(`${name}/pleg`, (node) => this.#end(node));
    this.#eventType = sim.eventType(`${name}/plegEvent`, (node, slot) => this.#tell(node, slot));
    this.#tickType = sim.eventType(`${name}/plegTick`, () => this.#tick());
  }

  start(): void {
    this.#sim.schedule(this.#periodNs, this.#tickType);
  }

  /** The kubelet of a node begins; its first relist comes `phaseNs` later. */
  begin(node: number, phaseNs: number): void {
    assert(this.#running[node] === 0, 'PLEG was started twice');
    this.#running[node] = 1;
    this.#referenceNs[node] = this.#sim.nowNs + phaseNs;
    this.#nodesWith[this.#containers[node]]++;
  }

  end(node: number): void {
    if (this.#running[node] === 0) return;
    this.#running[node] = 0;
    this.#nodesWith[this.#containers[node]]--;
    const relist = this.#relists.get(node);
    if (relist !== undefined) this.#sim.cancel(relist.event);
    this.#relists.delete(node);
  }

  /** Adds `by`, which may be negative, to a node's container count. */
  containers(node: number, by: number): void {
    const count = Math.min(CONTAINERS_MAX - 1, Math.max(0, this.#containers[node] + by));
    if (this.#running[node] === 1) {
      this.#referenceNs[node] = this.#nextStartNs(node);
      this.#nodesWith[this.#containers[node]]--;
      this.#nodesWith[count]++;
    }
    this.#containers[node] = count;
  }

  /** How long a relist of a node takes. */
  relistNs(node: number): number {
    return this.#relistNs + this.#containers[node] * this.#containerNs;
  }

  /** Records a container change of the pod in `slot`, for the PLEG to report. */
  changed(node: number, slot: number): void {
    if (this.#running[node] === 0) return;
    if (this.#o.evented && this.#o.hungUntilNs(node) <= this.#sim.nowNs) {
      this.#sim.schedule(this.#eventNs, this.#eventType, node, slot);
      return;
    }
    const relist = this.#relists.get(node);
    if (relist === undefined) this.#plan(node, [slot]);
    else if (this.#sim.nowNs > relist.startNs) relist.late.push(slot);
    else {
      relist.slots.push(slot);
      this.#sim.cancel(relist.event);
      relist.event = this.#schedule(node, relist.startNs, relist.slots.length);
    }
  }

  /** Relists one pod on demand after a sync, without waiting for the periodic relist. */
  requestRelist(node: number, slot: number): void {
    const { evented, onDemand, hungUntilNs } = this.#o;
    if (!onDemand || evented || hungUntilNs(node) > this.#sim.nowNs) return;
    this.#sim.schedule(this.#relistNs + this.#inspectNs, this.#eventType, node, slot);
  }

  /** Reports one pod between relists and removes it from the pending relist. */
  #tell(node: number, slot: number): void {
    if (this.#running[node] === 0) return;
    const relist = this.#relists.get(node);
    if (relist !== undefined) {
      relist.slots = relist.slots.filter((other) => other !== slot);
      relist.late = relist.late.filter((other) => other !== slot);
    }
    this.#o.seen(node, slot);
  }

  #nextStartNs(node: number): number {
    const reference = this.#referenceNs[node];
    const nowNs = this.#sim.nowNs;
    if (nowNs <= reference) return reference;
    const periodNs = this.#periodNs + this.relistNs(node);
    return reference + Math.ceil((nowNs - reference) / periodNs) * periodNs;
  }

  #plan(node: number, slots: number[]): void {
    const startNs = this.#nextStartNs(node);
    this.#referenceNs[node] = startNs;
    const event = this.#schedule(node, startNs, slots.length);
    this.#relists.set(node, { startNs, event, slots, late: [] });
  }

  #schedule(node: number, startNs: number, pods: number): EventId {
    const endNs = startNs + this.relistNs(node) + this.#inspectNs * pods;
    return this.#sim.scheduleAt(endNs, this.#endType, node);
  }

  #end(node: number): void {
    const relist = this.#relists.get(node);
    if (relist === undefined) return;
    const hungUntilNs = this.#o.hungUntilNs(node);
    if (hungUntilNs > this.#sim.nowNs) {
      relist.event = this.#sim.scheduleAt(hungUntilNs, this.#endType, node);
      return;
    }
    this.#relists.delete(node);
    if (relist.late.length > 0) this.#plan(node, relist.late);
    for (const slot of relist.slots) this.#o.seen(node, slot);
  }

  /** Records one period's relist durations, in bulk for nodes with equal container counts. */
  #tick(): void {
    this.#sim.schedule(this.#periodNs + this.#relistNs, this.#tickType);
    for (let count = 0; count < CONTAINERS_MAX; count++) {
      let nodes = this.#nodesWith[count];
      while (nodes > 0) {
        const part = Math.min(nodes, 2 ** 20);
        this.#duration.recordMany(this.#relistNs + count * this.#containerNs, part);
        nodes -= part;
      }
    }
  }
}

/** prometheus.DefBuckets. */
const DEFAULT = [0.005, 0.01, 0.025, 0.05, 0.1, 0.25, 0.5, 1, 2.5, 5, 10];
