/** Judges a run for the what-if view. A pass that has cautions is not shown as a plain pass. */
import { runCautionsOf, type Summary, worstFirst } from '../../analyze/index.ts';
import type { RunResult } from '../../run/index.ts';
import type { Scenario } from '../../scenario/index.ts';
import { thresholdText } from '../answer-lines.ts';
import { counted, verdictParagraph } from '../brief.ts';
import { warningText } from '../build-report.ts';
import type { Tone } from '../report.ts';
import { lostWorkTexts } from '../work.ts';
import { labelledList } from './labelled-list.ts';

export interface RunVerdict {
  readonly text: string;
  readonly tone: Tone;
  /** The reasons, warnings and cautions. */
  readonly html: string;
}

export function runVerdict(run: RunResult, summary: Summary, scenario: Scenario): RunVerdict {
  const [{ thresholds }] = summary.points;
  const verdicts = thresholds.map(({ verdict }) => verdict);
  const { texts, tone } = verdictParagraph(verdicts, 'threshold');
  const missed = worstFirst(thresholds).filter(({ verdict }) => verdict !== 'pass');
  const kills = run.metrics.events.filter(({ kind }) => kind === 'oomKill');
  const doubts = [
    {
      label: 'Memory',
      texts: [...new Set(kills.map(({ subject }) => `${subject} is OOM-killed.`))],
    },
    { label: 'Not done', texts: lostWorkTexts(summary.points) },
    { label: 'Warning', texts: summary.warnings.map((one) => warningText(summary, one)) },
    { label: 'Caution', texts: runCautionsOf(scenario) },
  ];
  const count = doubts.flatMap((group) => group.texts).length;
  const html = labelledList([
    { label: 'Reason', texts: missed.map(thresholdText) },
    ...doubts,
  ]).markup;
  const text = texts[0].replace(/ \(exit \d+\)/, '').replace(/^None/, 'No verdict');
  if (tone !== 'good' || count === 0) return { text, tone, html };
  const qualified = text.replace(':', `, with ${counted(count, 'caution')}:`);
  return { text: `${qualified} A real cluster can do worse.`, tone: 'warn', html };
}
