/** What `advise` found when it tried the remedy of a diagnosis. */
import { isResolved, type RemedyTrial } from '../../analyze/index.ts';
import { resourceText } from '../answer-lines.ts';
import { type Brief, paragraphs } from '../brief.ts';
import { causeText } from './cause-text.ts';
import { assignmentsText, changeText } from './remedy-text.ts';

export function remedyName({ remedies }: RemedyTrial): string {
  return remedies.map(changeText).join(', and ');
}

export function remedyBrief(trial: RemedyTrial): Required<Brief> {
  const { before, remedies, after } = trial;
  const resolved = isResolved(after);
  const outcome = resolved ? 'With this change, nothing misses' : 'This is not enough';
  return {
    title: `Try first: ${remedyName(trial)}. ${outcome} (one run).`,
    tone: resolved ? 'good' : 'warn',
    parts: [
      paragraphs('Cause', [
        before.room === null ? causeText(before) : `${resourceText(before.room)}.`,
      ]),
      paragraphs('Set', [assignmentsText(remedies.flatMap(({ set }) => set))]),
      paragraphs('Next', resolved || after.causes.length === 0 ? [] : [causeText(after)]),
    ],
  };
}
