/** The answer of one search of `wavetank capacity`. */

import { counted, formatSeconds, grouped, sentences } from '../../../host/format.ts';
import { type Answer, span } from '../../../report/answer.ts';
import { doubtText, eventsTable } from '../../../report/cases/report.ts';
import { verdictCell } from '../../../report/table-cells.ts';
import { GROW_PATH } from '../../../scenario/kubernetes/grow.ts';
import { planAssumed } from '../../text/assumptions.ts';
import { outageText, untriedText } from '../../text/cases.ts';
import {
  amountText,
  ESTIMATE_NEXT,
  piledUpAnswer,
  roughly,
  settingText,
  tierText,
} from '../../text/plan-text.ts';
import { growsCluster } from '../question.ts';
import { type FoundCapacity, runsOf } from '../result.ts';
import { capacityTable, likelyLimit } from './table.ts';
import { limitName, named, valueText } from './values.ts';

/** The value that has the margin, or why none has it. */
function planText(found: FoundCapacity): string {
  const { row, recommended, plan, descending, passesFrom, fit } = found;
  const { cluster, scaled, managed, lowered } = plan ?? {};
  const on = managed ? ` on ${tierText(managed)}` : '';
  if (!recommended) {
    const limit = scaled?.lacksMargin;
    const need =
      limit &&
      `${amountText(limit.withMargin, limit)} ${limit.kind === 'cpu' ? 'vCPUs' : 'of memory'}`;
    if (need)
      return `These hosts are too small to be safe: at ${named(found, found.lowest, scaled?.nodesAt.lowest)}, a real cluster can need ${need} on each.`;
    return `Nothing in this range is safe${on}: ${lowered?.drill ? `it does not recover from a ${lowered.drill}` : 'a real cluster can need more than the simulated one'}.`;
  }
  const value = named(found, recommended, cluster?.nodes);
  const tight = scaled?.isBeyondAdvice
    ? "Already beyond the provider's advice."
    : 'Already short of headroom.';
  const range =
    cluster !== undefined
      ? `${recommended === row.good && !row.bad ? 'at least' : 'up to'} ${value} (${grouped(counted(cluster.pods, 'pod'))})`
      : passesFrom === undefined
        ? `${value} or ${descending ? 'more' : 'less'}`
        : `${named(found, passesFrom)}${passesFrom === recommended ? '' : ` to ${valueText(row, recommended)}`}`;
  return sentences(fit === 'tight' && tight, `Plan for ${range}${on}.`);
}

function limitText(found: FoundCapacity, limitedBy: string): string {
  const { row, cluster, isEstimate } = found;
  // The plan before it has named the field.
  const isNamed = found.recommended && !growsCluster(row);
  const good = isNamed ? valueText(row, row.good) : named(found, row.good, cluster?.nodes);
  if (row.bad === '') return `Nothing fails ${found.descending ? 'down' : 'up'} to ${good}.`;
  if (found.plan?.managed && found.recommended === row.good) return 'The tier allows no more.';
  if (isEstimate) return `The estimate passes up to about ${good}${limitedBy}.`;
  return `The simulation passes ${found.descending ? 'down' : 'up'} to ${good}${limitedBy}.`;
}

function steadyText(found: FoundCapacity): string {
  const { row, recommended } = found;
  const { inconclusive = 0, isClockError, ladder = [] } = runsOf(found);
  const limitedBy = limitName(found) && `, limited by ${limitName(found)}`;
  if (row.good === '' && (row.bad === '' || inconclusive > 0))
    return 'Inconclusive: no value is proven to pass.';
  if (row.good === '') {
    const calm = ladder.find((one) => one.harm === 'thresholds' && one.during === 'steady state');
    const between = calm?.without && `Between compactions, ${valueText(row, calm.without)} passes.`;
    return sentences(`No capacity: even ${named(found, row.bad)} fails${limitedBy}.`, between);
  }
  if (isClockError)
    return `Tolerates a clock error of ${row.bad === '' ? 'at least' : 'up to'} ${named(found, recommended || row.good)}.`;
  const likely = likelyLimit(found);
  return sentences(
    planText(found),
    likely && `The likely limit is ${named(found, likely.value, likely.nodes)}.`,
    limitText(found, limitedBy),
  );
}

function verdictOf(found: FoundCapacity): Answer['verdict'] {
  const { recovery, plan, verdict, recommended, fit, descending } = found;
  const outage = outageText(plan?.drills ?? []);
  const isClose =
    !recommended || fit === 'tight' || recovery?.bad || (outage && plan?.hosts?.hosts !== 1);
  const steady = recommended && `Without the fault, ${valueText(found.row, recommended)} is safe.`;
  const decision =
    recovery === undefined
      ? steadyText(found)
      : recovery.good === ''
        ? `No recovery from "${recovery.fault}", even at ${named(found, recovery.bad)}.`
        : `Recovers from "${recovery.fault}" ${recovery.bad && 'only '}${descending ? 'down' : 'up'} to ${named(found, recovery.good)}.`;
  const text = sentences(decision, recovery && steady, outage);
  return span(text, verdict === 'pass' && isClose ? 'warn' : verdictCell(verdict).tone);
}

