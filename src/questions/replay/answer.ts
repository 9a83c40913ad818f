/** The lines that `replay` adds to the answer of its run. */

import { NS_PER_S } from '../../../engine/core/index.ts';
import type { Answer, Block } from '../../output/answer.ts';
import { lines } from '../../output/answer.ts';
import { formatValue } from '../../output/format.ts';
import type { ReplayOutcome } from './result.ts';

/** Describes the outcome, and what became of the trace's pods. */
function replayLines(found: ReplayOutcome): Block {
  const { accepted, unfinished: open, createdByUpdates, during, pods: counts } = found;
  const rejected = found.rejected.reduce((sum, { calls }) => sum + calls, 0);
  const codes = found.rejected.map(({ outcome, calls }) => `${outcome}: ${calls}`);
  const why = rejected === 0 ? '' : ` (${codes.join(', ')})`;
  const texts = [
    `Replay ${found.replication}: ${accepted} calls accepted, ${rejected} rejected${why}`,
  ];
  if (found.rejected.some(({ outcome }) => outcome === '404')) {
    texts.push(
      '404 does not mean overload: the scenario lacks these objects. Import them and pass ' +
        '--scenario.',
    );
  }
  if (counts !== undefined && counts.created > 0) {
    const { created, unscheduled, deletedEarly, started, failed } = counts;
    const placed = created - unscheduled - deletedEarly;
    texts.push(
      `${created} pods created: ${placed} placed, ${unscheduled} unscheduled, ` +
        `${started} started, ${failed} failed, ${deletedEarly} deleted before they started`,
    );
  }
  if (open > 0) {
    const horizonS = Math.ceil(found.longHorizonNs / NS_PER_S);
    texts.push(`${open} calls had not finished at the end. To wait, add -s horizon=${horizonS}s.`);
  }
  if (createdByUpdates > 0) {
    texts.push(
      `${createdByUpdates} updates were replayed as creations, because the scenario lacks their objects.`,
    );
  }
  if (during !== null) {
    texts.push(
      `API calls during the trace: ${formatValue(during.callsPerSecond, '1/s')}. The averages ` +
        `above include ${Math.round(during.idleNs / NS_PER_S)} s after its end.`,
    );
  }
  return lines(...texts);
}

export function replayAnswer(ofRun: Answer, outcomes: readonly ReplayOutcome[]): Answer {
  return {
    ...ofRun,
    blocks: [...(ofRun.blocks ?? []), ...outcomes.map(replayLines)],
    moreLines: (ofRun.moreLines ?? 0) + outcomes.length - 1,
  };
}
