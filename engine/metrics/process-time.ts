/** Records why one kind of work took its time inside a process, such as a scheduling cycle. */
import type { WaitProfile, Waits } from './waits.ts';

export const PROCESS_TIME = 'process time';

export class ProcessTime {
  readonly #waits: Waits;
  readonly #profile: WaitProfile;
  readonly #place: number;

  /** `kind` and `name` are those of the place where other profiles have this time. */
  constructor(waits: Waits, process: string, kind: string, name: string) {
    this.#waits = waits;
    this.#profile = waits.profile(PROCESS_TIME, { kind, name });
    this.#place = waits.place('process', process);
  }

  record(fromNs: number, toNs: number): void {
    this.#profile.recordStay(this.#waits.sourceOf(this.#place), fromNs, toNs);
  }
}
