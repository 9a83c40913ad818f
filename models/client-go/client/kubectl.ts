/**
 * Models kubectl commands as sequences of requests, including pagination, rejected evictions and
 * waiting for deletions, rollouts and conditions.
 *
 * Each command is a new process: it dials, and its token bucket (5/s, burst 10) is full. Lists are
 * consistent (no resourceVersion) and use chunks of 500 (`--chunk-size`). `get` requests a Table,
 * or full objects as JSON with `-o`. The other commands use typed clients with protobuf, as they do
 * since 1.32.
 *
 * Not modelled: discovery (cached on disk), OpenAPI downloads, printing, the watch of `-w`, `apply`
 * of files that are not in the scenario, a bucket per API group (evictions have their own). The
 * events of one object are a list that scans the namespace's events and matches none.
 *
 * Sources: kubernetes/kubectl pkg/cmd (get, describe, drain, scale, rollout), cli-runtime
 * resource.Builder, client-go rest/config.go (default QPS; 50 and 300 apply only to discovery).
 */
import {
  assert,
  type Process,
  type Simulation,
  type Waitable,
} from '../../../engine/core/index.ts';
import {
  type ApiCall,
  type ApiResult,
  clusterAdmin,
  controllerOf,
  type DaemonSet,
  type Deployment,
  type Encoding,
  type FieldSelector,
  isBundle,
  isRolloutComplete,
  isTerminal,
  type KubectlCommand,
  type KubectlTarget,
  type KubeObject,
  kubectlCommandOf,
  LEASE_NAMESPACE,
  type Node,
  type Pod,
  pathOf,
  READYZ,
  type ResourceName,
  resourceInfo,
  type User,
  type WaitCondition,
  waitConditionOf,
} from '../../../spec/objects/index.ts';
import type { ClientLibrary } from '../library.ts';
import { isSuccess } from '../transport/local-results.ts';
import type { ApiClient, ClientOptions, PendingCall } from '../types.ts';
import { ObjectWait } from './object-wait.ts';

const QPS = 5;
const BURST = 10;
/** Retry interval for an eviction that a disruption budget rejects (kubectl pkg/drain). */
const EVICTION_RETRY_NS = 5e9;
/** Polling interval while kubectl waits for a deletion (pkg/drain `waitForDelete`). */
const POLL_NS = 1e9;
/** `kubectl delete` waits a week if it has no --timeout. */
const DELETION_WAIT_NS = 168 * 3600e9;

const KUBECTL_USER: User = clusterAdmin('kubectl');

export function kubectlClient(
  name: string,
  networkHost: string,
  servers: readonly string[],
): ClientOptions {
  const limits = { qps: QPS, burst: BURST, timeoutNs: Infinity };
  return { name, user: KUBECTL_USER, networkHost, servers, ...limits };
}

/** Totals of one kubectl command. */
export interface KubectlOutcome {
  requests: number;
  failures: number;
  /** HTTP status or client error of the last failed request; '' if none. */
  failed: string;
  /** Why kubectl exits with an error; '' if it succeeds. A retried eviction is no error. */
  error: string;
  /** Total size of all responses. */
  bytes: number;
}

type Step<T = void> = Generator<number | Waitable, T, void>;

type Watches = Pick<ClientLibrary, 'reflector'>;

/** Runs one command over a new connection. Only commands that watch need the `library`. */
export function* kubectl(
  sim: Simulation,
  client: ApiClient,
  command: readonly string[],
  done: (outcome: KubectlOutcome) => void = () => {},
  library?: Watches,
): Process {
  const outcome: KubectlOutcome = { requests: 0, failures: 0, failed: '', error: '', bytes: 0 };
  client.restart();
  yield* new Kubectl(sim, client, kubectlCommandOf(command), outcome, library).run();
  client.stop();
  if (outcome.error !== '') outcome.failed ||= 'Error';
  done(outcome);
}

class Kubectl {
  readonly #sim: Simulation;
  readonly #client: ApiClient;
  readonly #args: KubectlCommand;
  readonly #outcome: KubectlOutcome;
  readonly #library: Watches | undefined;

  constructor(
    sim: Simulation,
    client: ApiClient,
    args: KubectlCommand,
    outcome: KubectlOutcome,
    library?: Watches,
  ) {
    this.#library = library;
    this.#sim = sim;
    this.#client = client;
    this.#args = args.onlyReads ? { ...args, verb: 'get' } : args;
    this.#outcome = outcome;
  }

