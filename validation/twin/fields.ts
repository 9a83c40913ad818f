/** Lists the fields that a scenario file sets, and those that no recorded run has covered. */
import type { Plain } from '../../scripts/fuzz-draw.ts';
import { scenarioGroup } from '../../src/scenario/fields/scenario.ts';
import type { Group } from '../../src/scenario/schema/field.ts';

/** Paths without list indices and host names. Flags are named: `etcd.extraArgs.pre-vote`. */
export function fieldsOf(value: Plain, group: Group = scenarioGroup, prefix = ''): string[] {
  const paths = Object.entries(value).flatMap(([key, given]) => {
    const field = group.fields[key];
    const path = prefix + key;
    if (typeof given !== 'object' || given === null) return path;
    if (field?.type === 'flags') return Object.keys(given).map((flag) => `${path}.${flag}`);
    const inner = (field?.item ?? field)?.group?.();
    if (inner === undefined) return path;
    const items = field.item === undefined ? [given] : Object.values(given);
    return items.flatMap((item) => {
      const isMapping = typeof item === 'object' && !Array.isArray(item);
      const below = isMapping ? fieldsOf(item, inner, `${path}.`) : [];
      return below.length > 0 ? below : path;
    });
  });
  return [...new Set(paths)];
}

export function isAmong(path: string, patterns: readonly string[]): boolean {
  return patterns.some((pattern) =>
    pattern.endsWith('.*') ? `${path}.`.startsWith(pattern.slice(0, -1)) : path === pattern,
  );
}

/** One line for each group. A group of which nothing is covered is only named. */
export function uncovered(
  covered: readonly string[],
  group: Group = scenarioGroup,
  at = '',
): string[] {
  const missing: string[] = [];
  const below: string[] = [];
  for (const [key, field] of Object.entries(group.fields)) {
    const path = at === '' ? key : `${at}.${key}`;
    const inner = (field.item ?? field).group?.();
    if (!covered.some((one) => isAmong(one, [`${path}.*`]))) missing.push(key);
    else if (inner !== undefined) below.push(...uncovered(covered, inner, path));
  }
  return missing.length === 0 ? below : [`${at || 'scenario'}: ${missing.join(', ')}`, ...below];
}
