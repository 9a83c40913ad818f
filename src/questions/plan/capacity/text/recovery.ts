/** Puts the limit of recovery from a fault before the steady answer of `capacity`. */

import { type Answer, abridged, kept, paragraphs, span } from '../../../../output/answer.ts';
import {
  loopText,
  patientText,
  recoveryPhrase,
} from '../../../../output/diagnosis/recovery-text.ts';
import { blocksOf } from '../../../../output/render/views.ts';
import { detail } from '../../text/plan-text.ts';
import type { FoundCapacity } from '../result.ts';
import { settingAt, valueText } from './steps-table.ts';

export function withRecoveryLimit(steady: Answer, answer: FoundCapacity): Answer {
  const { recovery, row, descending } = answer;
  if (recovery === undefined) return steady;
  const { fault, good, bad, atGood, atBad, cpuFactor, patientLoads } = recovery;
  const value = (text: string): string => valueText(row, text);
  const named = (text: string): string => settingAt(answer, text);
  const limit = `The steady limit is ${value(row.good)}${row.bad === '' ? ' or beyond' : ''}.`;
  const verdict =
    good === ''
      ? span(`No recovery (exit 99) from "${fault}", even at ${named(bad)}. ${limit}`, 'bad')
      : span(
          `Recovers from "${fault}" ${bad && 'only '}${descending ? 'down' : 'up'} to ${named(good)}. ${limit}`,
          bad ? 'warn' : steady.verdict.tone,
        );
  const outcomes = [
    atGood ? `at ${value(good)}: ${recoveryPhrase(atGood)}.` : '',
    atBad
      ? `at ${value(bad)}: ${atBad.loops.map(loopText).join('; ') || recoveryPhrase(atBad)}.`
      : '',
  ];
  const remarks = [
    cpuFactor > 1 ? `As a margin, these runs had CPUs ${cpuFactor} times as slow.` : '',
    good && bad && '`wavetank run` with the fault tries what raises this limit.',
    patientText(patientLoads),
  ];
  return {
    ...steady,
    verdict,
    diagnosis: [
      kept(paragraphs('Effect', outcomes)),
      paragraphs('Detail', remarks),
      detail('without the fault:', steady.verdict.text),
      ...(steady.diagnosis ?? []),
    ],
    // A screen has no room for the table of the steady limit.
    blocks: [abridged(blocksOf(steady.blocks ?? []), () => [])],
  };
}
