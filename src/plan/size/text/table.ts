/** The tables of `wavetank size` for one cluster: its needs, and its runs. */

import { GIB } from '../../../explain/demand/margin.ts';
import type { Load } from '../../../explain/demand/peak.ts';
import { counted } from '../../../host/format.ts';
import { type Cell, headless, right, span, type Table, table } from '../../../report/answer.ts';
import type { ReportCase } from '../../../report/cases/case.ts';
import type { PlanCost } from '../../cost/cost.ts';
import { holds } from '../../limits/limits.ts';
import type { ManagedPlan } from '../../limits/managed.ts';
import { caseRow, outageRows } from '../../text/cases.ts';
import { hostsText, memoryText, moneyText, numberText, roughly } from '../../text/plan-text.ts';
import { limitsTable } from '../../text/tables.ts';
import { type Offered, offerOf, type SizeResult } from '../result.ts';

/** A table shows the fullest limits of a tier, and all that lack their margin. */
const LIMITS_SHOWN = 3;

export function offerText({ size, instance, tier, fit }: Offered): string {
  if (fit === 'exceeds') return 'none is enough';
  return (
    tier ??
    `${size.hosts} x ${instance ?? `${size.cores} vCPUs, ${numberText(size.memoryGiB)} GiB`}`
  );
}

export function differs(other: Offered, result: SizeResult): boolean {
  const own = offerOf(result);
  return other.fit !== own.fit || offerText(other) !== offerText(own);
}

function otherProfiles(result: SizeResult): [label: string, needed: Load, verdict: string][] {
  return result.others
    .filter((one) => differs(one, result))
    .map((one) => {
      const isShort = result.plan.given && one.fit !== 'fits';
      const verb = one.fit === 'exceeds' ? '' : one.fit === 'tight' ? 'tight on ' : 'order ';
      return [
        `  profile=${one.profile}`,
        one.needed,
        isShort ? 'does not fit' : verb + offerText(one),
      ];
    });
}

export function pricedText(offer: Offered | undefined, cost: PlanCost | undefined): string {
  return [offer && offerText(offer), moneyText(cost)].filter(Boolean).join(', ');
}

/** Smaller hosts that hold the likely need show what the safety costs. */
function likelyVerdict({
  plan: { likelyOffer },
  size,
  likelyCost,
}: SizeResult): string | undefined {
  const isSmaller = likelyOffer && hostsText(likelyOffer.size) !== hostsText(size);
  return isSmaller ? `fits ${pricedText(likelyOffer, likelyCost)}` : undefined;
}

function steadyName({ size, managed }: SizeResult): string {
  return `steady use${size.hosts > 1 && !managed ? ', 1 host down' : ''}`;
}

function hostsTable(result: SizeResult): Table {
  const { plan, size, headroom, today } = result;
  const use = (label: string, { cores, bytes }: Load, verdict?: Cell): Cell[] => {
    const fits = cores <= size.cores && bytes / GIB <= size.memoryGiB;
    const fit = fits ? span('fits', 'good') : span('does not fit', 'bad');
    return [label, roughly(cores), memoryText(bytes), verdict ?? fit];
  };
  const rows = [
    use(
      result.cluster ? 'likely need, at its peak' : 'likely need',
      plan.likely,
      likelyVerdict(result),
    ),
    use(`safe need${headroom > 0 ? `, ${numberText(100 * headroom)} % free` : ''}`, plan.needed),
    ...(today?.needed
      ? [
          use(
            `  today, ${numberText(today.nodes)} nodes`,
            today.needed,
            plan.given ? undefined : `fits ${pricedText(today.offer, today.cost)}`,
          ),
        ]
      : []),
    ...otherProfiles(result).map((row) => use(...row)),
  ];
  return table(['each host', right('vCPUs'), right('memory'), 'verdict'], rows);
}

function tierTable(result: SizeResult, { limits, alternative, fit }: ManagedPlan): Table {
  const smaller = (fit === 'fits' ? (alternative?.limits ?? []) : [])
    .slice(0, 1)
    .map((one) => ({ ...one, name: `  ${one.name} on ${alternative?.tier}` }));
  return limitsTable(
    [...limits.filter((one, i) => i < LIMITS_SHOWN || !holds(one)), ...smaller],
    otherProfiles(result).map(([label, , verdict]) => [label, '', '', '', verdict]),
  );
}

export function sizeTable(result: SizeResult): Table {
  return result.managed ? tierTable(result, result.managed) : hostsTable(result);
}

/** The steady run, its conditions and the drills. */
export function simulatedCases(size: SizeResult): ReportCase[] {
  if (size.isEstimate) return [];
  return [
    { name: steadyName(size), result: size.result },
    ...size.conditions.map(({ when, result }) => ({ name: when, result })),
    ...size.failovers.map(({ fault, nodes, result }) => ({
      name: nodes ? `${fault}, ${counted(nodes, 'node')}` : fault,
      result,
    })),
  ];
}

export function runsTable(size: SizeResult): Table {
  const rows = simulatedCases(size).map(({ name, result }) => caseRow(name, result));
  return headless(table(['case', 'outcome', 'facts'], [...rows, ...outageRows(size.drills)]));
}
