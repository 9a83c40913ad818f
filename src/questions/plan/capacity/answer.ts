/** The answer of `wavetank capacity`: the plan, and what happens beyond it. */

import { isNodeCount } from '../../../analyze/cluster/node-count.ts';
import type { CapacityVerdict } from '../../../analyze/verdicts/point-verdict.ts';
import {
  type Answer,
  abridged,
  type Block,
  ledBy,
  paragraphs,
  span,
  textPlot,
} from '../../../output/answer.ts';
import { resourceText, thresholdText } from '../../../output/answer-lines.ts';
import { grouped } from '../../../output/cluster-lines.ts';
import { SCREEN_NOTES } from '../../../output/diagnosis/note-text.ts';
import { assignmentsText } from '../../../output/diagnosis/remedy-text.ts';
import { survivalText } from '../../../output/drills/impact-text.ts';
import { counted } from '../../../output/format.ts';
import { jsonText } from '../../../output/json.ts';
import { blocksOf } from '../../../output/render/views.ts';
import { storeWarning } from '../../../output/store-text.ts';
import { GROW_PATH } from '../../../scenario/kubernetes/grow.ts';
import { contentsParts } from '../text/contents.ts';
import { drillParagraphs, withOutages } from '../text/drills.ts';
import { adviceLines, assumedParts } from '../text/headroom.ts';
import {
  amountText,
  diagnosisText,
  hostsText,
  loadText,
  marginText,
  planNotes,
  TONES,
  tierMarginText,
  tierParts,
  tierText,
} from '../text/plan-text.ts';
import { cronParts, piledUpAnswer } from '../text/store.ts';
import type { CapacityAnswer } from './result.ts';
import { type CapacityFindings, capacitySections } from './text/details.ts';
import {
  conditionalPlanParagraphs,
  fsyncParagraphs,
  ladderParagraphs,
  ladderTable,
} from './text/ladder.ts';
import { withRecoveryLimit } from './text/recovery.ts';
import { settingAt, stepsTable, valueText } from './text/steps-table.ts';

/** ' on 3 hosts of 4 vCPUs and 16 GiB', and the value of the second parameter. */
function limitsText({ managed, hosts, cluster, row }: CapacityAnswer): string {
  const on = managed ? tierText(managed) : cluster && hosts && hostsText(hosts);
  return `${on ? ` on ${on}` : ''}${row.also && `, with ${row.also}`}`;
}

/** What passes between the compactions, if nothing passes during one. */
function steadyText({ ladder = [], row }: CapacityAnswer): string {
  const rung = ladder.find(
    ({ harm, during }) => harm === 'thresholds' && during === 'steady state',
  );
  if (!rung?.without) return '';
  return ` during a compaction. In steady state, ${valueText(row, rung.without)} passes`;
}

function planText(answer: CapacityAnswer): string {
  const { row, recommended, recommendedCluster: cluster, descending, undecided } = answer;
  const { path, good, bad } = row;
  const on = limitsText(answer);
  const named = (value: string): string => {
    if (isNodeCount(path)) return `a cluster of ${valueText(row, value)} nodes`;
    return settingAt(answer, value);
  };
  if (good === '' && (bad === '' || undecided > 0))
    return `Inconclusive (exit 98): no value is proven to pass${on}.`;
  if (good === '')
    return `No capacity (exit 99): ${named(bad)} already fails${on}${steadyText(answer)}.`;
  if (answer.isClockError) {
    const also = row.also && `, with ${row.also}`;
    return `Tolerates a clock error of ${bad === '' ? 'at least' : 'up to'} ${named(recommended || good)}${also}.`;
  }
  if (!recommended && answer.lacksMargin && answer.hosts) {
    const { value, limit } = answer.lacksMargin;
    const need = `${amountText(limit.withMargin, limit)} ${limit.kind === 'cpu' ? 'vCPUs' : 'of memory'}`;
    return `With the margin, even ${named(value)} needs ${need}. Without it, ${named(good)} passes${on}.`;
  }
  if (!recommended) return `No value leaves the margin${on}, although ${named(good)} passes.`;
  const { passesFrom } = answer;
  if (cluster === undefined && passesFrom !== undefined) {
    const to = passesFrom === recommended ? '' : ` to ${valueText(row, recommended)}`;
    return `Plan for ${named(passesFrom)}${to}${on}.`;
  }
  if (cluster === undefined)
    return `Plan for ${named(recommended)} or ${descending ? 'more' : 'less'}${on}.`;
  const growth = path === GROW_PATH ? `, ${named(recommended)}` : '';
  const least = recommended === good && bad === '' ? 'at least ' : '';
  const [nodes, pods] = [counted(cluster.nodes, 'node'), counted(cluster.pods, 'pod')].map(grouped);
  return `Plan for ${least}${nodes} (${pods}${growth})${on}.`;
}

