/** Models one operator of a scenario: its replicas, each with a manager that runs its program. */
import {
  isBeingDeleted,
  isJobSet,
  type KubeObject,
  type Lease,
  type OperatedObject,
  type ResourceName,
} from '../../spec/objects/index.ts';
import {
  type ClockScenario,
  type OperatorScenario,
  operatorClient,
} from '../../spec/scenario/index.ts';
import type { ClientLibrary, ComponentProcess } from '../client-go/index.ts';
import { loadHost } from '../workload/index.ts';
import { OperatorBacklog } from './backlog.ts';
import { JobSetController } from './batch/jobset.ts';
import { Kueue } from './batch/kueue.ts';
import { queuedKeyOf, waitsForKueue } from './batch/queued-jobs.ts';
import { Restarts } from './batch/restarts.ts';
import { DeclaredController } from './declared.ts';
import { Manager } from './manager.ts';
import { OperatorProcess, type OperatorReplicaState } from './process.ts';

export interface OperatorPlace {
  readonly servers: readonly string[];
  readonly clock: ClockScenario;
  /** The resources whose status an operator writes. */
  readonly operated: ReadonlySet<ResourceName>;
  /** Called when its last replica exits, and when one runs again. Its webhooks need one. */
  readonly onServing: (isServing: boolean) => void;
}

export class OperatorModel {
  readonly #library: ClientLibrary;
  readonly #scenario: OperatorScenario;
  readonly #backlog: OperatorBacklog;
  readonly #process: OperatorProcess;
  readonly #managers = new Map<ComponentProcess, Manager>();
  readonly #restarts: Restarts | null;

  constructor(library: ClientLibrary, scenario: OperatorScenario, place: OperatorPlace) {
    const { name, user, qps, burst, replicas: count, program } = scenario;
    const { servers, clock, onServing } = place;
    this.#library = library;
    this.#scenario = scenario;
    this.#backlog = new OperatorBacklog(library.ctx.metrics, name);
    this.#restarts = program.kind === 'jobset' ? new Restarts(library.ctx) : null;
    const networkHost = library.ownHost(operatorClient(name)) ?? loadHost;
    const own = { name: operatorClient(name), networkHost, timeoutNs: Infinity };
    const client = { ...own, user, qps, burst, servers };
    this.#process = new OperatorProcess(library, scenario.process, {
      // Leader election has a client of its own.
      client: { ...client, qps: Infinity },
      count,
      clock,
      onActive: (preloaded, process) => this.#managers.get(process)?.start(preloaded),
      onInactive: () => {},
    });
    const update = (): void => onServing(this.replicas.some(({ process }) => process.isRunning));
    for (const { process } of this.replicas) {
      const manager = new Manager(library, process, scenario, client, this.#backlog);
      this.#managers.set(process, manager);
      if (program.kind === 'declared') new DeclaredController(manager, program, place.operated);
      else if (program.kind === 'kueue') new Kueue(manager, program);
      else new JobSetController(manager);
      process.onStop(update);
      process.onStart(update);
    }
  }

  get replicas(): readonly OperatorReplicaState[] {
    return this.#process.replicas;
  }

  initialLease(): Lease | null {
    return this.#process.initialLease();
  }

  start(): void {
    this.#process.start(true);
  }

  /** Takes an initial object, or a write that etcd has applied. It does not affect the run. */
  changed(before: KubeObject | null, after: KubeObject | null): void {
    const object = after ?? before;
    if (object === null) return;
    this.#restarts?.changed(before, after);
    const { program } = this.#scenario;
    const { nowNs } = this.#library.ctx.sim;
    const exists = after !== null && !isBeingDeleted(after);
    if (program.kind === 'kueue') {
      const key = queuedKeyOf(object);
      if (key !== '') this.#backlog.setOwed(key, exists && waitsForKueue(object), nowNs);
      return;
    }
    const isOwn =
      program.kind === 'jobset'
        ? isJobSet(object)
        : object.resource === program.resource && program.status !== 'never';
    if (!isOwn) return;
    const { meta, status } = object as OperatedObject;
    const isSeen = status?.observedGeneration === meta.generation;
    this.#backlog.setOwed(meta.path, exists && !isSeen, nowNs);
  }
}
