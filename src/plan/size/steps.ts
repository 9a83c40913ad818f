/** A plan over time: the months in which a growing cluster needs a new order. */

import { nodeCount } from '../../judge/cluster/node-count.ts';
import { NODES_MAX } from '../../run/budgets.ts';
import type { ReadScenario } from '../../run/study.ts';
import { demandAt } from '../demand/scale-model.ts';
import { refusal } from '../refusal.ts';
import { declineText } from '../text/declined.ts';
import { basisOf, pricedFor } from './basis.ts';
import type { SizeOptions } from './question.ts';
import type { Offered, PlanStep, SizeResult } from './result.ts';

export interface GrowingCluster {
  readonly name: string;
  /** The cluster at the start, and at any node count. */
  readonly read: ReadScenario;
  readAt(nodes: number): ReadScenario;
  readonly monthlyFactor: number;
  readonly months: number;
  /** YYYY-MM. */
  readonly from?: string;
}

/** YYYY-MM, some months later. */
export function monthAfter(from: string, months: number): string {
  const [year, month] = from.split('-').map(Number);
  return new Date(Date.UTC(year, month - 1 + months)).toISOString().slice(0, 'YYYY-MM'.length);
}

function isSameOrder(a: Offered, b: Offered): boolean {
  const keyOf = ({ size, tier, fit }: Offered): string =>
    fit === 'exceeds' ? '' : (tier ?? `${size.hosts} ${size.cores} ${size.memoryGiB}`);
  return keyOf(a) === keyOf(b);
}

/**
 * The hosts of a month hold the nodes at its end. The estimate divides the months into steps, and
 * `find` plans each step for its last month.
 */
export async function planSteps(
  { name, read, readAt, monthlyFactor, months, from }: GrowingCluster,
  options: SizeOptions,
  find: (read: ReadScenario) => Promise<SizeResult>,
): Promise<SizeResult[]> {
  const today = nodeCount(read([]));
  let exact = today;
  const counts = Array.from({ length: months }, () => {
    exact *= monthlyFactor;
    return Math.round(exact);
  });
  if (exact > NODES_MAX)
    throw refusal(
      `${name} would grow beyond ${NODES_MAX} nodes`,
      'Use a lower rate, or fewer months.',
    );
  const readOf = (nodes: number): ReadScenario => (nodes === today ? read : readAt(nodes));
  const basis = await basisOf(readOf(counts[months - 1]), options);
  if (basis.source === 'run')
    throw refusal(
      `a plan over time needs an estimate, and ${declineText(basis.decline)}`,
      'Plan single sizes, with --nodes or --grow 2.',
    );
  const plans = counts.map((nodes) => ({
    nodes,
    ...pricedFor(demandAt(basis.model, nodes), basis),
  }));
  const starts = plans.flatMap(({ offer }, i) =>
    i > 0 && isSameOrder(offer, plans[i - 1].offer) ? [] : i,
  );
  const results: SizeResult[] = [];
  for (const [i, month] of starts.entries()) {
    const own = plans.slice(month, starts[i + 1]);
    const step: PlanStep = {
      cluster: name,
      month,
      date: from && monthAfter(from, month),
      startNodes: counts[month - 1] ?? today,
      months: own.map(({ nodes, needed }) => ({ nodes, needed })),
    };
    results.push({ ...(await find(readOf(own[own.length - 1].nodes))), step });
  }
  return results;
}
