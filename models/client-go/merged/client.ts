/** Sends each call for `customresources` to the kinds that it stands for. */
import {
  type ApiCall,
  type ApiResult,
  isCustomResource,
  type KubeObject,
  type ResourceName,
  type User,
} from '../../../spec/objects/index.ts';
import { type Client, Pending } from '../client/client.ts';
import { isSuccess } from '../transport/local-results.ts';
import type { ApiClient, PendingCall } from '../types.ts';
import { MERGED, type MergedKinds, movedTo } from './kinds.ts';

type Done = (result: ApiResult) => void;

function joined(first: ApiResult, second: ApiResult): ApiResult {
  return {
    ...second,
    items: first.items && [...first.items, ...(second.items ?? [])],
    count: first.count + second.count,
    bytes: first.bytes + second.bytes,
  };
}

export class MergedClient implements ApiClient {
  readonly name: string;
  readonly user: User;
  readonly plain: Client;
  readonly kinds: MergedKinds;
  /** The kinds that this client has asked for by name. It would get their objects twice. */
  readonly #apart = new Set<ResourceName>();

  constructor(client: ApiClient, kinds: MergedKinds) {
    this.name = client.name;
    this.user = client.user;
    // The cast is safe: the library creates no other kind of client.
    this.plain = client as Client;
    this.kinds = kinds;
  }

  /** The resources that its lists and watches of `customresources` cover. */
  get covered(): ResourceName[] {
    return this.kinds.resources.filter((one) => !this.#apart.has(one));
  }

  /** Notes that the client asks for a resource, and returns whether that is the merged one. */
  asksFor(resource: ResourceName): boolean {
    if (!isCustomResource(resource)) return false;
    const isMerged = resource === MERGED;
    if (isMerged) this.kinds.isUsed = true;
    else this.#apart.add(resource);
    return isMerged;
  }

  call(call: ApiCall, done: Done): void {
    const { verb, resource, only, continueAt = 0 } = call;
    if (!this.asksFor(resource)) this.plain.call(call, done);
    else if (verb !== 'list' && verb !== 'deletecollection') this.#send(this.#routed(call), done);
    else if (only !== undefined) this.#send({ ...call, ...this.kinds.selection(only) }, done);
    else this.#collect(call, continueAt, null, done);
  }

  start(call: ApiCall): PendingCall {
    const pending = new Pending();
    this.call(call, pending.resolve);
    return pending;
  }

  replica(index: number): ApiClient {
    return new MergedClient(this.plain.replica(index), this.kinds);
  }

  closeConnections(): void {
    this.plain.closeConnections();
  }

  stop(): void {
    this.plain.stop();
  }

  restart(): void {
    this.plain.restart();
  }

  /** Addresses a call for one object to the kind that has it. */
  #routed(call: ApiCall): ApiCall {
    const { path, object, mutate } = call;
    const place = this.kinds.placeOf(path ?? object?.meta.path ?? '');
    if (place.resource === MERGED) return call;
    const mutateStored = (current: KubeObject): KubeObject | null | string => {
      const before = this.kinds.shown(current);
      const after = mutate!(before);
      if (after === null || typeof after === 'string') return after;
      return after === before ? current : movedTo(after, place);
    };
    return {
      ...call,
      resource: place.resource,
      path: path && place.path,
      object: object && movedTo(object, place),
      mutate: mutate && mutateStored,
    };
  }

  /**
   * Visits one kind after the other until the page is full. A `position` is the server's token
   * times the number of kinds, plus the index of the kind.
   */
  #collect(call: ApiCall, position: number, earlier: ApiResult | null, done: Done): void {
    const { resources } = this.kinds;
    const index = position % resources.length;
    const continueAt = Math.floor(position / resources.length);
    // A list of any version is served whole from the watch cache.
    const hasPages = call.verb === 'list' && call.consistency !== 'any';
    const limit = (hasPages && call.limit) || Infinity;
    const left = limit === Infinity ? 0 : limit - (earlier?.count ?? 0);
    this.#send({ ...call, resource: resources[index], limit: left, continueAt }, (part) => {
      if (!isSuccess(part)) return done(part);
      const page = earlier === null ? part : joined(earlier, part);
      if (part.continueAt > 0)
        return done({ ...page, continueAt: part.continueAt * resources.length + index });
      const next = resources.findIndex((one, i) => i > index && !this.#apart.has(one));
      if (next < 0) return done(page);
      if (page.count >= limit) return done({ ...page, continueAt: next });
      // The caller made one call, so its rate limit counts one.
      this.plain.returnToken();
      this.#collect(call, next, page, done);
    });
  }

  #send(call: ApiCall, done: Done): void {
    const { kinds } = this;
    const { resource, consistency, continueAt, selectsPath } = call;
    // The version can be that of another kind, which this kind's watch cache has not reached.
    const needsVersion = consistency === 'notOlderThan' || consistency === 'exact';
    const readsLatest = needsVersion && !continueAt && kinds.resources.length > 1;
    const sent: ApiCall = {
      ...call,
      ...(readsLatest && { consistency: 'consistent', resourceVersion: undefined }),
      selectsPath: selectsPath && ((path) => selectsPath(kinds.shownPath({ resource, path }))),
    };
    this.plain.call(sent, (result) =>
      done({
        ...result,
        object: result.object && kinds.shown(result.object),
        items: result.items?.map((item) => kinds.shown(item)) ?? null,
      }),
    );
  }
}
