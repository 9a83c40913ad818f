/** Imports ResourceQuota limits on pods and on their CPU and memory. */
import { formatUnit, milliOf, parseQuantity, unitsOf } from '../../scenario/index.ts';
import { at, type Json, type JsonMap, listOf, mapOf, textOf } from './json.ts';
import type { NoteTaker } from './tally.ts';

export function quotaFields(spec: Json | undefined, note: NoteTaker): JsonMap {
  if (listOf(at(spec, 'scopes')).length > 0 || at(spec, 'scopeSelector') !== undefined) {
    note('a quota with scopes is not enforced', '');
    return {};
  }
  const hard: Record<string, Json> = {};
  for (const [key, quantity] of Object.entries(mapOf(at(spec, 'hard')))) {
    const name = key.replace(/^(requests\.|count\/)/, '');
    const nano = parseQuantity(textOf(quantity));
    if (nano === null) note('a malformed quantity is not enforced', `${key}: ${textOf(quantity)}`);
    else if (name === 'pods') hard.pods = unitsOf(nano);
    else if (name === 'cpu') hard.cpu = formatUnit('cpu', milliOf(nano));
    else if (name === 'memory') hard.memory = formatUnit('bytes', unitsOf(nano));
    else if (name === 'limits.cpu') hard.cpuLimits = formatUnit('cpu', milliOf(nano));
    else if (name === 'limits.memory') hard.memoryLimits = formatUnit('bytes', unitsOf(nano));
    else note('only quotas on pods, cpu and memory are enforced', key);
  }
  return { hard };
}
