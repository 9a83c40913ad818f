/**
 * Models the controllers in each server that act on CRD objects. Naming and establishing each write
 * the status once, and the finalizer twice. The servers race for these writes. An established CRD
 * then costs every server what an installed one does (installed-crds.ts). The finalizer first
 * deletes the CRD's objects, namespace by namespace, and waits until they are gone.
 *
 * Not modelled: conflicts of names; the later creation of a CRD's storage, at the first request;
 * the wait of /readyz for these CRDs after a restart.
 *
 * Source: kubernetes/apiextensions-apiserver pkg/controller.
 */
import type { ModelContext } from '../../../engine/resource/index.ts';
import { raiseOmission } from '../../../spec/limits/index.ts';
import {
  type CustomResourceDefinition as Crd,
  changed,
  isBeingDeleted,
  type WatchEvent,
  withMeta,
} from '../../../spec/objects/index.ts';
import { CRD_FINALIZER } from '../registry/graceful-deletion.ts';
import type { CpuTasks } from '../storage/cpu-tasks.ts';
import type { ReplicaStorage, WatchOptions } from '../storage/types.ts';
import { deleteInstances } from './crd-instances.ts';
import { crdCost, type InstalledCrds, totalsOf } from './installed-crds.ts';
import { callItself, type Loopback } from './loopback.ts';

const RESOURCE = 'customresourcedefinitions';
const RETRY_NS = 500e6;
const WATCH: Omit<WatchOptions, 'sink'> = {
  resourceVersion: 0,
  consistency: 'consistent',
  namespace: '',
  labelSelector: null,
  fieldSelector: null,
  sendInitialEvents: true,
  metadataOnly: false,
  encoding: 'protobuf',
  allowBookmarks: true,
  deadlineNs: Infinity,
  members: 1,
};

/** Runs jobs in order, a few at a time. */
class Lane {
  #free: number;
  readonly #jobs: ((done: () => void) => void)[] = [];

  constructor(workers: number) {
    this.#free = workers;
  }

  add(job: (done: () => void) => void): void {
    this.#jobs.push(job);
    this.#next();
  }

  #next(): void {
    if (this.#free === 0 || this.#jobs.length === 0) return;
    this.#free--;
    this.#jobs.shift()?.(() => {
      this.#free++;
      this.#next();
    });
  }
}

interface CrdLinks {
  readonly server: Loopback;
  readonly storage: ReplicaStorage;
  /** Tasks that are cancelled when the process exits. */
  readonly tasks: CpuTasks;
  readonly installed: InstalledCrds;
}

/** The controllers of one process. They end with its watches, tasks and requests. */
export class CrdControllers {
  readonly #constants: ModelContext['constants'];
  readonly #metrics: ModelContext['metrics'];
  readonly #links: CrdLinks;
  readonly #cache = new Map<string, Crd>();
  readonly #naming = new Lane(1);
  readonly #establishing = new Lane(1);
  readonly #finalizing = new Lane(5);
  /** Discovery, OpenAPI and storage. */
  readonly #publishing = new Lane(1);

  constructor({ constants, metrics }: ModelContext, links: CrdLinks) {
    this.#constants = constants;
    this.#metrics = metrics;
    this.#links = links;
  }

  watch(): void {
    const { storage, tasks } = this.#links;
    const again = (): void => tasks.after(RETRY_NS, () => this.watch());
    const unseen = new Set(this.#cache.keys());
    const send = (events: readonly WatchEvent[]): boolean => {
      for (const { type, object, initialEventsEnd } of events) {
        if (initialEventsEnd) for (const name of unseen) this.#forget(name);
        if (object === null) continue;
        unseen.delete(object.meta.name);
        if (type === 'DELETED') this.#forget(object.meta.name);
        else this.#see(object as Crd);
      }
      return true;
    };
    storage.of(RESOURCE).watch({ ...WATCH, sink: { send, end: again } }, ({ code }) => {
      if (code !== 'ok') again();
    });
  }

  #forget(name: string): void {
    this.#cache.delete(name);
    this.#links.installed.remove(name);
  }

  #see(crd: Crd): void {
    const { meta, condition } = crd;
    this.#cache.set(meta.name, crd);
    const write = (lane: Lane, next: Crd['condition']): void =>
      this.#write(lane, crd, changed(crd, { resourceVersion: 0, condition: next }));
    if (isBeingDeleted(crd)) {
      if (!meta.finalizers.includes(CRD_FINALIZER)) return;
      if (condition !== 'Terminating') write(this.#finalizing, 'Terminating');
      else this.#finalize(crd);
    } else if (condition === undefined) {
      raiseOmission(this.#metrics, 'crd-installation');
      write(this.#naming, 'NamesAccepted');
    } else if (condition === 'NamesAccepted') write(this.#establishing, 'Established');
    else this.#publish(crd);
  }

  #finalize(crd: Crd): void {
    const { server, storage, tasks } = this.#links;
    const { name, finalizers: all } = crd.meta;
    const finalizers = all.filter((one) => one !== CRD_FINALIZER);
    const release = (): void => this.#write(this.#finalizing, crd, withMeta(crd, { finalizers }));
    const resource = storage.resourceNamed?.(name);
    if (resource === undefined) {
      release();
      return;
    }
    this.#finalizing.add((done) =>
      deleteInstances({ server, tasks, resource }, () => {
        release();
        done();
      }),
    );
  }

  #write(lane: Lane, old: Crd, object: Crd): void {
    const { server, tasks } = this.#links;
    const { resourceVersion, meta } = old;
    const call = {
      verb: 'update',
      resource: RESOURCE,
      subresource: 'status',
      path: meta.path,
      object,
      resourceVersion,
    } as const;
    lane.add((done) => {
      if (this.#cache.get(meta.name) !== old) return tasks.after(0, done);
      callItself(server, call, Infinity, ({ code }) => {
        // After 404 or 409, the watch brings the newer state.
        const isSettled = code === 200 || code === 404 || code === 409;
        if (!isSettled) tasks.after(RETRY_NS, () => this.#write(lane, old, object));
        tasks.after(0, done);
      });
    });
  }

  #publish(crd: Crd): void {
    const { installed, tasks } = this.#links;
    const exists = (): boolean => this.#cache.get(crd.meta.name)?.meta.uid === crd.meta.uid;
    this.#publishing.add((done) => {
      if (installed.has(crd) || !exists()) return tasks.after(0, done);
      tasks.run(crdCost(this.#constants, { crds: totalsOf(crd) }, 'StartNs'), () => {
        if (exists()) installed.add(crd);
        done();
      });
    });
  }
}