  *run(): Step {
    const { verb, rawCall, words, targets } = this.#args;
    if (rawCall !== undefined) yield* this.#ask(rawCall);
    else if (verb === 'delete') yield* this.#delete();
    else if (verb === 'wait') yield* this.#wait();
    else if (verb === 'rollout' && words[0] === 'status' && this.#args.waits)
      yield* this.#rolloutStatus();
    else if (verb === 'drain') yield* this.#drain();
    else if (verb === 'cluster-info') yield* this.#clusterInfo(words[0] === 'dump');
    else if (targets.length === 0) yield* this.#ask(READYZ);
    else for (const target of targets) yield* this.#visit(target);
  }

  *#visit(target: KubectlTarget): Step {
    const { verb, words } = this.#args;
    const { resource, name } = target;
    if (verb === 'top') return yield* this.#top(resource);
    const paths = yield* this.#paths(target);
    if (verb === 'get' && name === '') return;
    for (const path of paths) {
      if (verb === 'cordon' || verb === 'uncordon') yield* this.#cordon(path, verb === 'cordon');
      else if (verb === 'scale') yield* this.#scale(resource, path);
      else {
        const object = yield* this.#get(resource, path);
        if (verb === 'describe' && object !== null) yield* this.#describeOne(object);
        else if (verb === 'logs')
          yield* this.#ask({ verb: 'get', resource, subresource: 'log', path });
        else if (verb === 'exec')
          yield* this.#ask({ verb: 'create', resource, subresource: verb, path });
        else if (verb === 'rollout' && words[0] === 'restart')
          yield* this.#patch(resource, path, restarted);
      }
    }
  }

