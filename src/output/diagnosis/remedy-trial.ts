/** What `advise` found when it tried the remedy of a diagnosis. */
import { isResolved, type RemedyTrial } from '../../analyze/index.ts';
import { type Answer, paragraphs, span } from '../answer.ts';
import { resourceText } from '../answer-lines.ts';
import { causeText } from './cause-text.ts';
import { assignmentsText, changeText } from './remedy-text.ts';

export function remedyName({ remedies }: RemedyTrial): string {
  return remedies.map(changeText).join(', and ');
}

export function remedyAnswer(trial: RemedyTrial): Answer {
  const { before, remedies, after } = trial;
  const resolved = isResolved(after);
  const outcome = resolved ? 'With this change, nothing misses' : 'This is not enough';
  return {
    verdict: span(
      `Try first: ${remedyName(trial)}. ${outcome} (one run).`,
      resolved ? 'good' : 'warn',
    ),
    diagnosis: [
      paragraphs('Cause', [
        before.room === null ? causeText(before) : `${resourceText(before.room)}.`,
      ]),
      paragraphs('Set', [assignmentsText(remedies.flatMap(({ set }) => set))]),
      paragraphs('Next', resolved || after.causes.length === 0 ? [] : [causeText(after)]),
    ],
  };
}
