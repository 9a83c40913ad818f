/** The one-screen answers of `review` and `advise`. */
import { bestOf, type GoalAdvice } from '../analyze/index.ts';
import {
  type Advice,
  EFFECT_VERDICTS,
  goalText,
  measurement,
  percentChange,
  unconfirmedTexts,
} from './advice.ts';
import { type Brief, type BriefOf, counted, firstOf, hiddenRows, paragraphs } from './brief.ts';
import { formatSeconds, formatValue } from './format.ts';
import { left, right, type Section, span, table } from './report.ts';
import { type ReviewFindings, reviewSections, worstFaults } from './review.ts';

const details = (text: string) => paragraphs('Details', [`add --details for ${text}.`], 'dim');

/** The sentences of a section, without its tables and commands. */
function sentencesOf(section: Section | undefined): string[] {
  return (section?.blocks ?? [])
    .flatMap((block) => (block.kind === 'lines' ? block.lines : []))
    .filter(([first]) => first.tone !== 'dim')
    .map((row) => row.map(({ text }) => text).join(''));
}

export function reviewBrief(findings: ReviewFindings): BriefOf {
  const sections = reviewSections(findings);
  const single = sentencesOf(sections.single).filter((text) => text.startsWith('✗'));
  const timers = findings.timers
    .filter(({ holds }) => !holds)
    .map((rule) => `✗ ${rule.left} should be ${rule.relation} ${rule.right}: ${rule.otherwise}`);
  const faults = worstFaults(findings).map(({ fault, cost, lostSeconds }) => [
    span(fault.name),
    span(formatSeconds(lostSeconds), 'strong'),
    span(cost.service),
  ]);
  const count = single.length;
  const verdict = `${count === 0 ? 'No' : count} single point${count === 1 ? '' : 's'} of failure.`;
  const recovery = `recovery time ${formatSeconds(findings.mendedSeconds)}`;
  const heads = [left('worst faults'), right('downtime'), left('service')];
  const consistent = findings.timers.length > 0 ? ['✓ consistent'] : [];
  return (items) => ({
    title: `${findings.name}: review of ${counted(findings.faults.length, 'fault')}, ${recovery}`,
    parts: [
      paragraphs('Verdict', [verdict, ...firstOf(single, items)], count === 0 ? 'good' : 'bad'),
      paragraphs('Host down', firstOf(sentencesOf(sections.fewer), items)),
      paragraphs('etcd quota', sentencesOf(sections.store[0]).slice(0, 1)),
      paragraphs('Timeouts', timers.length > 0 ? firstOf(timers, items) : consistent),
      ...(faults.length > 0 ? [table(heads, faults)] : []),
      details('headroom, all timeouts, and a command to repeat each fault'),
    ],
  });
}

function goalParts({ goal, effects }: GoalAdvice, advice: Advice, items: number): Brief['parts'] {
  const best = bestOf(effects);
  const moved = effects.filter(({ verdict }) => verdict !== 'none').slice(0, items);
  const rows = moved.map(({ change, paired, verdict }) => [
    span(change.name),
    span(formatValue(paired?.after.mean, goal.unit)),
    span(percentChange(paired?.relativeChange)),
    span(EFFECT_VERDICTS[verdict].text, EFFECT_VERDICTS[verdict].tone),
    span(change.but, change.lessSafe ? 'warn' : 'dim'),
  ]);
  const heads = [left('change'), right('result'), right('effect'), left(''), left('trade-off')];
  const texts: string[] = [];
  if (best?.paired) {
    const [from, to] = [best.paired.before, best.paired.after].map(({ mean }) =>
      formatValue(mean, goal.unit),
    );
    const open = best.verdict === 'undecided';
    texts[0] = `${best.change.name}, ${from} → ${to}${open ? ' (inconclusive)' : ''}`;
    if (open && best.decidedBy !== null) texts.push(measurement(best.decidedBy, advice.constants));
  }
  texts.push(...unconfirmedTexts({ goal, effects }, advice));
  return [paragraphs('Goal', [goalText(goal)]), paragraphs('Best', texts), table(heads, rows)];
}

export function adviceBrief(advice: Advice): BriefOf {
  const moved = advice.goals.filter(({ effects }) => effects.some((e) => e.verdict !== 'none'));
  return (items) => {
    const shown = moved.slice(0, Math.max(1, items));
    const still = advice.goals.filter((goal) => !moved.includes(goal));
    return {
      title: `${advice.name}: recommended changes, ${counted(advice.seeds, 'seed')} each`,
      parts: [
        ...shown.flatMap((goal) => goalParts(goal, advice, items)),
        ...hiddenRows(moved.length - shown.length, 'goal'),
        paragraphs(
          'Unaffected',
          firstOf(
            still.map(({ goal }) => goalText(goal)),
            1,
          ),
        ),
        details('every change, with confidence intervals and commands'),
      ],
    };
  };
}
