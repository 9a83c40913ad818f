/** The part of a review's answer on single points of failure, headroom, the quota and timers. */

import type { StoreGrowth } from '../../analyze/figures/store-of-run.ts';
import { hasRecovered, staysDown } from '../../analyze/runs/recovery/recovery.ts';
import {
  type Answer,
  abridged,
  type Block,
  firstOf,
  fitted,
  kept,
  type Label,
  ledBy,
  lines,
  type Paragraphs,
  type Part,
  paragraphs,
  right,
  type Section,
  type Span,
  section,
  span,
  table,
  verbatim,
} from '../../output/answer.ts';
import { causeText } from '../../output/diagnosis/cause-text.ts';
import { markOf } from '../../output/diagnosis/check-rows.ts';
import { patientText, recoveryPhrase } from '../../output/diagnosis/recovery-text.ts';
import { untriedParagraphs } from '../../output/diagnosis/trial-text.ts';
import {
  counted,
  formatBytes,
  formatSeconds,
  formatShare,
  formatValue,
} from '../../output/format.ts';
import { headroomTable } from '../../output/headroom-table.ts';
import type { CostedFault, DesignReview } from './result.ts';
import { isSinglePoint } from './verdict.ts';

const WORST = 5;
/** Shorter downtime is ignored, because a time series with one-second rows cannot resolve it. */
const SECONDS_MIN = 0.5;
const HEADROOM_ROWS = 6;
const SECONDS_A_DAY = 86_400;

/** etcd's quota is a finding if the database reaches it sooner. */
const QUOTA_DAYS_MIN = 90;

function marked(isGood: boolean, text: string): string {
  return `${isGood ? '✓' : '✗'} ${text}`;
}

/** What the review checks besides its faults. */
interface DesignCheck {
  readonly name: string;
  readonly passes: boolean;
  readonly label: Label;
  readonly texts: readonly string[];
}

function loadName(factor: number): string {
  return factor === 1 ? 'the current load' : `${factor} times the load`;
}

/** How much load the other hosts can handle, and what fails beyond it. */
function hostDownTexts({ fewer }: DesignReview): string[] {
  if (fewer === null) return [marked(false, 'there is only one host')];
  const { steps, what } = fewer;
  const held = steps.findLast(({ holds }) => holds);
  const failed = steps.find(({ holds }) => !holds);
  const most = failed === undefined ? ' (the highest load tested)' : '';
  const can = `${held ? 'can' : 'cannot'} handle ${loadName(held?.factor ?? 1)}${held ? most : ''}`;
  const misses = (failed?.crossed ?? []).map(
    ({ metric, expect, value, unit }) =>
      `at ${loadName(failed?.factor ?? 1)}: ${metric} is ${formatValue(value, unit)}, expected ${expect}`,
  );
  return [marked(held !== undefined, `${what} ${can}`), ...misses];
}

/** Why the other hosts fail at the first load that they cannot handle. */
function hostDownCause({ fewer }: DesignReview): Paragraphs[] {
  const { factor = 1, diagnosis } = fewer?.steps.find(({ holds }) => !holds) ?? {};
  if (diagnosis === undefined) return [];
  // The only fault is the host that the review takes down.
  const causes = diagnosis.causes.filter(({ kind }) => kind !== 'fault');
  const cause = causeText({ ...diagnosis, causes });
  return [
    paragraphs('Cause', [cause && `with one host down at ${loadName(factor)}, ${cause}`]),
    ...untriedParagraphs(diagnosis.causes),
  ];
}

function recoveryTexts({ recoveries, patientLoads }: DesignReview): string[] {
  if (recoveries.length === 0) return [];
  const hasLoop = recoveries.some(({ recovery }) => recovery.loops.length > 0);
  return [
    ...recoveries.map(({ name, recovery }) =>
      marked(hasRecovered(recovery), `${name}: ${recoveryPhrase(recovery)}`),
    ),
    hasLoop ? 'The commands in --details try what breaks the loop.' : patientText(patientLoads),
  ];
}

function quotaText({ quotaBytes, settledBytes, secondsToQuota }: StoreGrowth): string {
  const quota = formatBytes(quotaBytes);
  if (secondsToQuota === Infinity) {
    const settled = `${formatBytes(settledBytes)} of ${quota}`;
    return marked(true, `never full at this load: the database levels off near ${settled}`);
  }
  const days = secondsToQuota / SECONDS_A_DAY;
  const when = days >= 2 ? `${days.toFixed(0)} days` : formatSeconds(secondsToQuota);
  return marked(days >= QUOTA_DAYS_MIN, `full after about ${when} (${quota})`);
}

function timerTexts({ timers }: DesignReview): string[] {
  const broken = timers.filter(({ holds }) => !holds);
  if (broken.length === 0) return timers.length > 0 ? [marked(true, 'consistent')] : [];
  return broken.map((rule) =>
    marked(false, `${rule.left} should be ${rule.relation} ${rule.right}: ${rule.otherwise}`),
  );
}

function worstFaults({ faults }: DesignReview): CostedFault[] {
  return faults.filter(({ lostSeconds }) => lostSeconds >= SECONDS_MIN).slice(0, WORST);
}