  /** Reads an object that must exist. */
  *#get(resource: ResourceName, path: string): Step<KubeObject | null> {
    return this.#found(yield* this.#ask({ verb: 'get', resource, path }), resource, path);
  }

  #found({ code, object }: ApiResult, resource: ResourceName, path: string): KubeObject | null {
    if (code === 404 && !this.#args.ignoresNotFound) {
      this.#outcome.failed ||= '404';
      this.#outcome.error ||= `kubectl found no ${resourceInfo(resource).kind} ${path}`;
    }
    return object;
  }

  /** `failed` labels the command's result; '' keeps that of its last failed request. */
  #giveUp(error: string, failed = ''): void {
    this.#outcome.failures++;
    this.#outcome.failed = failed || this.#outcome.failed;
    this.#outcome.error ||= error;
  }

  /** Finds all objects first, and then waits for one after the other within one timeout. */
  *#wait(): Step {
    const { targets, waitsFor, timeoutNs } = this.#args;
    const untilNs = this.#sim.nowNs + timeoutNs;
    const mayBeMissing = /^(create|delete)$/i.test(waitsFor);
    for (const target of targets) {
      const { resource } = target;
      const condition = waitConditionOf(waitsFor, resource) as WaitCondition;
      let paths = yield* this.#paths(target);
      while (paths.length === 0 && !condition(null)) {
        if (!mayBeMissing) return this.#giveUp(`kubectl found no matching ${resource}`, '404');
        if (this.#sim.nowNs >= untilNs) return this.#timedOut(resource);
        yield POLL_NS / 2;
        paths = yield* this.#paths(target);
      }
      for (const path of paths) {
        if (target.name !== '' || timeoutNs === 0) {
          const result = yield* this.#ask({ verb: 'get', resource, path });
          if (!mayBeMissing) this.#found(result, resource, path);
          if (this.#outcome.error !== '') return;
          if (condition(result.object)) continue;
        }
        if (!(yield* this.#watchUntil(resource, path, condition, untilNs))) return;
      }
    }
  }

  /** Ends with an error if the workload is deleted, or has passed its progress deadline. */
  *#rolloutStatus(): Step {
    for (const target of this.#args.targets) {
      const { resource } = target;
      for (const path of yield* this.#paths(target)) {
        if (target.name !== '' && (yield* this.#get(resource, path)) === null) return;
        let error = '';
        const hasEnded: WaitCondition = (object) => {
          if (object === null) error = 'was deleted';
          else if (isUpdatedOnDelete(object)) error = 'has no rollout status with OnDelete';
          else if (isRolloutComplete(object)) return true;
          else if (isPastDeadline(object)) error = 'exceeded its progress deadline';
          return error !== '';
        };
        const untilNs = this.#sim.nowNs + this.#args.timeoutNs;
        if (!(yield* this.#watchUntil(resource, path, hasEnded, untilNs))) return;
        const { kind } = resourceInfo(resource);
        if (error !== '') return this.#giveUp(`${kind} ${path} ${error}`, 'RolloutFailed');
      }
    }
  }

  /** Returns whether the condition came to hold in time. */
  *#watchUntil(
    resource: ResourceName,
    path: string,
    condition: WaitCondition,
    untilNs: number,
  ): Step<boolean> {
    assert(this.#library !== undefined, 'a command that watches needs the client library');
    const slash = path.indexOf('/');
    const fieldSelector: FieldSelector = { field: 'metadata.name', value: path.slice(slash + 1) };
    const namespace = path.slice(0, Math.max(0, slash));
    const wait = new ObjectWait(this.#sim, condition, untilNs);
    const options = { namespace, fieldSelector, encoding: 'json' } as const;
    const reflector = this.#library.reflector(this.#client, resource, options, wait);
    reflector.start(false);
    this.#outcome.requests += 2;
    yield wait;
    reflector.end();
    if (!wait.isMet) this.#timedOut(`${resourceInfo(resource).kind} ${path}`);
    return wait.isMet;
  }

  #timedOut(awaited: string): void {
    this.#giveUp(`kubectl timed out waiting for ${awaited}`, 'ClientTimeout');
  }

  /** The path of a named target, or those of the objects that a list with the selectors finds. */
  *#paths({ resource, name }: KubectlTarget): Step<string[]> {
    if (name === '') return (yield* this.#list(resource)).map(({ meta }) => meta.path);
    return [pathOf(resourceInfo(resource).namespaced ? this.#args.namespace : '', name)];
  }

  *#describeOne(object: KubeObject): Step {
    if (object.resource === 'nodes') {
      const { name } = object.meta;
      const path = `${LEASE_NAMESPACE}/${name}`;
      yield* this.#ask({ verb: 'get', resource: 'leases', path });
      yield* this.#pages({
        verb: 'list',
        resource: 'pods',
        fieldSelector: { field: 'spec.nodeName', value: name },
      });
    }
    if (!this.#args.showsEvents) return;
    const { namespace, uid } = object.meta;
    const fieldSelector: FieldSelector = { field: 'metadata.name', value: `of ${uid}` };
    yield* this.#pages({ verb: 'list', resource: 'events', namespace, fieldSelector });
  }

  *#top(resource: ResourceName): Step {
    const { code } = yield* this.#ask({
      verb: 'list',
      resource,
      subresource: 'metrics.k8s.io',
      namespace: this.#namespaceOf(resource),
      labelSelector: this.#args.labelSelector,
    });
    if (code === 200 && resource === 'nodes') yield* this.#list('nodes');
  }

  /** Deletes the objects one by one, and then waits for each. */
  *#delete(): Step {
    const { targets, propagation, graceNs, waits, timeoutNs } = this.#args;
    const grace = Number.isNaN(graceNs) ? {} : { graceNs };
    const deleted: KubeObject[] = [];
    for (const target of targets) {
      const { resource } = target;
      for (const path of yield* this.#paths(target)) {
        const result = yield* this.#ask({ verb: 'delete', resource, path, propagation, ...grace });
        const object = target.name === '' ? result.object : this.#found(result, resource, path);
        if (object !== null && waits) deleted.push(object);
      }
    }
    const untilNs = this.#sim.nowNs + Math.min(timeoutNs, DELETION_WAIT_NS);
    for (const object of deleted) {
      if (!(yield* this.#untilGone(object, untilNs))) return;
    }
  }

  /** Cordons all nodes, and then empties one after the other. */
  *#drain(): Step {
    const nodes: string[] = [];
    for (const target of this.#args.targets) {
      for (const node of yield* this.#paths(target)) {
        if (yield* this.#cordon(node, true)) nodes.push(node);
      }
    }
    for (const node of nodes) yield* this.#drainOne(node);
  }

  /**
   * Evicts a node's pods concurrently and retries those that a disruption budget protects.
   * DaemonSet pods and unmanaged pods abort the drain first, unless --ignore-daemonsets or --force
   * covers them (pkg/drain/filters.go).
   */
  *#drainOne(node: string): Step {
    const { force, ignoreDaemonSets, podSelector: labelSelector } = this.#args;
    const fieldSelector: FieldSelector = { field: 'spec.nodeName', value: node };
    const list: ApiCall = { verb: 'list', resource: 'pods', fieldSelector, labelSelector };
    const pods = yield* this.#pages(list);
    const evicted: KubeObject[] = [];
    let refused = 0;
    for (const pod of pods) {
      const owner = controllerOf(pod);
      const isDaemon = owner?.resource === 'daemonsets';
      if (isDaemon) yield* this.#ask({ verb: 'get', resource: 'daemonsets', path: owner.path });
      else evicted.push(pod);
      const done = isTerminal(pod as Pod);
      if (isDaemon ? !ignoreDaemonSets : owner === null && !force && !done) refused++;
    }
    if (refused > 0) {
      return this.#giveUp(`the drain of ${node} needs --ignore-daemonsets or --force`);
    }
    if (yield* this.#empty(evicted)) return;
    this.#outcome.error ||= `the drain left pods on ${node}`;
    // After a failure, `deleteOrEvictPodsSimple` lists the remaining pods.
    yield* this.#pages(list);
  }

  /** Models pkg/drain `evictPods` in rounds. Returns whether all pods were removed. */
  *#empty(pods: readonly KubeObject[]): Step<boolean> {
    const sim = this.#sim;
    const untilNs = sim.nowNs + this.#args.timeoutNs;
    const going = new Set<KubeObject>();
    const failed: KubeObject[] = [];
    let refused = yield* this.#evict(pods, going, failed);
    let retryNs = sim.nowNs + EVICTION_RETRY_NS;
    while (sim.nowNs < untilNs) {
      const roundNs = sim.nowNs;
      if (refused.length > 0 && sim.nowNs >= retryNs) {
        for (const pending of this.#lookFor(refused)) yield* this.#result(pending);
        refused = yield* this.#evict(refused, going, failed);
        retryNs = roundNs + EVICTION_RETRY_NS;
      }
      const polled = [...going];
      for (const [i, pending] of this.#lookFor(polled).entries()) {
        const found = yield* this.#result(pending);
        if (found.object?.meta.uid !== polled[i].meta.uid) going.delete(polled[i]);
        if (!isSuccess(found) && found.code !== 404) failed.push(polled[i]);
      }
      if (going.size + refused.length === 0) {
        // An eviction that a budget refused at first has now succeeded.
        if (failed.length === 0 && this.#outcome.failed === '429') this.#outcome.failed = '';
        return failed.length === 0;
      }
      yield Math.max(
        0,
        Math.min(going.size > 0 ? roundNs + POLL_NS : retryNs, untilNs) - sim.nowNs,
      );
    }
    this.#outcome.failures++;
    return false;
  }

  #lookFor(pods: readonly KubeObject[]): PendingCall[] {
    return pods.map(({ meta: { path } }) =>
      this.#client.start({ verb: 'get', resource: 'pods', path }),
    );
  }

  /** Evicts pods and returns those rejected with 429. Updates `going` and `failed`. */
  *#evict(
    pods: readonly KubeObject[],
    going: Set<KubeObject>,
    failed: KubeObject[],
  ): Step<KubeObject[]> {
    const { disableEviction, graceNs } = this.#args;
    const pending = pods.map(({ meta }) =>
      this.#client.start({
        ...(disableEviction
          ? { verb: 'delete' }
          : { verb: 'create', subresource: 'eviction', bodyBytes: 200 }),
        resource: 'pods',
        path: meta.path,
        uid: meta.uid,
        aboutUid: meta.uid,
        ...(Number.isNaN(graceNs) ? {} : { graceNs }),
      }),
    );
    const refused: KubeObject[] = [];
    for (let i = 0; i < pods.length; i++) {
      const result = yield* this.#result(pending[i]);
      if (result.code === 429) refused.push(pods[i]);
      else if (isSuccess(result)) going.add(pods[i]);
      else if (result.code !== 404) failed.push(pods[i]);
    }
    return refused;
  }

  /** Reads the object once, and then watches it (pkg/cmd/wait `IsDeleted`). */
  *#untilGone({ resource, meta }: KubeObject, untilNs: number): Step<boolean> {
    const isGone: WaitCondition = (object) => object?.meta.uid !== meta.uid;
    const found = yield* this.#ask({ verb: 'get', resource, path: meta.path });
    return isGone(found.object) || (yield* this.#watchUntil(resource, meta.path, isGone, untilNs));
  }

  /** Returns whether the node exists. `RunCordonOrUncordon` ignores a failed patch. */
  *#cordon(path: string, unschedulable: boolean): Step<boolean> {
    const found = yield* this.#get('nodes', path);
    if (found === null) return false;
    if ((found as Node).spec.unschedulable === unschedulable) return true;
    yield* this.#patch('nodes', path, (current) => {
      const node = current as Node;
      if (node.spec.unschedulable === unschedulable) return node;
      const changed: Node = {
        ...node,
        resourceVersion: 0,
        spec: { ...node.spec, unschedulable },
      };
      return changed;
    });
    return true;
  }

  *#scale(resource: ResourceName, path: string): Step {
    const { replicas } = this.#args;
    const mutate = (current: KubeObject): KubeObject => {
      const scaled = current as Deployment; // Has spec.replicas, like all scalable objects.
      if (scaled.spec.replicas === replicas) return scaled;
      const meta = { ...scaled.meta, generation: scaled.meta.generation + 1 };
      const spec = { ...scaled.spec, replicas };
      const changed: Deployment = { ...scaled, meta, resourceVersion: 0, spec };
      return changed;
    };
    yield* this.#patch(resource, path, mutate, 'scale');
  }

  *#clusterInfo(dump: boolean): Step {
    if (!dump) {
      yield* this.#list('services', 'kube-system');
      return;
    }
    yield* this.#list('nodes');
    const namespaces = ['default', 'kube-system'];
    if (this.#args.allNamespaces) {
      namespaces.length = 0;
      for (const { meta } of yield* this.#list('namespaces')) namespaces.push(meta.name);
    }
    for (const namespace of namespaces) {
      yield* this.#list('events', namespace);
      yield* this.#list('replicationcontrollers', namespace);
      yield* this.#list('services', namespace);
      yield* this.#list('daemonsets', namespace);
      yield* this.#list('deployments', namespace);
      yield* this.#list('replicasets', namespace);
      for (const pod of yield* this.#list('pods', namespace)) {
        const { path } = pod.meta;
        yield* this.#ask({ verb: 'get', resource: 'pods', subresource: 'log', path });
      }
    }
  }

  *#list(resource: ResourceName, namespace = this.#namespaceOf(resource)): Step<KubeObject[]> {
    const { labelSelector, fieldSelector } = this.#args;
    return yield* this.#pages({ verb: 'list', resource, namespace, labelSelector, fieldSelector });
  }

  *#pages(call: ApiCall): Step<KubeObject[]> {
    const items: KubeObject[] = [];
    let page: ApiCall = {
      ...call,
      consistency: 'consistent',
      limit: this.#args.chunkSize,
      wantItems: true,
    };
    for (;;) {
      const result = yield* this.#ask(page);
      for (const item of result.items ?? []) if (!isBundle(item)) items.push(item);
      if (!isSuccess(result) || result.continueAt === 0) return items;
      const { continueAt, resourceVersion } = result;
      page = { ...page, consistency: 'exact', continueAt, resourceVersion };
    }
  }

  *#patch(
    resource: ResourceName,
    path: string,
    mutate: NonNullable<ApiCall['mutate']>,
    subresource: 'scale' | '' = '',
  ): Step {
    const call = { verb: 'patch', resource, subresource, path, mutate, bodyBytes: 200 } as const;
    this.#found(yield* this.#ask(call), resource, path);
  }

  *#ask(call: ApiCall): Step<ApiResult> {
    const result = yield* this.#result(this.#client.start({ ...call, encoding: this.#encoding }));
    if (!isSuccess(result) && result.code !== 404) {
      this.#outcome.error ||= `kubectl got ${this.#outcome.failed} on ${call.verb} ${call.resource}`;
    }
    return result;
  }

  get #encoding(): Encoding {
    const { verb, raw, asTable } = this.#args;
    if (raw !== '') return 'json';
    if (verb !== 'get') return 'protobuf';
    return asTable ? 'table' : 'json';
  }

  *#result(pending: PendingCall): Step<ApiResult> {
    yield pending;
    const result = pending.result!;
    this.#outcome.requests++;
    this.#outcome.bytes += result.bytes;
    if (!isSuccess(result) && result.code !== 404) {
      this.#outcome.failures++;
      this.#outcome.failed = result.code === 0 ? result.reason : `${result.code}`;
    }
    return result;
  }

  #namespaceOf(resource: ResourceName): string {
    const { allNamespaces, namespace } = this.#args;
    return allNamespaces || !resourceInfo(resource).namespaced ? '' : namespace;
  }
}

function isUpdatedOnDelete(object: KubeObject): boolean {
  // Every rollout target has a strategy.
  return (object as DaemonSet).spec.strategy === 'OnDelete';
}

function isPastDeadline(object: KubeObject): boolean {
  if (object.resource !== 'deployments') return false;
  const { meta, status } = object as Deployment;
  return status.observedGeneration >= meta.generation && status.isPastDeadline === true;
}

/** Changes the pod template's hash, as the annotation of `kubectl rollout restart` does. */
function restarted(current: KubeObject): KubeObject {
  const before = current as Deployment; // Every rollout target has a pod template.
  const generation = before.meta.generation + 1;
  const template = { ...before.spec.template, hash: `${before.spec.template.hash}r${generation}` };
  const changed: Deployment = {
    ...before,
    meta: { ...before.meta, generation },
    resourceVersion: 0,
    spec: { ...before.spec, template },
  };
  return changed;
}
