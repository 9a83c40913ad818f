/**
 * Models the identical informers of many processes, such as the pods of a DaemonSet.
 *
 * Open watches of one server receive the same events, so one watch counts for all of them. In every
 * other state the informers compete. When they list, back off or lose their connections, the herd
 * splits into reflectors with their own connections and jitter. A reflector whose watch has caught
 * up merges into the counted watch of its server.
 *
 * One reflector, the first, feeds the sink. The others only pay for their objects.
 *
 * Source: validation/overload.
 */
import type { ClientLibrary } from '../library.ts';
import type { InformerOptions, Reflector, ReflectorState } from '../types.ts';
import { type ListWatcher, NO_SINK, type ReflectorParts } from './reflector.ts';

/** A larger herd has several informers per reflector, which then queue and retry together. */
const REFLECTORS_MAX = 5000;

/** Informers of a single object stay counted, because their lists cost almost nothing. */
export function isHerd({ members = 1, fieldSelector }: InformerOptions): boolean {
  return members > 1 && fieldSelector?.field !== 'metadata.name';
}

export class Herd implements Reflector {
  readonly #library: ClientLibrary;
  readonly #parts: ReflectorParts;
  readonly #members: number;
  readonly #first: ListWatcher;
  /** The informers of each reflector, by number. Empty until the herd first splits. */
  readonly #informers = new Map<ListWatcher, number[]>();
  /** By server, the reflector into which the others merge. */
  readonly #counted: (ListWatcher | undefined)[] = [];

  constructor(library: ClientLibrary, parts: ReflectorParts) {
    this.#library = library;
    this.#parts = parts;
    this.#members = parts.options.members ?? 1;
    this.#first = library.listWatcher({ ...parts, herd: this });
  }

  get hasSynced(): boolean {
    return this.#first.hasSynced;
  }

  get resourceVersion(): number {
    return this.#first.resourceVersion;
  }

  states(): Iterable<ReflectorState> {
    return this.#informers.size === 0 ? [this.#first] : this.#informers.keys();
  }

  start(preloaded: boolean): void {
    this.#first.start(preloaded);
  }

  stop(): void {
    for (const reflector of this.#informers.keys()) if (reflector !== this.#first) reflector.end();
    this.#informers.clear();
    this.#first.stop();
    this.#first.members = this.#members;
  }

  end(): void {
    this.stop();
    this.#first.end();
  }

  /** Leaves `from` with one informer. Returns new reflectors for the others, `together` in each. */
  split(from: ListWatcher, together: number): ListWatcher[] {
    const size = Math.max(together, Math.ceil(this.#members / REFLECTORS_MAX));
    if (from.members <= size) return [];
    const all = this.#informers.get(from) ?? Array.from({ length: this.#members }, (_, i) => i);
    const { client, resource, options } = this.#parts;
    const reflectors: ListWatcher[] = [];
    for (let at = 1; at < all.length; at += size) {
      const informer = all[at];
      const reflector = this.#library.listWatcher({
        client: client.replica(informer % (options.processes ?? Infinity)),
        resource,
        options,
        sink: NO_SINK,
        process: null,
        herd: this,
        informer,
      });
      this.#assign(reflector, all.slice(at, at + size));
      reflectors.push(reflector);
    }
    this.#assign(from, all.slice(0, 1));
    return reflectors;
  }

  /** Merges a reflector into the counted watch of its server, if both have caught up. */
  merge(reflector: ListWatcher): void {
    const server = this.#informers.size > 1 ? reflector.server : -1;
    if (server < 0) return;
    const counted = this.#counted[server];
    if (counted === reflector) return;
    if (counted?.server !== server) {
      this.#counted[server] = reflector;
      return;
    }
    const [kept, ended] = reflector === this.#first ? [reflector, counted] : [counted, reflector];
    const informers = this.#informers.get(kept) ?? [];
    for (const informer of this.#informers.get(ended) ?? []) informers.push(informer);
    this.#informers.delete(ended);
    this.#counted[server] = kept;
    ended.end();
    kept.resize(informers.length);
  }

  #assign(reflector: ListWatcher, informers: number[]): void {
    reflector.members = informers.length;
    this.#informers.set(reflector, informers);
  }
}
