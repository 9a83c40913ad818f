/** The answer of `wavetank size` for all node counts. Several have one row each. */

import type { CapacityVerdict } from '../../../analyze/verdicts/point-verdict.ts';
import {
  type Answer,
  ledBy,
  paragraphs,
  right,
  type Section,
  section,
  span,
  table,
} from '../../../output/answer.ts';
import { conditionParagraphs } from '../../../output/diagnosis/condition-text.ts';
import { jsonText } from '../../../output/json.ts';
import type { SizeAnswer } from '../capacity/result.ts';
import { contentsParts } from '../text/contents.ts';
import { drillParagraphs, withOutages } from '../text/drills.ts';
import { adviceLines, assumedParts, roomLines, tightTexts } from '../text/headroom.ts';
import {
  numberText,
  planNotes,
  providerName,
  settingText,
  unknownLines,
} from '../text/plan-text.ts';
import { planBlocks, type SizeFindings, sizeSections } from './text/details.ts';
import { failsAsWritten, failureLines } from './text/failure.ts';
import { diskFigures, marginLine, sizeScreen, sizeTone, warningsOf } from './text/screen.ts';

export function worstVerdict(answers: readonly SizeAnswer[]): CapacityVerdict {
  const has = (verdict: CapacityVerdict): boolean => answers.some((one) => one.verdict === verdict);
  return has('bad') ? 'bad' : has('undecided') ? 'undecided' : 'good';
}

/** The hosts and the disk, or the tier and its fullest limit. */
function offerCells({ verdict, fit, size, plan, managed }: SizeAnswer): string[] {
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
  const { instance, volume } = plan?.order ?? {};
  const host = `${size.cores} vCPUs, ${numberText(size.memoryGiB)} GiB`;
  const disk = [...(volume ? [volume.name] : []), ...diskFigures(plan!)].join(', ');
  return [`${size.hosts} x ${instance ?? host}${open}`, disk];
}

function titleOf(answers: readonly SizeAnswer[]): string {
  const [{ managed, plan, profile }] = answers;
  const provider = managed?.provider ?? plan?.order?.provider;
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

function sizesScreen(answers: readonly SizeAnswer[]): Answer {
  const planned = answers.filter(({ verdict }) => verdict !== 'bad');
  const last = planned.at(-1) ?? answers[0];
  const each = (some: readonly SizeAnswer[], lines: (one: SizeAnswer) => string[]): string[] =>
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
  // The last row comes first, because a larger cluster has the warnings of a smaller one.
  const warnings = [
    ...new Set([...warningsOf(last), ...planned.flatMap((one) => one.warnings ?? [])]),
  ];
  const cautions = answers.flatMap((one) => one.cautions);
  const isEstimate = planned.some((one) => one.isEstimate);
  const tone = (['bad', 'warn'] as const).find((one) => answers.map(sizeTone).includes(one));
  return {
    verdict: withOutages(span(titleOf(answers), tone ?? 'good'), last, last.size.hosts),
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
          each(last.managed ? [] : planned, (one) => one.plan!.settings!.map(settingText)),
        ),
      ),
      paragraphs(
        'Headroom',
        each(planned, (one) => [...roomLines(one), ...adviceLines(one.managed)].slice(0, 1)),
      ),
      paragraphs('Plan', [...new Set(tiers)]),
      paragraphs('Caution', last.managed ? unknownLines(last.managed) : []),
      ...conditionParagraphs(planned.flatMap(({ conditions = [] }) => conditions)),
      ...drillParagraphs(last),
      ...contentsParts(last),
      ...assumedParts(last),
      paragraphs('', marginLine(last)),
    ],
    notes: planNotes(warnings, [...answers.flatMap(warningsOf), ...cautions]),
    footer: isEstimate ? 'Estimates; drop --estimate to confirm them.' : '',
  };
}

/** `files` names the files that were written. */
export function sizesAnswer(all: readonly SizeFindings[], files = ''): Answer {
  const [first] = all;
  const { name, command } = first;
  if (all.length === 1) {
    const title = `${name}: control-plane size`;
    return {
      ...sizeScreen(first),
      details: () => ({ title, sections: sizeSections(first), files, command }),
    };
  }
  const planOf = (one: SizeAnswer): Section =>
    section(sizeScreen(one).verdict.text, ...planBlocks(one));
  return {
    ...sizesScreen(all),
    details: () => ({ title: 'Control-plane sizes', sections: all.map(planOf), files, command }),
  };
}

export function sizesJson(all: readonly SizeFindings[]): string {
  const sizes = all.map((findings) => ({ kind: 'wavetank/size/v1', ...findings }));
  if (all.length === 1) return jsonText(sizes[0]);
  return jsonText({ kind: 'wavetank/sizes/v1', verdict: worstVerdict(all), sizes });
}