function causeLines(answer: CapacityAnswer): string[] {
  const { row, diagnosis, ends, isEstimate, oomKilled, open = [], bottlenecks = [] } = answer;
  if (row.good === '' && open.length > 0) return [thresholdText(open[0])];
  if (isEstimate || row.bad === '' || oomKilled) return [];
  const fullest = bottlenecks
    .slice(0, 1)
    .map((one) => `The fullest resource: ${resourceText(one)}.`);
  const cause = diagnosisText(diagnosis);
  const [first, ...rest] = [
    ...(cause ? [cause] : []),
    ...ends.slice(0, 1).map(thresholdText),
    ...(cause ? [] : fullest),
  ];
  const place = `${valueText(row, row.bad)} ${answer.failsWhen ?? ''}`.trim();
  return first === undefined ? [] : [`at ${place}, ${first}`, ...rest];
}

/** Without these, `run` can pass at a value that fails here. */
function addedLines({ row, assumes = [], recommendedCluster }: CapacityAnswer): string[] {
  const isShown = row.bad !== '' && assumes.length > 0 && recommendedCluster === undefined;
  return isShown ? [`every run has ${assignmentsText(assumes)}`] : [];
}

function peakLines({ plan, managed, recommended }: CapacityAnswer): string[] {
  if (!plan?.likely || managed || !recommended) return [];
  return [
    `${loadText(plan.peak)} simulated for the plan; likely up to ${loadText(plan.likely.high)}.`,
  ];
}

function ladderMarginText({ realLatency }: CapacityAnswer): string {
  const { cases, low, high } = realLatency ?? {};
  if (high === undefined) return 'The plan has a margin. The error of this limit is not measured.';
  const range = [low!, high].map((factor) => Number(factor.toPrecision(2))).join(' to ');
  return `The plan has a margin: ${cases} real p99s were ${range} times the simulated.`;
}

function evidenceText(answer: CapacityAnswer): string {
  const { isEstimate, isConfirmed, managed, plan, row, ladder } = answer;
  if (managed && isConfirmed) return 'A full run confirms the plan; the other rows are estimates.';
  if (managed && isConfirmed === false) return 'An estimate that no run confirms.';
  if (isEstimate) return 'An estimate; drop --estimate to confirm it.';
  if (row.good === '') return '';
  const failovers = isConfirmed ? survivalText(plan?.failovers) : '';
  const runs = ladder ? ladderMarginText(answer) : 'The last row comes from full runs.';
  return `${runs} ${failovers}`.trim();
}

function warningsOf(answer: CapacityAnswer): string[] {
  const { row, lowered, cautions = [], warnings = cautions } = answer;
  const cause = diagnosisText(lowered?.diagnosis) || 'see --details.';
  return [
    ...(lowered
      ? [
          `${valueText(row, lowered.value)} has the margin, but ${lowered.drill ? `does not survive a ${lowered.drill}` : 'a run failed'}: ${cause}`,
        ]
      : []),
    ...warnings,
  ];
}

