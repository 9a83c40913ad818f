/** The answer of `wavetank size` for several node counts, with one row for each. */
import type { CapacityVerdict } from '../../analyze/index.ts';
import type { SizeAnswer } from '../../plan/index.ts';
import { type BriefOf, paragraphs } from '../brief.ts';
import { left, right, span, table } from '../report.ts';
import { assumedPart, roomLines } from './headroom-text.ts';
import { closingParts, numberText, providerName, settingText, unknownLines } from './plan-text.ts';
import { diskFigures, marginLine, sizeTone, warningsOf } from './size-brief.ts';
import { failsAsWritten, failureLines } from './size-failure.ts';

export function worstVerdict(answers: readonly SizeAnswer[]): CapacityVerdict {
  const has = (verdict: CapacityVerdict): boolean => answers.some((one) => one.verdict === verdict);
  return has('bad') ? 'bad' : has('undecided') ? 'undecided' : 'good';
}

/** The hosts and the disk, or the tier and its fullest limit. */
function offerCells({ verdict, fit, size, plan, managed }: SizeAnswer): string[] {
  if (verdict === 'bad') return ['none is enough', ''];
  const open =
    verdict === 'undecided' ? ' (not confirmed)' : fit === 'tight' ? ' (little headroom)' : '';
  if (managed) {
    const [{ name, withMargin, value }] = managed.limits;
    return [`${managed.tier}${open}`, `${name}, ${Math.round((100 * withMargin) / value)} %`];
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

export function sizesBrief(answers: readonly SizeAnswer[]): BriefOf {
  const planned = answers.filter(({ verdict }) => verdict !== 'bad');
  const last = planned.at(-1) ?? answers[0];
  const each = (some: readonly SizeAnswer[], lines: (one: SizeAnswer) => string[]): string[] =>
    some.flatMap((one) =>
      lines(one).map((line) => `${numberText(one.cluster!.nodes)} nodes: ${line}`),
    );
  const heads = last.managed ? ['tier', 'fullest limit, with margin'] : ['hosts', "etcd's disk"];
  const rows = answers.map((one) => {
    const { nodes, pods } = one.cluster!;
    return [numberText(nodes), numberText(pods), ...offerCells(one)].map((text) => span(text));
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
  const evidence = isEstimate ? 'Estimates; drop --estimate to confirm them.' : '';
  return (items) => ({
    title: titleOf(answers),
    tone: (['bad', 'warn'] as const).find((tone) => answers.map(sizeTone).includes(tone)) ?? 'good',
    parts: [
      table([right('nodes'), right('pods'), ...heads.map(left)], rows),
      paragraphs(
        'Cause',
        each(answers, (one) => failureLines(one).slice(0, 1)),
      ),
      paragraphs(
        'Set',
        each(last.managed ? [] : planned, (one) => one.plan!.settings!.map(settingText)),
      ),
      paragraphs(
        'Room',
        each(planned, (one) => roomLines(one).slice(0, 1)),
      ),
      paragraphs('Tier', [...new Set(tiers)]),
      paragraphs('Unknown', last.managed ? unknownLines(last.managed) : []),
      assumedPart(last),
      paragraphs('', marginLine(last)),
      ...closingParts(evidence, warnings, cautions, items),
    ],
  });
}
