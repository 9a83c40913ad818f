/**
 * Records whether the nodes route to pods that no longer serve. Every rollout has such endpoints
 * for a moment, so they count only if they last. It is an outage if a workload has serving pods and
 * the nodes know none of them.
 */
import { HealthTrack, WORK_DEADLINE_NS } from '../../../engine/metrics/index.ts';
import type { ModelContext } from '../../../engine/resource/index.ts';
import type { ServingGroup } from './pod-health.ts';

interface Stale {
  readonly sinceNs: number;
  readonly group: ServingGroup | undefined;
  nodes: number;
}

export class EndpointHealth {
  readonly #sim: ModelContext['sim'];
  readonly #track = new HealthTrack('endpoints', '');
  /** By pod uid, oldest first. */
  readonly #stale = new Map<number, Stale>();
  #serving = 0;
  #isUsed = false;

  constructor({ sim, metrics }: ModelContext) {
    this.#sim = sim;
    metrics.health.onRow((nowNs) => this.#read(nowNs));
    metrics.health.add((window) => (this.#isUsed ? this.#track.record(window) : []));
  }

  /** Changes the number of nodes that route to a serving pod. */
  routed(group: ServingGroup | undefined, nodes: number): void {
    this.#isUsed = true;
    this.#serving += nodes;
    if (group !== undefined) group.routed += nodes;
  }

  /** Sets the number of nodes that route to a pod that does not serve. */
  stale(uid: number, nodes: number, group?: ServingGroup): void {
    const { nowNs } = this.#sim;
    const known = this.#stale.get(uid);
    if (known === undefined) {
      if (nodes > 0) this.#stale.set(uid, { sinceNs: nowNs, group, nodes });
    } else if (nodes > 0) known.nodes = nodes;
    else {
      const isOverdue = nowNs - known.sinceNs > WORK_DEADLINE_NS;
      if (isOverdue && this.#track.state === 'healthy') this.#read(nowNs);
      this.#stale.delete(uid);
      if (isOverdue && this.#stale.size === 0) this.#read(nowNs);
    }
  }

  #read(nowNs: number): void {
    let oldestNs = nowNs;
    let gone = 0;
    const unreachable = new Set<ServingGroup>();
    for (const { sinceNs, group, nodes } of this.#stale.values()) {
      if (nowNs - sinceNs <= WORK_DEADLINE_NS) break;
      oldestNs = Math.min(oldestNs, sinceNs);
      gone += nodes;
      if (group?.routed === 0 && group.serving > 0) unreachable.add(group);
    }
    const counts = { value: this.#serving, wanted: this.#serving + gone };
    if (gone > 0 && this.#track.state === 'healthy') {
      this.#track.add({ state: 'degraded', ...counts, fromNs: oldestNs, toNs: nowNs });
    }
    const affected = unreachable.size;
    if (affected > 0) this.#track.set(nowNs, { state: 'outage', ...counts, affected });
    else this.#track.set(nowNs, { state: gone > 0 ? 'degraded' : 'healthy', ...counts });
  }
}