export function designSections(findings: DesignReview): Section[] {
  const { fewer, store, timers, recoveries } = findings;
  const timerRows = timers.map((rule) => [
    markOf(rule.holds ? 'pass' : 'fail'),
    `${rule.left} ${formatSeconds(rule.leftNs / 1e9)}`,
    span(rule.relation, 'dim'),
    `${rule.right} ${formatSeconds(rule.rightNs / 1e9)}`,
    span(rule.holds ? '' : rule.otherwise, 'bad'),
  ]);
  const written =
    store &&
    `${formatBytes(store.nowBytes)} now, ${formatBytes(store.writtenBytesPerSecond)}/s written`;
  return [
    section(
      'With one host down',
      headroomTable(fewer?.headroom.slice(0, HEADROOM_ROWS) ?? []),
      verbatim(fewer?.repeat ? [fewer.repeat] : []),
    ),
    section('etcd quota', lines(written ?? '')),
    section('Timeouts', table(['', 'setting', 'should be', 'limit', ''], timerRows)),
    section(
      'Repeat the stall and the herd',
      ...recoveries.flatMap(({ name, repeat = '' }) => [lines(name), verbatim([repeat])]),
    ),
    section(
      'Repeat the worst faults',
      ...worstFaults(findings).flatMap(({ fault, repeat = '' }) => [
        lines(fault.name),
        verbatim([repeat]),
      ]),
    ),
  ];
}

function designVerdict({ faults, fewer, recoveries }: DesignReview, singles: number): Span {
  if (faults.length === 0)
    return span('No fault can be judged, as too few requests succeed even without one.', 'warn');
  const found = `${singles === 0 ? 'No' : singles} single point${singles === 1 ? '' : 's'} of failure`;
  const isOverloaded = fewer?.steps[0]?.holds === false;
  const load = `, ${singles === 0 ? 'but' : 'and'} ${fewer?.what} cannot handle the current load`;
  const fatal = recoveries.find(({ recovery }) => staysDown(recovery));
  const down = fatal ? ` The cluster does not recover after ${fatal.name}.` : '';
  return span(
    `${found}${isOverloaded ? load : ''}.${down}`,
    singles > 0 || isOverloaded || fatal ? 'bad' : 'good',
  );
}

function designChecks(findings: DesignReview): DesignCheck[] {
  const { fewer, store, timers, recoveries } = findings;
  const load = fewer?.steps.findLast(({ holds }) => holds)?.factor;
  const checks: DesignCheck[] = [
    {
      name: `a host down at ${loadName(load ?? 1)}`,
      passes: load !== undefined,
      label: 'Effect',
      texts: ledBy('with a host down,', hostDownTexts(findings)),
    },
    {
      name: 'recovery from a stall and a herd',
      passes: recoveries.every(({ recovery }) => hasRecovered(recovery)),
      label: 'Recovery',
      texts: recoveryTexts(findings),
    },
    {
      name: 'quota',
      passes: (store?.secondsToQuota ?? 0) >= QUOTA_DAYS_MIN * SECONDS_A_DAY,
      label: 'Headroom',
      texts: ledBy('etcd quota:', store ? [quotaText(store)] : []),
    },
    {
      name: 'timeouts',
      passes: timers.every(({ holds }) => holds),
      label: 'Note',
      texts: ledBy('timeouts:', timerTexts(findings)),
    },
  ];
  return checks.filter(({ texts }) => texts.some(Boolean));
}

/** A screen names the checks that pass in one line. */
function checkPart(findings: DesignReview): Part {
  const checks = designChecks(findings);
  const blocksOf = (some: readonly DesignCheck[], items: number): Block[] =>
    some.flatMap((check) => [
      kept(paragraphs(check.label, firstOf(check.texts.filter(Boolean), items))),
      ...(check === checks[0] ? hostDownCause(findings) : []),
    ]);
  const passed = checks.filter(({ passes }) => passes).map(({ name }) => name);
  return abridged(blocksOf(checks, Infinity), (items) => [
    ...blocksOf(
      checks.filter(({ passes }) => !passes),
      items,
    ),
    paragraphs('', passed.length > 0 ? [marked(true, passed.join('; '))] : []),
  ]);
}

export function designAnswer(findings: DesignReview): Answer {
  const { faults, mendedSeconds } = findings;
  const singles = faults
    .filter(isSinglePoint)
    .map(({ fault, cost: { lostAtEnd, service } }) =>
      marked(
        false,
        `${fault.name}: ${formatShare(lostAtEnd)} of ${service} fail until the fault is repaired`,
      ),
    );
  const worst = worstFaults(findings);
  const rows = worst.map(({ fault, cost, lostSeconds }) => [
    fault.name,
    span(formatSeconds(lostSeconds), 'strong'),
    cost.service,
  ]);
  const harmless = marked(true, 'no tested fault causes a second of downtime');
  return {
    verdict: designVerdict(findings, singles.length),
    diagnosis: [
      fitted((items) => [paragraphs('', firstOf(singles, items), 'bad')]),
      checkPart(findings),
    ],
    blocks: [
      // The shortest screen leaves the table to the details.
      fitted((items) => [
        table(['worst faults', right('downtime'), 'service'], rows.slice(0, items - 1)),
      ]),
      paragraphs('Effect', worst.length === 0 ? [harmless] : []),
    ],
    footer: `${counted(faults.length, 'fault')}, recovery time ${formatSeconds(mendedSeconds)}.`,
  };
}
