/**
 * Models the cluster autoscaler's process and its API traffic: a lease, an initial list of all
 * nodes, a status ConfigMap, and pod events. It exits if it loses the lease or the list fails.
 *
 * Follows kubernetes/autoscaler cluster-autoscaler: main.go, clusterstate/utils/status.go,
 * utils/kubernetes/factory.go.
 *
 * Not modelled: its liveness probe.
 */
import type { Waitable } from '../../engine/core/index.ts';
import type { ModelContext } from '../../engine/resource/index.ts';
import { raiseOmission } from '../../spec/limits/index.ts';
import {
  type Lease,
  metaOf,
  type OpaqueObject,
  type Pod,
  type User,
} from '../../spec/objects/index.ts';
import {
  type ApiClient,
  type ClientLibrary,
  type ComponentProcess,
  type EventRecorder,
  electorTimeoutNs,
  isSuccess,
  LeaderElector,
} from '../client-go/index.ts';
import type { Host } from '../machine/index.ts';

export interface AutoscalerPlace {
  readonly library: ClientLibrary;
  readonly host: Host;
  readonly servers: readonly string[];
}

const NAME = 'cluster-autoscaler';
const USER: User = {
  name: 'system:serviceaccount:kube-system:cluster-autoscaler',
  groups: ['system:serviceaccounts', 'system:serviceaccounts:kube-system'],
  agent: NAME,
  authentication: 'serviceAccountToken',
};
/** main.go defaultLeaderElectionConfiguration. */
const ELECTION = {
  enabled: true,
  leaseDurationNs: 15e9,
  renewDeadlineNs: 10e9,
  retryPeriodNs: 2e9,
  releaseOnExit: false,
};
const STATUS = { name: 'cluster-autoscaler-status', namespace: 'kube-system' };
const STATUS_PATH = `${STATUS.namespace}/${STATUS.name}`;
const STATUS_BYTES = 2000;
/**
 * Minimum interval between events with the same object and reason (factory.go
 * `getCorrelationOptions`).
 */
const QUIET_NS = 300e9;

type Steps = Generator<number | Waitable, void, void>;

export class AutoscalerProcess {
  readonly process: ComponentProcess;
  /** The API client for everything except leader election. */
  readonly client: ApiClient;
  readonly #ctx: ModelContext;
  readonly #o: AutoscalerPlace;
  readonly #elector: LeaderElector;
  readonly #recorder: EventRecorder;
  /** When the suppression of an event ends, by pod uid and reason; earliest first. */
  readonly #quietNs = new Map<string, number>();

  constructor(ctx: ModelContext, o: AutoscalerPlace, onLeading: (preloaded: boolean) => void) {
    this.#ctx = ctx;
    this.#o = o;
    this.process = o.library.process(o.host, {
      name: NAME,
      cpuWeight: 100,
      cpuQuotaCores: Infinity,
      memoryLimitBytes: Infinity,
      supervisor: 'kubelet',
    });
    this.client = this.#client(NAME, Infinity);
    this.#recorder = o.library.recorder(this.client, this.process);
    this.process.onStop(() => this.#quietNs.clear());
    o.host.onState((state) => {
      if (state === 'down') raiseOmission(ctx.metrics, 'autoscaler-replacement');
    });
    this.#elector = new LeaderElector(o.library, {
      process: this.process,
      client: this.#client(`${NAME}/leader-election`, electorTimeoutNs(ELECTION)),
      election: ELECTION,
      lease: NAME,
      onStartedLeading: onLeading,
    });
    this.process.onStart(() => this.process.spawn(this.#startAgain()));
  }

  initialLease(): Lease {
    return this.#elector.initialLease();
  }

  start(preloaded: boolean): void {
    this.#elector.start(preloaded);
  }

  /** Records a rate-limited event on each pod (status/eventing_scale_up_processor.go). */
  tell(pods: readonly Pod[], reason: 'TriggeredScaleUp' | 'NotTriggerScaleUp'): void {
    const { nowNs } = this.#ctx.sim;
    for (const [key, untilNs] of this.#quietNs) {
      if (untilNs > nowNs) break;
      this.#quietNs.delete(key);
    }
    for (const pod of pods) {
      const key = `${pod.meta.uid}/${reason}`;
      if (this.#quietNs.has(key)) continue;
      this.#quietNs.set(key, nowNs + QUIET_NS);
      this.#recorder.record(pod, reason);
    }
  }

  /** Writes the status ConfigMap and ignores errors (status.go `WriteStatusConfigMap`). */
  *writeStatus(): Steps {
    const target = { resource: 'configmaps', path: STATUS_PATH } as const;
    const read = this.client.start({ verb: 'get', ...target });
    yield read;
    const { code, object: old } = read.result ?? { code: 0, object: null };
    if (code !== 200 && code !== 404) return;
    const object: OpaqueObject = {
      resource: 'configmaps',
      meta: old?.meta ?? metaOf(this.#o.library.uids, this.#ctx.sim.nowNs, STATUS),
      bytes: STATUS_BYTES,
      resourceVersion: 0,
      data: {},
    };
    const verb = code === 404 ? 'create' : 'update';
    yield this.client.start({
      verb,
      ...target,
      object,
      resourceVersion: old?.resourceVersion ?? 0,
    });
  }

  /** main.go: "Failed to get nodes from apiserver" is fatal. */
  *#startAgain(): Steps {
    const list = this.client.start({ verb: 'list', resource: 'nodes', wantItems: false });
    yield list;
    if (list.result !== null && isSuccess(list.result)) this.start(false);
    else this.process.exit('nodes not listed');
  }

  #client(name: string, timeoutNs: number): ApiClient {
    const { library, host, servers } = this.#o;
    const limits = { qps: 5, burst: 10, timeoutNs };
    return library.client(
      { name, user: USER, networkHost: host.name, servers, transport: NAME, ...limits },
      this.process,
    );
  }
}
