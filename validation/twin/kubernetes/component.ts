/** Supervises one program of the control plane as a kubelet does, but without probes. */
import type { ChildProcess } from 'node:child_process';
import { once } from 'node:events';
import { setTimeout as sleep } from 'node:timers/promises';

/** The kubelet notices an exit in its next relist. From the second exit on, it also backs off. */
export const RELIST_MS = 1000;
const BACKOFF_MS = 10_000;
const GRACE_MS = 30_000;

export class RealComponent {
  /** Exits that the rig did not cause, as after a lost lease. */
  ownExits = 0;
  #starts = 0;
  #stops = 0;
  readonly #spawn: () => ChildProcess;
  #child: ChildProcess | null = null;
  #backoffMs = 0;

  constructor(spawn: () => ChildProcess) {
    this.#spawn = spawn;
  }

  /** Whether its first process still runs. */
  get isFirst(): boolean {
    return this.#starts === 1 && this.#child !== null;
  }

  /** `running` is a process that was started already. */
  start(running?: ChildProcess): void {
    if (this.#child !== null) return;
    const child = running ?? this.#spawn();
    this.#child = child;
    this.#starts++;
    child.once('exit', () => {
      if (this.#child !== child) return;
      this.#child = null;
      this.ownExits++;
      void this.startAfterBackoff();
    });
  }

  async startAfterBackoff(): Promise<void> {
    const stops = this.#stops;
    await sleep(RELIST_MS + this.#backoffMs);
    this.#backoffMs = 2 * this.#backoffMs || BACKOFF_MS;
    if (stops === this.#stops) this.start();
  }

  async stop(signal: 'SIGTERM' | 'SIGKILL'): Promise<void> {
    const child = this.#child;
    this.#child = null;
    this.#stops++;
    setTimeout(() => child?.kill('SIGKILL'), GRACE_MS);
    if (child?.kill(signal)) await once(child, 'exit');
  }

  pause(isPaused: boolean): void {
    this.#child?.kill(isPaused ? 'SIGSTOP' : 'SIGCONT');
  }
}
