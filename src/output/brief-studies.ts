/** The one-screen answers of `review`, `advise`, `compare` and `gate`. */
import { compareText } from '../../engine/core/index.ts';
import {
  bestOf,
  comparedName,
  type GoalAdvice,
  POD_STARTUP_METRIC,
  REQUEST_METRIC,
  worstFirst,
} from '../analyze/index.ts';
import {
  type Advice,
  EFFECT_VERDICTS,
  goalText,
  measurement,
  percentChange,
  unconfirmedTexts,
} from './advice.ts';
import {
  type Brief,
  type BriefOf,
  counted,
  firstOf,
  hiddenRows,
  paragraphs,
  verdictParagraph,
} from './brief.ts';
import { type CheckReport, thresholdName } from './ci.ts';
import {
  type ComparisonFindings,
  type ComparisonOptions,
  changeOf,
  intervalText,
  shownMetrics,
} from './comparison.ts';
import { thresholdValue } from './figures.ts';
import { formatSeconds, formatShare, formatValue } from './format.ts';
import { left, right, type Section, span, table } from './report.ts';
import { type ReviewFindings, reviewSections, worstFaults } from './review.ts';
import { verdictSpan } from './sections.ts';
import type { MetricComparisonRow } from './tables/comparison.ts';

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

/** Returns a short display name, such as 'put writers', for the metrics shown by default. */
function shortName(row: MetricComparisonRow): string {
  const values = row.labels.replace(/\w+=/g, '').replaceAll('""', '').replace(/ +/g, ' ').trim();
  if (row.metric === REQUEST_METRIC) return values;
  if (row.metric === 'process_cpu_seconds_total') return `${values.split(' ')[1]} CPU seconds`;
  if (row.metric === 'process_resident_memory_bytes') return `${values.split(' ')[1]} memory`;
  if (row.metric === POD_STARTUP_METRIC) return `pod start-up, ${values}`;
  return row.metric === 'apiserver_request_duration_seconds' ? `API ${values}` : comparedName(row);
}

/** Descriptions of the request stages whose names are not self-explanatory. */
const STAGE_TEXTS: Readonly<Record<string, string>> = {
  follower: "the wait for a follower's fsync and reply",
  'peer network': 'the network between the members',
  'network in': 'the network from the client',
  response: 'the network back to the client',
  'raft loop wait': 'the wait for the previous Raft batch and its fsync',
  'next Ready': 'the wait for the next Raft batch',
};

/** Names the stage that changed most for each operation, in the setting where it changed most. */
function causeTexts(stages: ComparisonFindings['stages'], severalFiles: boolean): string[] {
  const size = ({ paired }: (typeof stages)[number]): number => Math.abs(paired.difference.mean);
  return stages
    .filter(differs)
    .sort((a, b) => compareText(a.op, b.op) || size(b) - size(a))
    .filter((row, i, moved) => moved.findIndex(({ op }) => op === row.op) === i)
    .flatMap(({ op, stage, against, axes, shareOfChange: share }) => {
      if (share === null) return [];
      const setting = `${severalFiles ? against : ''} ${axes}`.trim();
      const where = STAGE_TEXTS[stage] ?? `the stage "${stage}"`;
      // The share exceeds 1 if other stages changed in the opposite direction.
      const part = share >= 1 ? 'all' : formatShare(share);
      return [`${op}${setting && ` (${setting})`}: ${part} of the change is in ${where}.`];
    });
}

const NO_P99 = 'Not shown: it needs 3,000 samples per run. Raise `horizon`.';

const differs = ({ paired }: { readonly paired: MetricComparisonRow['paired'] }): boolean =>
  paired.verdict === 'higher' || paired.verdict === 'lower';

