/** Runs one program of the control plane as systemd does, on the private clock. */
import type { ChildProcess } from 'node:child_process';
import { once } from 'node:events';
import type { PrivateClock } from './clock.ts';

/** The model's `component.systemdRestartNs`. */
const RESTART_NS = 5e9;

export class Supervised {
  /** Exits that the rig did not cause, as after a lost lease. */
  ownExits = 0;
  readonly #clock: PrivateClock;
  readonly #spawn: () => ChildProcess;
  #child: ChildProcess | null = null;
  #isWanted = false;

  constructor(clock: PrivateClock, spawn: () => ChildProcess) {
    this.#clock = clock;
    this.#spawn = spawn;
  }

  start(): void {
    this.#isWanted = true;
    if (this.#child !== null) return;
    this.#child = this.#spawn().once('exit', async () => {
      this.#child = null;
      if (!this.#isWanted) return;
      this.ownExits++;
      await this.#clock.sleep(RESTART_NS);
      if (this.#isWanted) this.start();
    });
  }

  async kill(): Promise<void> {
    this.#isWanted = false;
    if (this.#child?.kill('SIGKILL')) await once(this.#child, 'exit');
  }
}
