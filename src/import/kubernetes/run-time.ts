/** Reads from the images and commands of a pod how long it runs. */

import { NS_PER_S } from '../../../engine/core/index.ts';
import { isPauseImage, kindIs } from '../../../spec/objects/index.ts';
import { formatUnit, parseGoDuration } from '../../../spec/units/index.ts';
import { JOB_RUNS_NS } from '../../scenario/kubernetes/pods.ts';
import { type Sleep, sleepOf } from '../../scenario/pod-spec/sleep.ts';
import type { Reading } from '../reader/reading.ts';
import { wordsOf } from './container-command.ts';
import type { ContainerManifest } from './manifests/container.ts';
import type { PodSpecManifest } from './manifests/pod-template.ts';

export const UNREAD_SLEEP =
  'a sleep is not simulated as written if it depends on a variable or a condition, or is in an ' +
  'init container';

export interface RunTime {
  /** The template's field of that name. Undefined if its default applies. */
  readonly runsFor: string | undefined;
  readonly hasUnreadSleep: boolean;
}

function containerSleep(container: ContainerManifest): Sleep {
  const image = container.image ?? '';
  if (isPauseImage(image)) return sleepOf(['pause']);
  const words = wordsOf(container);
  // The sleep image of Kubernetes' performance tests takes a Go duration.
  const ns = /\/sleep\b/.test(image) ? parseGoDuration(words[0] ?? '') : 0;
  if (ns > 0) return sleepOf(['sleep', `${ns / NS_PER_S}`]);
  return words.length > 0 ? sleepOf(words) : { ns: 0, isUncertain: false, runsProgram: true };
}

export function preStopSleep(container: ContainerManifest): Sleep {
  return sleepOf(wordsOf(container.lifecycle?.preStop?.exec ?? {}));
}

function canEnd(spec: PodSpecManifest): boolean {
  return (spec.restartPolicy ?? 'Always') !== 'Always';
}

/**
 * A pod runs until its last container ends. A container that does more than sleep runs at least
 * for the default time. An uncertain sleep is left out, because it often follows only a failure.
 */
export function runTimeOf(kind: string, spec: PodSpecManifest): RunTime {
  const isJob = kindIs(kind, 'batch');
  const defaultNs = isJob ? JOB_RUNS_NS : Infinity;
  const containers = spec.containers ?? [];
  const sleeps = isJob || canEnd(spec) ? containers.map(containerSleep) : [];
  const inits = (spec.initContainers ?? []).map(containerSleep);
  const hasUnreadSleep =
    [...sleeps, ...containers.map(preStopSleep)].some(({ isUncertain }) => isUncertain) ||
    inits.some(({ ns, isUncertain }) => ns > 0 && ns < Infinity && !isUncertain);
  const ns = Math.max(0, ...sleeps.map((one) => (one.isUncertain ? 0 : one.ns)));
  const isLowerBound = sleeps.some((one) => one.runsProgram || one.isUncertain);
  if (ns === 0 || (isLowerBound && ns <= defaultNs)) return { runsFor: undefined, hasUnreadSleep };
  return { runsFor: ns === Infinity ? 'forever' : formatUnit('duration', ns), hasUnreadSleep };
}

/** Records the commands that only sleep, since the scenario follows those. */
export function useSleeps(reading: Reading, spec: PodSpecManifest): void {
  const isExact = ({ ns, isUncertain, runsProgram }: Sleep): boolean =>
    ns > 0 && !isUncertain && !runsProgram;
  for (const container of spec.containers ?? []) {
    if (canEnd(spec) && isExact(containerSleep(container)))
      reading.use(container, 'command', 'args');
    if (isExact(preStopSleep(container)))
      reading.use(container.lifecycle?.preStop?.exec, 'command');
  }
}

/** A command that gives the same run time, and has none of the container's own words. */
export function publicSleepCommand(
  container: ContainerManifest,
  spec: PodSpecManifest,
): { command?: string[] } {
  if (!canEnd(spec) || wordsOf(container).length === 0) return {};
  const { ns, isUncertain, runsProgram } = containerSleep(container);
  if (ns === 0 && runsProgram && !isUncertain) return {};
  const sleep = `sleep ${isUncertain ? '$UNKNOWN' : ns / NS_PER_S}`;
  return { command: ['sh', '-c', runsProgram ? `${sleep}; program` : sleep] };
}
