/** Events of pods, as the kubelets of a pool record them: a recorder for each that has had any. */
import type { ClientLibrary, ClientPopulation, EventRecorder } from '../client-go/index.ts';
import type { Pod } from '../objects/index.ts';
import type { Pauses } from './pauses.ts';

export class PodEvents {
  readonly #library: ClientLibrary;
  readonly #clients: ClientPopulation;
  readonly #pauses: Pauses;
  readonly #recorders = new Map<number, EventRecorder>();

  constructor(library: ClientLibrary, clients: ClientPopulation, pauses: Pauses) {
    this.#library = library;
    this.#clients = clients;
    this.#pauses = pauses;
  }

  /** A kubelet that stands still records nothing. */
  record(member: number, pod: Pod, reason: string, container = ''): void {
    if (this.#pauses.has(member)) return;
    let recorder = this.#recorders.get(member);
    if (recorder === undefined) {
      recorder = this.#library.recorder(this.#clients.client(member));
      this.#recorders.set(member, recorder);
    }
    recorder.record(pod, reason, container);
  }

  forget(member: number, pod: Pod): void {
    this.#recorders.get(member)?.forget(pod);
  }

  stop(member: number, silently: boolean): void {
    if (this.#recorders.delete(member)) this.#clients.stop(member, silently);
  }

  restart(member: number): void {
    this.#clients.restart(member);
  }
}
