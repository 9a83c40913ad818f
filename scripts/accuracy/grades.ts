/** The plain grades of the README and of docs/guide/limitations.md, from the blind predictions. */

import {
  MEASURED_RANGE,
  type MeasuredQuantity,
  rangeText,
} from '../../src/explain/notes/measured-range.ts';
import { markdownTable } from '../../src/report/render/markdown.ts';
import { isBlind, type Pair } from '../../validation/ledger/pairs.ts';
import { LIMITATIONS, WITHOUT_BLIND_ERROR } from './limitations.ts';
import { countOf, pairsOf, type Question } from './questions.ts';

/** The README's questions. Each text completes a sentence that starts with a count: "9 of 12". */
const IN_README: readonly (readonly [Question, string])[] = [
  ['memory', 'estimates were close, so plans add a wide margin'],
  ['cpu', 'estimates were close, so plans add cores'],
  ['growth', 'forecasts were close'],
  ['disk', 'cases had about the real latency'],
  ['link', 'cases had about the real latency'],
  ['clock', 'cases had the real outcome'],
  ['scheduler', 'rates were close'],
  ['benchmark', 'figures were close, so use it to compare commits'],
  ['gate', 'harmful commits to public repositories were stopped, measured with release 0.7.0'],
];

const blindCount = (ledger: readonly Pair[], question: Question) =>
  countOf(question, pairsOf(ledger, question).filter(isBlind));

/** docs/guide/limitations.md states these bounds. */
function gradeOf({ within, all }: { within: number; all: number }): string {
  if (within / all >= 0.8) return 'good';
  return within / all >= 0.6 ? 'fair' : 'poor';
}

export function accuracySentences(ledger: readonly Pair[]): string[] {
  return IN_README.flatMap(([key, text]) => {
    const count = blindCount(ledger, key);
    const grade = gradeOf(count).replace(/^./, (letter) => letter.toUpperCase());
    return [
      `- **${LIMITATIONS[key].question}**`,
      `  ${grade}: ${count.within} of ${count.all} ${text}.`,
    ];
  });
}

export function gradeTable(ledger: readonly Pair[]): string[] {
  const scored = (Object.keys(LIMITATIONS) as Question[]).map((key) => ({
    ...LIMITATIONS[key],
    grade: gradeOf(blindCount(ledger, key)),
  }));
  const unscored = WITHOUT_BLIND_ERROR.map((one) => ({ ...one, grade: 'none' }));
  const rows = [...scored, ...unscored].map(({ question, section, grade, outside }) => [
    `[${question}](../accuracy.md#${section})`,
    grade,
    outside,
  ]);
  return markdownTable(['question', 'grade', 'what to do'], rows);
}

export function measuredRangeTable(): string[] {
  const rows = Object.values<MeasuredQuantity>(MEASURED_RANGE).map((one) => [
    one.name,
    rangeText(one),
    one.advice,
  ]);
  return markdownTable(['quantity', 'bound', 'outside that range'], rows);
}
