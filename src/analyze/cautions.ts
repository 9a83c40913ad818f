/** Lists the omissions that make a capacity or sizing result optimistic. */
import type { Scenario } from '../scenario/index.ts';
import { conditionsFor } from './conditions.ts';
import { BARE_NODES, hasBareNodes } from './kubernetes-conditions.ts';

export function cautionsOf(scenario: Scenario): string[] {
  const { kubernetes, workload } = scenario;
  const cautions: string[] = [];
  if (kubernetes !== null && hasBareNodes(kubernetes)) cautions.push(BARE_NODES);
  if (kubernetes?.load.length === 0 && workload.length === 0) {
    cautions.push('The scenario has no `kubernetes.load`. A cluster that is not idle costs more.');
  }
  const optimistic = conditionsFor(scenario).filter(({ bias }) => bias === 'optimistic');
  return [...new Set([...cautions, ...optimistic.map(({ text }) => text)])];
}
