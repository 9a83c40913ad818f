/** ClusterLoader2's waits for Jobs, and for a number of pods, claims or volumes. */

import { NS_PER_S, type Process } from '../../../../engine/core/index.ts';
import {
  creationTimestampNs,
  isTerminal,
  type Job,
  type KubeObject,
  type PersistentVolume,
  type Pod,
} from '../../../../spec/objects/index.ts';
import type { LoaderCallOf } from '../../../../spec/scenario/index.ts';
import type { Task } from '../driver.ts';
import { awaitObjects, reportWait } from '../object-wait.ts';
import type { StepReport } from '../report.ts';
import type { Tool } from '../tool.ts';
import { isRunning } from './controlled-pods.ts';
import { type Framework, RETRIES, type Started, transitionData } from './framework.ts';

type CountMethod = 'WaitForRunningPods' | 'WaitForBoundPVCs' | 'WaitForAvailablePVs';
type JobMethod = 'WaitForFinishedJobs' | 'JobLifecycleLatency';

function isCounted(object: KubeObject): boolean {
  if (object.resource === 'pods') return isRunning(object as Pod);
  const wanted = object.resource === 'persistentvolumes' ? 'Available' : 'Bound';
  return (object as PersistentVolume).phase === wanted;
}

export function* waitForCount(
  tool: Tool,
  call: LoaderCallOf<CountMethod>,
  report: StepReport,
): Process {
  const { resource, kind } = call.selection.kind;
  const watch = tool.watch(resource, call.selection);
  yield* watch.sync();
  const failed = yield* awaitObjects(tool, {
    intervalNs: call.intervalNs,
    timeoutNs: call.timeoutNs,
    timeoutName: 'the timeout',
    obstacle() {
      const all: KubeObject[] = [...watch.informer.values()];
      const others = all.filter((one) => !isCounted(one));
      const count = all.length - others.length;
      if (count === call.count && (resource !== 'pods' || (others as Pod[]).every(isTerminal)))
        return null;
      return {
        text: `${count} of ${call.count} ${kind} objects are ready`,
        count,
        lacksObjects: others.length === 0 && count < call.count,
      };
    },
  });
  watch.stop();
  yield* reportWait(tool, report, failed, call.isFatal);
}

/** A Job's timestamps have whole seconds. */
function lifecycleData(jobs: readonly Job[]): object {
  const between = (fromNs = Number.NaN, toNs = Number.NaN): number =>
    creationTimestampNs(toNs) - creationTimestampNs(fromNs);
  const complete = jobs.filter(({ status }) => status.finished === 'Complete');
  return transitionData({
    create_to_start: jobs.map(({ meta, status }) => between(meta.createdNs, status.startNs)),
    start_to_complete: complete.map(({ status }) => between(status.startNs, status.finishedNs)),
  });
}

export function* startJobWait(
  { tool, typed }: Framework,
  start: LoaderCallOf<JobMethod>,
): Task<Started<JobMethod>> {
  const watch = tool.watch('jobs', start.selection);
  const jobs = new Map<string, Job>();
  const seen = (job: Job): unknown => jobs.set(job.meta.path, job);
  const onDelete = (job: Job): unknown => job.status.finished === '' && jobs.delete(job.meta.path);
  const open = (): Job[] => [...jobs.values()].filter(({ status }) => status.finished === '');
  watch.informer.addHandlers({ onAdd: seen, onUpdate: seen, onDelete });
  yield* watch.sync();
  return function* ({ method, identifier, selection, timeoutNs }, report) {
    if (method === 'WaitForFinishedJobs') yield* tool.list(typed, selection, { retries: RETRIES });
    const failed = yield* awaitObjects(tool, {
      intervalNs: NS_PER_S,
      timeoutNs,
      timeoutName: 'the timeout',
      obstacle() {
        const left = open();
        if (left.length === 0) return null;
        return {
          text: `${left.length} of ${jobs.size} Jobs have not finished`,
          count: left.length,
          endsByItself: left.some(({ spec }) => spec.activeDeadlineNs < Infinity),
        };
      },
    });
    yield* reportWait(tool, report, failed);
    if (method === 'WaitForFinishedJobs') return;
    watch.stop();
    tool.log.summary(`${method}_${identifier}`, lifecycleData([...jobs.values()]));
  };
}
