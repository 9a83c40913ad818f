/**
 * WaitForControlledPodsRunning. After each change of a workload's spec, a checker counts its pods
 * every 5 s. It reads informers, so its polls send no requests.
 */

import type { Process } from '../../../../engine/core/index.ts';
import {
  controllerOf,
  EVERYTHING,
  isBeingDeleted,
  isTerminal,
  LABEL_REVISION,
  type Pod,
  type ReplicaSet,
} from '../../../../spec/objects/index.ts';
import type { LoaderCallOf } from '../../../../spec/scenario/index.ts';
import { WaitGroup } from '../../../client-go/index.ts';
import type { Workload } from '../../accounts/desired-state.ts';
import type { Task } from '../driver.ts';
import { awaitObjects, type FailedWait, reportWait } from '../object-wait.ts';
import type { StepReport } from '../report.ts';
import { builtIn, type Tool, type Watch } from '../tool.ts';
import { type Framework, POLL_NS, RETRIES, type Started } from './framework.ts';

type Call = LoaderCallOf<'WaitForControlledPodsRunning'>;

interface PodCounts {
  /** Pods that have not ended, including those that terminate. */
  active: number;
  /** Those of them that are ready and have the current template. */
  ready: number;
}

export function isRunning(pod: Pod): boolean {
  return pod.status.phase === 'Running' && pod.status.ready && !isBeingDeleted(pod);
}

/** The informers of all pods and ReplicaSets, which every such measurement shares. */
export class PodIndex {
  readonly #pods: Watch<'pods'>;
  readonly #sets: Watch<'replicasets'>;
  /** The template hash of each ReplicaSet, by Deployment. Pods can outlive both. */
  readonly #hashes = new Map<number, Map<number, string>>();
  /** The Deployment of each ReplicaSet. */
  readonly #owners = new Map<number, number>();
  /** The latest counts of each workload, until one of its pods changes. */
  readonly #counts = new Map<number, PodCounts & { readonly hash: string | null }>();
  #hasStarted = false;

  constructor(tool: Tool) {
    this.#pods = tool.watch('pods', { kind: builtIn('pods'), selector: EVERYTHING });
    this.#sets = tool.watch('replicasets', { kind: builtIn('replicasets'), selector: EVERYTHING });
    this.#pods.informer.addIndex('owner', (pod) => `${controllerOf(pod)?.uid}`);
    this.#sets.informer.addHandlers({ onAdd: (set) => this.#add(set) });
    const changed = (pod: Pod): void => {
      const uid = controllerOf(pod)?.uid ?? 0;
      this.#counts.delete(uid);
      this.#counts.delete(this.#owners.get(uid) ?? 0);
    };
    this.#pods.informer.addHandlers({
      onAdd: changed,
      onUpdate: (_, old) => changed(old),
      onDelete: changed,
      count: () => 0,
    });
  }

  #add(set: ReplicaSet): void {
    const owner = controllerOf(set)?.uid ?? 0;
    this.#owners.set(set.meta.uid, owner);
    this.#counts.delete(owner);
    const hashes = this.#hashes.get(owner) ?? new Map();
    this.#hashes.set(owner, hashes.set(set.meta.uid, set.spec.template.hash));
  }

  *start(): Process {
    if (this.#hasStarted) return;
    this.#hasStarted = true;
    yield* this.#pods.sync();
    yield* this.#sets.sync();
  }

  countsOf({ meta, spec }: Workload, checksUpdates: boolean): PodCounts {
    const hash = checksUpdates ? spec.template.hash : null;
    const known = this.#counts.get(meta.uid);
    if (known?.hash === hash) return known;
    const counts = { active: 0, ready: 0, hash };
    this.#counts.set(meta.uid, counts);
    for (const [uid, ofOwner] of this.#hashes.get(meta.uid) ?? [[meta.uid, hash]]) {
      for (const pod of this.#pods.informer.byIndex('owner', `${uid}`)) {
        const isCurrent = !checksUpdates || (pod.meta.labels[LABEL_REVISION] ?? ofOwner) === hash;
        if (isBeingDeleted(pod) || !isTerminal(pod)) counts.active++;
        if (isCurrent && isRunning(pod)) counts.ready++;
      }
    }
    return counts;
  }
}