export function comparisonBrief(found: ComparisonFindings, options: ComparisonOptions): BriefOf {
  const all = shownMetrics(found.metrics, options);
  // Group the rows by metric and statistic, so that a truncated table shows every setting.
  const names = all.map((row) => `${comparedName(row)} ${row.figure}`);
  const grouped = [...new Set(names)].flatMap((name) => all.filter((_, i) => names[i] === name));
  const sorted = [...grouped.filter(differs), ...grouped.filter((row) => !differs(row))];
  const others = [...new Set(found.metrics.map(({ against }) => against))];
  const several = others.length > 1 || all.some(({ axes }) => axes !== '');
  const rows = sorted.map((row) => [
    ...(several ? [span(`${others.length > 1 ? row.against : ''} ${row.axes}`.trim())] : []),
    span(shortName(row)),
    span(row.figure),
    span(formatValue(row.paired.before.mean, row.unit)),
    span(formatValue(row.paired.after.mean, row.unit)),
    span(changeOf(row.paired), differs(row) ? 'strong' : 'dim'),
    span(intervalText(row.paired.difference, row.unit), 'dim'),
  ]);
  const heads = [
    ...[...(several ? ['setting'] : []), 'metric', ''].map(left),
    ...['before', 'after', 'change', '95 % CI'].map(right),
  ];
  const gates = worstFirst(found.gates);
  const missed = gates
    .filter(({ verdict }) => verdict !== 'pass')
    .map(({ gate, before, after, unit, note }) => {
      const values = `${formatValue(before, unit)} → ${formatValue(after, unit)}`;
      return `${gate.text}: ${values}${note && ` (${note})`}`;
    });
  const changed = `${all.filter(differs).length} of ${counted(all.length, 'value')} changed`;
  const has = (figure: string): boolean =>
    found.metrics.some(
      (row) => row.figure === figure && all.some(({ metric }) => metric === row.metric),
    );
  const causes = causeTexts(found.stages, others.length > 1);
  return (items) => ({
    title: `${found.first} → ${others.join(', ')}`,
    parts: [
      ...(gates.length > 0
        ? [
            verdictParagraph(
              gates.map(({ verdict }) => verdict),
              'gate',
            ),
          ]
        : []),
      paragraphs('Reason', firstOf(missed, Math.ceil(items / 3))),
      paragraphs('Result', [`${changed} significantly (95 % confidence; ~ marks the others).`]),
      paragraphs('Cause', firstOf(causes, Math.ceil(items / 4))),
      paragraphs('Note', found.notes ?? []),
      ...(rows.length > 0 ? [table(heads, rows.slice(0, items))] : []),
      ...hiddenRows(rows.length - items, 'value'),
      paragraphs('p99', has('p50') && !has('p99') ? [NO_P99] : []),
      details('all rows and the change in each request stage'),
    ],
  });
}

const MORE_SEEDS = 'Raise `replications`, and repeat `wavetank run`, also for the baseline.';

/** `obstacle`: why the gate cannot pass whatever its checks find, or ''. */
export function gateBrief({ name, thresholds, changes }: CheckReport, obstacle: string): BriefOf {
  const all = worstFirst([
    ...thresholds.map(({ axes, threshold: t }) => {
      return { ...t, axes, text: thresholdName(t), found: thresholdValue(t) };
    }),
    ...changes.map(({ before, after, unit, ...change }) => {
      return { ...change, found: `${formatValue(before, unit)} → ${formatValue(after, unit)}` };
    }),
  ]);
  const points = all.some(({ axes }) => axes !== '');
  const rows = all.map(({ verdict, axes, text, found }) => [
    verdictSpan(verdict),
    ...(points ? [span(axes)] : []),
    span(text),
    span(found),
  ]);
  const heads = [...['check', ...(points ? ['point'] : []), 'expected'].map(left), right('value')];
  const notes = all.flatMap(({ verdict, note }) => (verdict === 'pass' || !note ? [] : [note]));
  const verdicts = all.map(({ verdict }) => verdict);
  const blocked = obstacle !== '' && !verdicts.includes('fail');
  return (items) => ({
    title: name,
    parts: [
      blocked
        ? paragraphs('Verdict', [`Inconclusive (exit 98): ${obstacle}.`], 'warn')
        : verdictParagraph(verdicts, 'check'),
      ...(rows.length > 0 ? [table(heads, rows.slice(0, items))] : []),
      ...hiddenRows(rows.length - items, 'check'),
      paragraphs('Reason', firstOf([...new Set(notes)], Math.ceil(items / 4))),
      paragraphs('Next', verdicts.includes('inconclusive') && !blocked ? [MORE_SEEDS] : []),
      details('every check'),
    ],
  });
}
