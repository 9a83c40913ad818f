/** The one-screen answer of `wavetank capacity`: the plan, and what happens beyond it. */
import { isNodeCount } from '../../analyze/index.ts';
import type { CapacityAnswer } from '../../plan/index.ts';
import { GROW_PATH } from '../../scenario/index.ts';
import { resourceText, thresholdText } from '../answer-lines.ts';
import { type BriefOf, counted, paragraphs } from '../brief.ts';
import { grouped } from '../cluster-lines.ts';
import { storeWarning } from '../store-text.ts';
import { stepsTable, valueText } from './capacity-table.ts';
import { assumedPart } from './headroom-text.ts';
import {
  closingParts,
  diagnosisText,
  hostsText,
  marginText,
  NO_FAILOVER,
  TONES,
  tierMarginText,
  tierParts,
  tierText,
} from './plan-text.ts';
import { cronParts, piledUpBrief, piledUpHeadline } from './store-brief.ts';

/** ' on 3 hosts of 4 vCPUs and 16 GiB', and the value of the second parameter. */
function limitsText({ managed, hosts, cluster, row }: CapacityAnswer): string {
  const on = managed ? tierText(managed) : cluster && hosts && hostsText(hosts);
  return `${on ? ` on ${on}` : ''}${row.also && `, with ${row.also}`}`;
}

export function capacityHeadline(answer: CapacityAnswer): string {
  return `${answer.fit === 'tight' ? 'Fits with little headroom. ' : ''}${planText(answer)}`;
}

function planText(answer: CapacityAnswer): string {
  const { row, recommended, recommendedCluster: cluster, descending, undecided } = answer;
  const { path, good, bad } = row;
  const on = limitsText(answer);
  const named = (value: string): string => {
    const text = valueText(row, value);
    if (isNodeCount(path)) return `a cluster of ${text} nodes`;
    return path === GROW_PATH ? `${text} the scenario` : `${path}=${text}`;
  };
  if (good === '' && (bad === '' || undecided > 0))
    return `Inconclusive (exit 98): no value is proven to pass${on}.`;
  if (good === '' && answer.store?.full?.isPiledUp) return piledUpHeadline(answer.store);
  if (good === '') return `No capacity (exit 99): ${named(bad)} already fails${on}.`;
  if (!recommended) return `No value leaves the margin${on}, although ${named(good)} passes.`;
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
  return first === undefined ? [] : [`at ${valueText(row, row.bad)}, ${first}`, ...rest];
}

function evidenceText({ isEstimate, isConfirmed, managed, plan, row }: CapacityAnswer): string {
  if (managed && isConfirmed) return 'A full run confirms the plan; the other rows are estimates.';
  if (managed && isConfirmed === false) return 'An estimate that no run confirms.';
  if (isEstimate) return 'An estimate; drop --estimate to confirm it.';
  if (row.good === '') return '';
  const failovers = isConfirmed && plan?.failovers.length ? ', and failovers the plan' : '';
  return `Full runs confirm the last row${failovers}.`;
}

export function warningsOf(answer: CapacityAnswer): string[] {
  const { row, hosts, cluster, lowered, cautions = [], warnings = cautions } = answer;
  const cause = diagnosisText(lowered?.diagnosis) || 'see --details.';
  return [
    ...(lowered
      ? [`${valueText(row, lowered.value)} has the margin, but a run failed: ${cause}`]
      : []),
    ...(hosts?.hosts === 1 && cluster ? [NO_FAILOVER] : []),
    ...warnings,
  ];
}

export function capacityBrief(answer: CapacityAnswer): BriefOf {
  const { managed, plan, recommended, cautions = [], verdict = 'good' } = answer;
  const { store } = answer;
  if (verdict === 'bad' && store?.full?.isPiledUp) return () => piledUpBrief({}, store);
  const warnings = warningsOf(answer);
  const margin = managed
    ? tierMarginText(managed, plan?.headroom)
    : plan && marginText(plan, plan.headroom);
  return (items) => ({
    title: capacityHeadline(answer),
    tone: TONES[
      verdict === 'good' && (!recommended || answer.fit === 'tight') ? 'undecided' : verdict
    ],
    parts: [
      ...stepsTable(answer),
      paragraphs('Cause', causeLines(answer)),
      ...(managed ? tierParts(managed) : []),
      assumedPart(answer, answer.steps?.[0]?.limit.name),
      ...storeWarning(store),
      ...cronParts(answer),
      paragraphs('', margin ? [margin] : []),
      ...closingParts(evidenceText(answer), warnings, cautions, items),
    ],
  });
}
