/**
 * Computes when a control plane process restarts: under systemd after RestartSec, or under the
 * kubelet (kubernetes pkg/kubelet: kuberuntime `doBackOff`, pod_workers.go `completeWork`).
 *
 * No timer ends a back-off; a pod sync finds that it is over. One sync runs when the PLEG sees the
 * exit and one when the probes do, and each failed sync is retried. So the delays of 0 s, 10 s, 20
 * s and so on up to 5 min are lower bounds. A container killed by its probes is restarted by the
 * same sync that killed it.
 *
 * Source: validation/control-plane, "Static pods".
 */
import { type Constants, NS_PER_S, type Simulation, type Stream } from '../../engine/core/index.ts';
import type { ModelContext } from '../../engine/resource/index.ts';
import type { Backoff } from './backoff.ts';
import type { ContainerProbes } from './container-probes.ts';
import { SyncRetries } from './sync-retries.ts';

/** Of the PLEG's relists, and of the looks at which syncs are due. */
const TICK_NS = NS_PER_S;
/** The default: a scenario does not configure the kubelets of the control plane. */
const SYNC_FREQUENCY_NS = 60 * NS_PER_S;
/** From the sync to the running container, as measured with containerd. */
const START_NS = 0.3 * NS_PER_S;

export interface RestartBackoffOptions {
  /** Of the process. */
  readonly name: string;
  readonly supervisor: 'kubelet' | 'systemd';
  /** Of the kubelet's version. */
  readonly minor: number;
  readonly probes: ContainerProbes | null;
}

export class RestartBackoff {
  readonly #sim: Simulation;
  readonly #constants: Constants;
  readonly #stream: Stream;
  readonly #supervisor: RestartBackoffOptions['supervisor'];
  readonly #probes: ContainerProbes | null;
  readonly #retries: SyncRetries;
  #backoff: Backoff;
  /** Of the last container that has ended; NaN: none has. */
  #endedNs = Number.NaN;

  constructor({ sim, constants }: ModelContext, o: RestartBackoffOptions) {
    this.#sim = sim;
    this.#constants = constants;
    this.#stream = sim.stream(`${o.name}/restarts`);
    this.#supervisor = o.supervisor;
    this.#probes = o.probes;
    this.#retries = new SyncRetries(constants, o.minor, SYNC_FREQUENCY_NS);
    this.#backoff = this.#retries.crashBackoff();
  }

  /** The process has ended now: until the next one runs. */
  delayNs(): number {
    if (this.#supervisor === 'systemd') {
      return Math.round(this.#constants.get('component.systemdRestartNs'));
    }
    const { nowNs } = this.#sim;
    const waitNs = this.#backoff.waitNs(nowNs);
    const sinceLastNs = nowNs - this.#endedNs;
    this.#endedNs = nowNs;
    if (this.#probes?.hasKilled === true && !(sinceLastNs < waitNs)) {
      // That sync goes by what it saw before the kill: the end before this one, if there was one.
      if (!Number.isNaN(sinceLastNs)) this.#backoff.next(nowNs);
      return START_NS;
    }
    const syncNs = this.#firstSyncNs(waitNs);
    this.#backoff.next(nowNs, nowNs + syncNs);
    return syncNs + START_NS;
  }

  /** The machine has booted: its kubelet knows of no back-off. */
  reset(): void {
    this.#backoff = this.#retries.crashBackoff();
  }

  /** From now to the first sync that comes `waitNs` later or more. */
  #firstSyncNs(waitNs: number): number {
    const draw = (ns: number) => Math.floor(ns * this.#stream.uniform());
    let syncNs = draw(TICK_NS);
    if (syncNs < waitNs) syncNs = Math.max(syncNs, this.#probes?.untilTickNs() ?? 0);
    while (syncNs < waitNs) {
      const periodNs = this.#retries.periodNs(waitNs - syncNs);
      syncNs += this.#retries.delayNs(periodNs, this.#stream.uniform()) + draw(TICK_NS);
    }
    return syncNs;
  }
}
