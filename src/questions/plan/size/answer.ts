/** The answer of `wavetank size` for all node counts. Several have one row each. */

import {
  type Answer,
  type Details,
  ledBy,
  paragraphs,
  right,
  type Section,
  section,
  span,
  table,
} from '../../../output/answer.ts';
import { type AddedFigures, withAddedFigures } from '../../../output/diagnosis/added-figures.ts';
import { conditionParagraphs } from '../../../output/diagnosis/condition-text.ts';
import type { Picture } from '../../../output/html/picture.ts';
import { type PlanNote, remark } from '../cautions.ts';
import { causeBars } from '../pictures/cause-bars.ts';
import { growthPictures } from '../pictures/growth.ts';
import { useBars } from '../pictures/use-bars.ts';
import { contentsParts } from '../text/contents.ts';
import { drillParagraphs, withOutages } from '../text/drills.ts';
import { adviceLines, assumedParts, roomLines, tightTexts } from '../text/headroom.ts';
import {
  type AnswerOrigin,
  numberText,
  planNotes,
  providerName,
  settingText,
  unknownLines,
} from '../text/plan-text.ts';
import { failsAsWritten, type SizeResult, worstVerdict } from './result.ts';
import { planBlocks, sizeSections } from './text/details.ts';
import { failureLines } from './text/failure.ts';
import { diskFigures, marginLine, planWarnings, sizeScreen, sizeTone } from './text/screen.ts';

/** The hosts and the disk, or the tier and its fullest limit. */
function offerCells({ verdict, fit, size, plan, managed }: SizeResult): string[] {
  if (verdict === 'bad') return ['none is enough', ''];
  const open =
    verdict === 'undecided'
      ? ' (not confirmed)'
      : fit === 'tight'
        ? ` (${tightTexts(managed).short})`
        : '';
  if (managed) {
    const [{ name, demand, withMargin, value }] = managed.limits;
    const shares = [demand, withMargin].map((use) => `${Math.round((100 * use) / value)} %`);
    return [`${managed.tier}${open}`, `${name}: ${shares.join(', ')}`];
  }
  const { instance, volume } = plan.order ?? {};
  const host = `${size.cores} vCPUs, ${numberText(size.memoryGiB)} GiB`;
  const disk = [...(volume ? [volume.name] : []), ...diskFigures(plan)].join(', ');
  return [`${size.hosts} x ${instance ?? host}${open}`, disk];
}

function titleOf(answers: readonly SizeResult[]): string {
  const [{ managed, plan, profile }] = answers;
  const provider = managed?.provider ?? plan.order?.provider;
  const what = `${provider ? providerName(provider) : 'Control-plane'} ${managed ? 'tiers' : 'hosts'}`;
  const verdict = worstVerdict(answers);
  const count = answers.filter((one) => one.verdict === verdict).length;
  const ends = {
    good: '',
    bad: `; ${count} without a plan (exit 99)`,
    undecided: `; ${count} inconclusive (exit 98)`,
  };
  const failing = verdict === 'bad' ? 0 : answers.filter(failsAsWritten).length;
  const end = failing > 0 ? `; ${failing} only with a setting (exit 99)` : ends[verdict];
  return `${what} for ${answers.length} cluster sizes${profile ? ` (${profile} profile)` : ''}${end}`;
}

/** The screen has the warnings of the rows with a plan. The details have the notes of all rows. */
function notesOfAll(
  all: readonly SizeResult[],
  planned: readonly SizeResult[],
  last: SizeResult,
): PlanNote[] {
  const warningsOf = ({ notes }: SizeResult): PlanNote[] => notes.filter((one) => one.isProminent);
  const others = [
    ...all.flatMap((one) => [...planWarnings(one), ...warningsOf(one)]),
    ...all.flatMap(({ notes }) => notes),
  ];
  // The last row comes first, because a larger cluster has the warnings of a smaller one.
  const shown = [...planWarnings(last), ...[last, ...planned].flatMap(warningsOf)];
  return [...shown, ...others.map(({ text }) => remark(text))];
}

function sizesScreen(answers: readonly SizeResult[]): Answer {
  const planned = answers.filter(({ verdict }) => verdict !== 'bad');
  const last = planned.at(-1) ?? answers[0];
  const each = (some: readonly SizeResult[], lines: (one: SizeResult) => string[]): string[] =>
    some.flatMap((one) =>
      lines(one).map((line) => `${numberText(one.cluster!.nodes)} nodes: ${line}`),
    );
  const heads = last.managed
    ? ['tier', 'fullest limit: simulated, with margin']
    : ['hosts', "etcd's disk"];
  const rows = answers.map((one) => {
    const { nodes, pods } = one.cluster!;
    return [numberText(nodes), numberText(pods), ...offerCells(one)];
  });
  const tiers = planned.flatMap(({ managed }) =>
    managed?.note ? `${managed.tier}: ${managed.note}` : [],
  );
  const isEstimate = planned.some((one) => one.isEstimate);
  const tone = (['bad', 'warn'] as const).find((one) => answers.map(sizeTone).includes(one));
  return {
    verdict: withOutages(span(titleOf(answers), tone ?? 'good'), last.drills, last.size.hosts),
    blocks: [
      table([right('nodes'), right('pods'), ...heads], rows),
      paragraphs(
        'Cause',
        each(answers, (one) => failureLines(one).slice(0, 1)),
      ),
      paragraphs(
        'Plan',
        ledBy(
          'set',
          each(last.managed ? [] : planned, (one) => one.plan.settings.map(settingText)),
        ),
      ),
      paragraphs(
        'Headroom',
        each(planned, (one) => [...roomLines(one), ...adviceLines(one.managed)].slice(0, 1)),
      ),
      paragraphs('Plan', [...new Set(tiers)]),
      paragraphs('Caution', last.managed ? unknownLines(last.managed) : []),
      ...conditionParagraphs(planned.flatMap((one) => (one.isEstimate ? [] : one.conditions))),
      ...drillParagraphs(last),
      ...contentsParts(last),
      ...assumedParts(last.managed, last.plan),
      paragraphs('', [marginLine(last)]),
    ],
    notes: planNotes(notesOfAll(answers, planned, last)),
    footer: isEstimate ? 'Estimates; drop --estimate to confirm them.' : '',
  };
}

function addedOf({ added, isEstimate, cluster }: SizeResult): AddedFigures {
  const source = isEstimate ? 'by the estimate' : 'in the run of the plan';
  return { added, where: cluster ? `${source} for ${cluster.nodes} nodes` : source };
}

export function sizesAnswer(all: readonly SizeResult[], origin: AnswerOrigin): Answer {
  const [first] = all;
  const planOf = (one: SizeResult): Section =>
    section(sizeScreen(one).verdict.text, ...planBlocks(one));
  const details = (): Details =>
    all.length === 1
      ? { title: `${first.name}: control-plane size`, sections: sizeSections(first), ...origin }
      : { title: 'Control-plane sizes', sections: all.map(planOf), ...origin };
  const screen = all.length === 1 ? sizeScreen(first) : sizesScreen(all);
  return withAddedFigures({ ...screen, details }, all.map(addedOf));
}

/** The pictures of a report. */
export function sizePictures(all: readonly SizeResult[]): Picture[] {
  return [...useBars(all), ...growthPictures(all), ...causeBars(all[all.length - 1].causes)];
}
