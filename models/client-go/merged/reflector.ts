/** Lists and watches each kind of `customresources`, and feeds one sink. */
import type { KubeObject, ResourceName, WatchEvent } from '../../../spec/objects/index.ts';
import type { Reflector, ReflectorSink, ReflectorState } from '../types.ts';
import type { MergedClient } from './client.ts';

/** The last list of one kind, with the events since then. */
interface KindContent {
  readonly objects: Map<string, KubeObject>;
  readonly bundles: readonly KubeObject[];
}

export class MergedReflector implements Reflector {
  readonly #client: MergedClient;
  readonly #sink: ReflectorSink;
  readonly #all: ReadonlyMap<ResourceName, Reflector>;
  readonly #contents = new Map<ResourceName, KindContent>();
  #running: readonly Reflector[] = [];

  constructor(
    client: MergedClient,
    sink: ReflectorSink,
    create: (resource: ResourceName, sink: ReflectorSink) => Reflector,
  ) {
    this.#client = client;
    this.#sink = sink;
    this.#all = new Map(client.covered.map((one) => [one, create(one, this.#sinkOf(one))]));
  }

  get gap(): Reflector['gap'] {
    return this.#running.find(({ gap }) => gap)?.gap ?? null;
  }

  get hasSynced(): boolean {
    return this.#running.length > 0 && this.#contents.size === this.#running.length;
  }

  get resourceVersion(): number {
    return Math.max(0, ...this.#running.map((one) => one.resourceVersion));
  }

  states(): Iterable<ReflectorState> {
    return this.#running.flatMap((one) => [...one.states()]);
  }

  start(preloaded: boolean): void {
    if (this.#running.length > 0) return;
    this.#running = this.#client.covered.flatMap((resource) => this.#all.get(resource) ?? []);
    for (const one of this.#running) one.start(preloaded);
  }

  stop(): void {
    for (const one of this.#running) one.stop();
    this.#running = [];
    this.#contents.clear();
  }

  end(): void {
    this.stop();
    for (const one of this.#all.values()) one.end();
  }

  #sinkOf(resource: ResourceName): ReflectorSink {
    return {
      read: this.#sink.read?.bind(this.#sink),
      replace: (items, _, preloaded, bundles = []) => {
        const shown = items.map((item) => this.#client.kinds.shown(item));
        const objects = new Map(shown.map((item) => [item.meta.path, item]));
        this.#contents.set(resource, { objects, bundles });
        if (this.hasSynced) this.#replace(preloaded);
      },
      events: (events) => this.#forward(resource, events),
    };
  }

  /** A sink drops what a list lacks, so the list of one kind comes with all other objects. */
  #replace(preloaded: boolean): void {
    const contents = [...this.#contents.values()];
    const items = contents.flatMap(({ objects }) => [...objects.values()]);
    const bundles = contents.flatMap((one) => one.bundles);
    this.#sink.replace(items, this.resourceVersion, preloaded, bundles);
  }

  #forward(resource: ResourceName, events: readonly WatchEvent[]): void {
    const { objects } = this.#contents.get(resource)!;
    const shown = events.map((event) => {
      const object = this.#client.kinds.shown(event.object!);
      if (event.type === 'DELETED') objects.delete(object.meta.path);
      else objects.set(object.meta.path, object);
      return { ...event, object };
    });
    if (this.hasSynced) this.#sink.events(shown);
  }
}