function steadyAnswer(answer: CapacityAnswer): Answer {
  const {
    managed,
    plan,
    recommended,
    store,
    fit,
    isBeyondAdvice,
    cautions = [],
    verdict = 'good',
  } = answer;
  const notes = planNotes(warningsOf(answer), cautions);
  if (verdict === 'bad' && store?.full?.isPiledUp) return piledUpAnswer(store, notes);
  // CPU and memory have no part in the limit of a clock, a disk or a link.
  const isOfHosts = !answer.isClockError && !(answer.ladder && recommended);
  const margin = managed
    ? tierMarginText(managed, plan?.headroom)
    : plan && isOfHosts && marginText(plan, plan.headroom);
  const tone =
    TONES[verdict === 'good' && (!recommended || fit === 'tight') ? 'undecided' : verdict];
  const tight =
    fit === 'tight' ? `Fits${isBeyondAdvice ? ', against advice' : ' with little headroom'}. ` : '';
  return {
    verdict: withOutages(span(`${tight}${planText(answer)}`, tone), answer, answer.hosts?.hosts),
    blocks: [
      ...(answer.ladder ? [ladderTable(answer)] : stepsTable(answer)),
      paragraphs('Cause', causeLines(answer)),
      ...fsyncParagraphs(answer),
      ...ladderParagraphs(answer),
      ...conditionalPlanParagraphs(answer),
      ...drillParagraphs({ ...answer, failovers: plan?.failovers }),
      ...contentsParts(answer),
      paragraphs('Assumed', addedLines(answer)),
      ...(managed ? tierParts(managed) : []),
      paragraphs('Caution', adviceLines(managed)),
      paragraphs('Detail', ledBy('at the peak,', isOfHosts ? peakLines(answer) : [])),
      ...assumedParts(isOfHosts ? answer : {}, answer.steps?.[0]?.limit.name),
      ...storeWarning(store),
      ...cronParts(answer),
      paragraphs('Detail', [margin || '']),
    ],
    notes,
    notesMax: SCREEN_NOTES,
    footer: evidenceText(answer),
  };
}

/** The answer of one search, without its details. */
function searchAnswer(answer: CapacityAnswer): Answer {
  return withRecoveryLimit(steadyAnswer(answer), answer);
}

/** The line that `capacity` prints before it confirms the estimate. */
export function capacityEstimateLine(answer: CapacityAnswer): string {
  return `Estimate: ${searchAnswer(answer).verdict.text.replace(/^Plan/, 'plan')}`;
}

/** Inconclusive if any search is, and bad if none found a passing value. */
export function capacityVerdict(answers: readonly CapacityAnswer[]): CapacityVerdict {
  if (answers.some(({ verdict }) => verdict === 'undecided')) return 'undecided';
  return answers.every(({ verdict }) => verdict === 'bad') ? 'bad' : 'good';
}

const SEVERAL = {
  good: 'Capacity for',
  bad: 'No capacity (exit 99) for any of',
  undecided: 'Inconclusive (exit 98) for some of',
};

/** One search for each value of the second parameter, and the plot of their limits. */
function frontierAnswer({ answers, plot }: CapacityFindings): Answer {
  const verdict = capacityVerdict(answers);
  const all = answers.map(searchAnswer);
  const firsts = all.map(({ verdict: first }) => paragraphs('', [first.text], first.tone));
  const searches = all.flatMap(({ diagnosis = [], blocks = [], footer = '' }, i) =>
    blocksOf([firsts[i], ...diagnosis, ...blocks, paragraphs('', [footer], 'dim')]),
  );
  const causes = answers.map((one) => paragraphs('Cause', causeLines(one).slice(0, 1)));
  const onScreen = (items: number): Block[] =>
    firsts.flatMap((first, i) => (i < items - 1 ? [first, causes[i]] : first));
  return {
    verdict: span(
      `${SEVERAL[verdict]} ${answers.length} values of the second parameter.`,
      TONES[verdict],
    ),
    blocks: [abridged([...searches, textPlot(plot)], onScreen)],
    notes: planNotes(
      answers.flatMap(warningsOf),
      answers.flatMap(({ cautions = [] }) => cautions),
    ),
    notesMax: SCREEN_NOTES,
    moreLines: answers.length - 1,
  };
}

export function capacityAnswer(findings: CapacityFindings): Answer {
  const { name, answers, command, briefFor: files } = findings;
  return {
    ...(answers.length === 1 ? searchAnswer(answers[0]) : frontierAnswer(findings)),
    details: () => ({
      title: `${name}: capacity`,
      sections: capacitySections(findings),
      files,
      command,
    }),
  };
}

export function capacityJson({ name, command, answers }: CapacityFindings): string {
  const verdict = capacityVerdict(answers);
  return jsonText({ kind: 'wavetank/capacity/v1', name, command, verdict, answers });
}