/** NaN until the controller of a DaemonSet has counted its nodes. */
function wantedPods(workload: Workload): number {
  if (workload.resource === 'jobs') return workload.spec.parallelism;
  if (workload.resource !== 'daemonsets') return workload.spec.replicas;
  return workload.status.desired || (workload.status.observedGeneration > 0 ? 0 : Number.NaN);
}

interface Checker {
  failed: FailedWait | null;
}

class ControlledPods {
  readonly watch: Watch<Workload['resource']>;
  readonly #framework: Framework;
  readonly #index: PodIndex;
  readonly #call: Call;
  readonly #running = new WaitGroup();
  /** The latest checker of each workload, until it succeeds. */
  readonly #checkers = new Map<string, Checker>();
  /** Before a gather, a later step can still unblock the pods. */
  #isGathering = false;

  constructor(framework: Framework, index: PodIndex, call: Call) {
    this.#framework = framework;
    this.#index = index;
    this.#call = call;
    // The cast is safe: the reader skips a measurement of any other kind.
    const resource = call.selection.kind.resource as Workload['resource'];
    const check = (workload: Workload): void =>
      framework.tool.driver.spawn(this.#check(workload), this.#running);
    this.watch = framework.tool.watch(resource, call.selection, 'json');
    this.watch.informer.addHandlers({
      onAdd: check,
      onUpdate: (workload, old) => workload.spec !== old.spec && check(workload),
      onDelete: check,
    });
  }

  *#check(workload: Workload): Process {
    const { timeoutNs, margin, checksUpdates, selection } = this.#call;
    const { path } = workload.meta;
    const checker: Checker = { failed: null };
    this.#checkers.set(path, checker);
    const isReplaced = (): boolean => this.#checkers.get(path) !== checker;
    checker.failed = yield* awaitObjects(this.#framework.tool, {
      intervalNs: POLL_NS,
      timeoutNs,
      timeoutName: 'operationTimeout',
      obstacle: () => {
        const latest = this.watch.informer.get(path);
        const wanted = latest === undefined ? 0 : wantedPods(latest);
        const { active, ready } = this.#index.countsOf(workload, checksUpdates);
        if (isReplaced() || (ready >= wanted - margin && active <= wanted)) return null;
        const state =
          ready < wanted ? `has ${ready} of ${wanted} pods running` : `still has ${active} pods`;
        return {
          text: `${selection.kind.kind} ${path} ${state}`,
          count: ready + active,
          endsByItself: !this.#isGathering,
        };
      },
    });
    if (checker.failed === null && !isReplaced()) this.#checkers.delete(path);
  }

  *gather({ selection, syncTimeoutNs }: Call, report: StepReport): Process {
    const { tool, dynamic } = this.#framework;
    const { informer } = this.watch;
    const listed = yield* tool.list(dynamic, selection, { retries: RETRIES });
    if (listed === null)
      return tool.log.fail(report, `no list of ${selection.kind.kind} objects succeeded`);
    const hasCaughtUp = (): boolean =>
      informer.size === listed.length &&
      listed.every(
        (one) => (informer.get(one.meta.path)?.resourceVersion ?? -1) >= one.resourceVersion,
      );
    if (
      !(yield* tool.driver.poll({ intervalNs: POLL_NS, timeoutNs: syncTimeoutNs }, hasCaughtUp))
    ) {
      return tool.log.fail(report, 'its informer did not catch up within syncTimeout');
    }
    this.#isGathering = true;
    yield this.#running;
    this.#isGathering = false;
    for (const { failed } of this.#checkers.values()) yield* reportWait(tool, report, failed);
  }
}

export function* startControlledPods(
  framework: Framework,
  index: PodIndex,
  start: Call,
): Task<Started<Call['method']>> {
  const measurement = new ControlledPods(framework, index, start);
  yield* index.start();
  yield* measurement.watch.sync();
  return (call, report) => {
    if (call.action === 'stop') measurement.watch.stop();
    return call.action === 'gather' ? measurement.gather(call, report) : null;
  };
}
