/** A benchmark's wait for objects, with the reason why it did not succeed. */
import { NS_PER_S } from '../../../engine/core/index.ts';
import type { Polling, Task } from './driver.ts';
import type { StepReport } from './report.ts';
import type { Tool } from './tool.ts';

/** The tools would poll on for hours, which takes minutes to simulate. */
const STALL_MINUTES = 15;

/** What a wait still waits for. */
interface Obstacle {
  /** 'Pod a/b is not ready'. */
  readonly text: string;
  /** The number of objects. A change of it is progress. */
  readonly count: number;
  /** It can end although no pod changes. */
  readonly endsByItself?: boolean;
  /** Nothing is wrong with the objects that exist, but others were never created. */
  readonly lacksObjects?: boolean;
}

interface ObjectWait extends Polling {
  /** The tool's name for the timeout. */
  readonly timeoutName: string;
  /** Null once the wait is over. */
  obstacle(): Task<Obstacle | null> | Obstacle | null;
}

export interface FailedWait {
  readonly error: string;
  readonly hasStalled: boolean;
  /** Why the model cannot end this wait; '' if a real run would fail too. */
  readonly unsimulated: string;
}

/** Polls until the timeout, or until nothing has changed for a long time. Null for a success. */
export function* awaitObjects(tool: Tool, wait: ObjectWait): Task<FailedWait | null> {
  const { work } = tool.driver.world;
  const seen: { obstacle: Obstacle | null; changedNs: number } = {
    obstacle: { text: 'nothing was checked', count: Number.NaN },
    changedNs: tool.nowNs,
  };
  const endedEarly = yield* tool.driver.poll(wait, function* () {
    const found = wait.obstacle();
    const obstacle = found !== null && Symbol.iterator in found ? yield* found : found;
    if (obstacle?.count !== seen.obstacle?.count || obstacle?.endsByItself)
      seen.changedNs = tool.nowNs;
    seen.obstacle = obstacle;
    const idleNs = tool.nowNs - Math.max(seen.changedNs, work.benchmarkPods.activeUntilNs);
    return obstacle === null || idleNs >= STALL_MINUTES * 60 * NS_PER_S;
  });
  if (seen.obstacle === null) return null;
  const limit = endedEarly ? `${STALL_MINUTES} minutes without progress` : wait.timeoutName;
  return {
    error: `${seen.obstacle.text} after ${limit}`,
    hasStalled: endedEarly,
    unsimulated: tool.whyUnsimulated(seen.obstacle.lacksObjects === true),
  };
}

/** A standstill ends the benchmark, because later waits would stall too. */
export function* reportWait(
  tool: Tool,
  report: StepReport,
  failed: FailedWait | null,
  isFatal = false,
): Task<void> {
  if (failed === null) return;
  const { error, hasStalled, unsimulated } = failed;
  if (unsimulated !== '') return tool.log.giveUp(report, unsimulated);
  if (hasStalled) yield* tool.abort(`${report.name}: ${error}`);
  tool.log.blame({ kind: 'timeout', text: error });
  if (isFatal) yield* tool.abort(`${report.name}: ${error}`);
  tool.log.fail(report, error);
}
