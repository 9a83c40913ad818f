/**
 * Models the post-start hook `rbac/bootstrap-roles` (kubernetes pkg/registry/rbac/rest
 * `EnsureRBACPolicy`). It reads each default role and binding over loopback, one after another. It
 * begins a try every second for 30 s. If the last one fails, it ends the process. The hook for the
 * system's priority classes has the same timers, and only two reads.
 */
import { NS_PER_S, type Simulation } from '../../../engine/core/index.ts';
import type { CpuTasks } from '../storage/cpu-tasks.ts';
import type { ReplicaStorage } from '../storage/types.ts';
import type { LoopbackConnection } from './loopback-connection.ts';

const PERIOD_NS = NS_PER_S;
const TRIES_NS_MAX = 30 * NS_PER_S;
/** About the number of default roles and bindings in 1.34. */
const READS = 140;

export interface HookLinks {
  readonly storage: ReplicaStorage;
  /** Tasks that are cancelled when the process exits. */
  readonly tasks: CpuTasks;
  readonly loopback: LoopbackConnection;
  /** --request-timeout. */
  readonly timeoutNs: number;
}

export class RoleHook {
  isDone = false;
  readonly #sim: Simulation;
  readonly #links: HookLinks;
  readonly #endNs: number;
  readonly #onFailure: () => void;

  constructor(sim: Simulation, links: HookLinks, onFailure: () => void) {
    this.#sim = sim;
    this.#links = links;
    this.#endNs = sim.nowNs + TRIES_NS_MAX;
    this.#onFailure = onFailure;
    this.#tryLater();
  }

  #tryLater(): void {
    const { tasks, loopback } = this.#links;
    if (this.#sim.nowNs >= this.#endNs) {
      this.#onFailure();
      return;
    }
    tasks.after(PERIOD_NS, () =>
      loopback.connect((isConnected) => (isConnected ? this.#read(READS) : this.#tryLater())),
    );
  }

  #read(left: number): void {
    const { storage, loopback, timeoutNs } = this.#links;
    this.isDone = left === 0;
    if (this.isDone) return;
    const deadlineNs = this.#sim.nowNs + timeoutNs;
    loopback.call(() => {
      const options = { consistency: 'consistent', resourceVersion: 0, members: 1 } as const;
      // The default roles are not stored, so a read that works finds nothing.
      storage
        .of('roles')
        .get('kube-system/default-role', { ...options, deadlineNs }, ({ code }) => {
          if (code === 'notFound') this.#read(left - 1);
          else this.#tryLater();
        });
    });
  }
}
