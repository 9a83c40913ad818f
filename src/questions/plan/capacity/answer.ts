/** The answer of `wavetank capacity`: the plan, and what happens beyond it. */

import { isNodeCount } from '../../../analyze/cluster/node-count.ts';
import {
  type Answer,
  abridged,
  type Block,
  type Details,
  ledBy,
  paragraphs,
  section,
  span,
  textPlot,
} from '../../../output/answer.ts';
import { resourceText, thresholdText } from '../../../output/answer-lines.ts';
import { grouped } from '../../../output/cluster-lines.ts';
import { type AddedFigures, withAddedFigures } from '../../../output/diagnosis/added-figures.ts';
import { SCREEN_NOTES } from '../../../output/diagnosis/note-text.ts';
import { assignmentsText } from '../../../output/diagnosis/remedy-text.ts';
import { survivalText } from '../../../output/drills/impact-text.ts';
import { counted } from '../../../output/format.ts';
import type { Picture } from '../../../output/html/picture.ts';
import { blocksOf } from '../../../output/render/views.ts';
import { storeWarning } from '../../../output/store-text.ts';
import { GROW_PATH } from '../../../scenario/kubernetes/grow.ts';
import { type PlanNote, warning } from '../cautions.ts';
import { frontierPicture } from '../pictures/frontier.ts';
import { growthPictures } from '../pictures/growth.ts';
import { contentsParts } from '../text/contents.ts';
import { drillParagraphs, withOutages } from '../text/drills.ts';
import { adviceLines, assumedParts } from '../text/headroom.ts';
import {
  type AnswerOrigin,
  amountText,
  detail,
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
import {
  type CapacityResult,
  type FoundCapacity,
  runsOf,
  type SearchedCapacity,
} from './result.ts';
import { capacitySections, growthOf } from './text/details.ts';
import { beyondLimit, ladderTable } from './text/ladder.ts';
import { withRecoveryLimit } from './text/recovery.ts';
import { settingAt, stepsTable, valueText } from './text/steps-table.ts';

/** ' on 3 hosts of 4 vCPUs and 16 GiB', and the value of the second parameter. */
function limitsText({ plan, cluster, row }: FoundCapacity): string {
  const { managed, hosts } = plan ?? {};
  const on = managed ? tierText(managed) : cluster && hosts && hostsText(hosts);
  return `${on ? ` on ${on}` : ''}${row.also && `, with ${row.also}`}`;
}

/** What passes between the compactions, if nothing passes during one. */
function steadyText(answer: FoundCapacity): string {
  const rung = runsOf(answer).ladder?.find(
    ({ harm, during }) => harm === 'thresholds' && during === 'steady state',
  );
  if (!rung?.without) return '';
  return ` during a compaction. In steady state, ${valueText(answer.row, rung.without)} passes`;
}

function planText(answer: FoundCapacity): string {
  const { row, recommended, plan, descending, passesFrom } = answer;
  const { undecided = 0, isClockError } = runsOf(answer);
  const { cluster, scaled, hosts } = plan ?? {};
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
  if (isClockError) {
    const also = row.also && `, with ${row.also}`;
    return `Tolerates a clock error of ${bad === '' ? 'at least' : 'up to'} ${named(recommended || good)}${also}.`;
  }
  if (!recommended && scaled?.lacksMargin && hosts) {
    const limit = scaled.lacksMargin;
    const need = `${amountText(limit.withMargin, limit)} ${limit.kind === 'cpu' ? 'vCPUs' : 'of memory'}`;
    return `With the margin, even ${named(answer.lowest)} needs ${need}. Without it, ${named(good)} passes${on}.`;
  }
  if (!recommended) return `No value leaves the margin${on}, although ${named(good)} passes.`;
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

function causeLines(answer: FoundCapacity): string[] {
  if (answer.isEstimate) return [];
  const { row, failing, open, bottlenecks } = answer;
  if (open.length > 0) return [thresholdText(open[0])];
  if (failing === undefined || failing.oomKilled) return [];
  const fullest = bottlenecks
    .slice(0, 1)
    .map((one) => `The fullest resource: ${resourceText(one)}.`);
  const cause = diagnosisText(failing.diagnosis);
  const missed = failing.thresholds.slice(0, 1).map(thresholdText);
  const place = `${valueText(row, row.bad)} ${failing.when ?? ''}`.trim();
  return ledBy(`at ${place},`, cause ? [cause, ...missed] : [...missed, ...fullest]);
}

/** Without these, `run` can pass at a value that fails here. */
function assumedText(answer: FoundCapacity): string {
  const { assumes = [], failing, plan } = runsOf(answer);
  const isShown = failing && assumes.length > 0 && plan?.cluster === undefined;
  return isShown ? `every run has ${assignmentsText(assumes)}` : '';
}

function peakText({ plan, recommended }: FoundCapacity): string {
  if (!plan?.use || plan.managed || !recommended) return '';
  const { peak, likely } = plan.use;
  return `${loadText(peak)} simulated for the plan; likely up to ${loadText(likely.high)}.`;
}

function ladderMarginText({ realLatency }: SearchedCapacity): string {
  const { cases, low, high } = realLatency ?? {};
  if (high === undefined) return 'The plan has a margin. The error of this limit is not measured.';
  const range = [low!, high].map((factor) => Number(factor.toPrecision(2))).join(' to ');
  return `The plan has a margin: ${cases} real p99s were ${range} times the simulated.`;
}

function evidenceText(answer: FoundCapacity): string {
  const { isConfirmed, managed, failovers } = answer.plan ?? {};
  if (managed && isConfirmed) return 'A full run confirms the plan; the other rows are estimates.';
  if (managed && isConfirmed === false) return 'An estimate that no run confirms.';
  if (answer.isEstimate) return 'An estimate; drop --estimate to confirm it.';
  if (answer.row.good === '') return '';
  const runs =
    answer.ladder.length > 0 ? ladderMarginText(answer) : 'The last row comes from full runs.';
  return `${runs} ${isConfirmed ? survivalText(failovers) : ''}`.trim();
}

function notesOf({ row, plan, notes }: FoundCapacity): readonly PlanNote[] {
  if (plan?.lowered === undefined) return notes;
  const { value, drill, diagnosis } = plan.lowered;
  const failure = drill ? `does not survive a ${drill}` : 'a run failed';
  const cause = diagnosisText(diagnosis) || 'see --details.';
  return [warning(`${valueText(row, value)} has the margin, but ${failure}: ${cause}`), ...notes];
}

function steadyAnswer(answer: FoundCapacity): Answer {
  const { plan, recommended, store, fit, verdict, isEstimate } = answer;
  const { managed, hosts, headroom, scaled, drills = [], failovers } = plan ?? {};
  const notes = planNotes(notesOf(answer));
  if (verdict === 'bad' && store?.full?.isPiledUp) return piledUpAnswer(store, notes);
  const hasLadder = !answer.isEstimate && answer.ladder.length > 0;
  // CPU and memory have no part in the limit of a clock, a disk or a link.
  const use = runsOf(answer).isClockError || (hasLadder && recommended) ? undefined : plan?.use;
  const margin = managed ? tierMarginText(managed, headroom) : use && marginText(use, headroom);
  const isClose = verdict === 'good' && (!recommended || fit === 'tight');
  const room = scaled?.isBeyondAdvice ? ', against advice' : ' with little headroom';
  const text = `${fit === 'tight' ? `Fits${room}. ` : ''}${planText(answer)}`;
  return {
    verdict: withOutages(span(text, TONES[isClose ? 'undecided' : verdict]), drills, hosts?.hosts),
    blocks: [
      ...(hasLadder ? [ladderTable(answer)] : stepsTable(answer)),
      paragraphs('Cause', causeLines(answer)),
      ...(answer.isEstimate ? [] : beyondLimit(answer)),
      ...drillParagraphs({ drills, failovers, isEstimate }),
      ...contentsParts(answer),
      paragraphs('Assumed', [assumedText(answer)]),
      ...(managed ? tierParts(managed) : []),
      paragraphs('Caution', adviceLines(managed)),
      detail('at the peak,', use && peakText(answer)),
      ...assumedParts(managed, use, scaled?.steps[0]?.limit.name),
      ...storeWarning(store),
      ...cronParts(answer.cronJobs, managed),
      detail('', margin),
    ],
    notes,
    notesMax: SCREEN_NOTES,
    footer: evidenceText(answer),
  };
}

/** The answer of one search, without its details. */
function searchAnswer(answer: FoundCapacity): Answer {
  return withRecoveryLimit(steadyAnswer(answer), answer);
}

/** The line that `capacity` prints before it confirms the estimate. */
export function capacityEstimateLine(answer: FoundCapacity): string {
  return `Estimate: ${searchAnswer(answer).verdict.text.replace(/^Plan/, 'plan')}`;
}

const SEVERAL = {
  good: 'Capacity for',
  bad: 'No capacity (exit 99) for any of',
  undecided: 'Inconclusive (exit 98) for some of',
};

/** One search for each value of the second parameter, and the plot of their limits. */
function frontierAnswer({ answers, verdict }: CapacityResult, plot: readonly string[]): Answer {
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
    notes: planNotes(answers.flatMap(notesOf)),
    notesMax: SCREEN_NOTES,
    moreLines: answers.length - 1,
  };
}

function addedOf({ row, isEstimate, added }: FoundCapacity): AddedFigures {
  const value = isEstimate ? '' : row.good || row.bad;
  return {
    added,
    where: value ? `at ${[value, row.also].filter(Boolean).join(', ')}` : 'by an estimate',
  };
}

export function capacityAnswer(result: CapacityResult, origin: AnswerOrigin): Answer {
  const { name, answers } = result;
  const plot = frontierPicture(answers)?.plot ?? [];
  const details = (): Details => ({
    title: `${name}: capacity`,
    sections: [...capacitySections(answers), section('Frontier', textPlot(plot))],
    ...origin,
  });
  const screen = answers.length === 1 ? searchAnswer(answers[0]) : frontierAnswer(result, plot);
  return withAddedFigures({ ...screen, details }, answers.map(addedOf));
}

export function capacityPictures({ answers }: CapacityResult): Picture[] {
  const frontier = frontierPicture(answers);
  return [...growthPictures(answers.map(growthOf)), ...(frontier ? [frontier] : [])];
}