/** How far the limit can be from a real one; '' if the margin of the hosts says that. */
function errorText(found: FoundCapacity): string {
  const { row, recovery } = found;
  const { realLatency } = runsOf(found);
  const { low, high } = realLatency ?? {};
  if (recovery)
    return `As a margin, the runs with the fault had CPUs ${recovery.cpuFactor} times as slow.`;
  if (low && high)
    return `Real p99 of write latency: ${roughly(low)} to ${roughly(high)} times the simulated.`;
  return realLatency && row.good && row.bad ? 'The error of this limit is not measured.' : '';
}

function spreadText({ row, plan }: FoundCapacity): string {
  if (!row.low || !row.bad || row.low === row.high) return '';
  const { low, high } = (row.path === GROW_PATH && plan?.scaled?.nodesAt) || {};
  const ends =
    low && high
      ? [grouped(`${low}`), `${grouped(`${high}`)} nodes`]
      : [row.low, row.high].map((end) => valueText(row, end));
  return `With other model constants, the limit is ${ends.join(' to ')}.`;
}

export function capacityAssumed(found: FoundCapacity): string[] {
  const { plan, recovery } = found;
  const { fsync, isClockError, failing } = runsOf(found);
  const { steps = [], databaseBytesPerNode } = plan?.scaled ?? {};
  const first = [steps[0], steps.find(({ effect }) => effect === 'full')];
  const decides = first.some((one) => one?.limit.unit === 'bytes' && one.limit.kind !== 'memory');
  const error = errorText(found);
  const margin = error || isClockError || plan?.managed ? undefined : plan?.use;
  const [patient] = recovery?.patientLoads ?? [];
  return planAssumed(
    {
      ...found,
      managed: plan?.managed,
      failovers: plan?.failovers,
      margin,
      headroom: margin || plan?.managed ? plan?.headroom : undefined,
      databaseBytesPerNode: decides ? databaseBytesPerNode : undefined,
    },
    failing?.when ? `The first failure is ${failing.when}.` : '',
    fsync
      ? `A p99 fsync of ${formatSeconds(fsync.p99Seconds)} has a median of ${formatSeconds(fsync.medianSeconds)}.`
      : '',
    patient ? `"${patient}" never times out or retries (client).` : '',
    error,
    spreadText(found),
  );
}

/** The flag or the tier that, by the estimate, lifts its next limits. */
function liftText({ plan, recommended, isEstimate }: FoundCapacity): string {
  const { steps = [] } = plan?.scaled ?? {};
  const next = [
    steps.find(({ effect, value }) => effect === 'margin' && value === (recommended || value)),
    steps.find(({ effect }) => effect === 'full' && isEstimate),
  ].flatMap((step) => step?.limit ?? []);
  const lifts = next.flatMap((limit) => {
    if ('liftedBy' in limit && limit.liftedBy) return `the tier "${limit.liftedBy}"`;
    return limit.remedy ? settingText(limit.remedy) : [];
  });
  return lifts.length > 0 ? `To go further: ${[...new Set(lifts)].join(', then ')}.` : '';
}

function nextTexts(found: FoundCapacity): string[] {
  const { row, plan } = found;
  const { searchOn, open, failing } = runsOf(found);
  const { drills = [], failovers = [], managed, isConfirmed } = plan ?? {};
  const isOpen = found.isEstimate && isConfirmed === undefined;
  return [
    liftText(found),
    searchOn ? `${row.bad ? 'To narrow the limit' : 'To search on'}: --vary ${searchOn}` : '',
    sentences(
      failing &&
        !growsCluster(row) &&
        `\`wavetank run\` at ${valueText(row, row.bad)} tries remedies.`,
      open && (doubtText(open.result) || 'Raise `horizon` or --seeds-max.'),
      isOpen ? ESTIMATE_NEXT : untriedText(drills, failovers),
      managed && isConfirmed === false && 'No run confirms this estimate.',
    ),
  ];
}

/** The answer without its details and its last line. */
export function capacityScreen(found: FoundCapacity): Answer {
  const { verdict, store, recovery, row } = found;
  if (verdict === 'fail' && store?.full?.isPiledUp) return piledUpAnswer(store);
  const result = recovery ? recovery.failing : runsOf(found).failing?.result;
  const name = `at ${valueText(row, (recovery ?? row).bad)}`;
  return {
    verdict: verdictOf(found),
    table: capacityTable(found),
    events: result && eventsTable({ name, result }, false),
    assumed: capacityAssumed(found),
    next: nextTexts(found),
  };
}
