/** Imports the limits of a ResourceQuota (kubernetes pkg/quota/v1/evaluator/core). */
import { isCrdName, resourceInfos } from '../../../spec/objects/index.ts';
import { formatUnit, milliOf, parseQuantity, unitsOf } from '../../scenario/index.ts';
import { at, compact, type Json, type JsonMap, listOf, mapOf, textOf } from './json.ts';
import { isBuiltInGroup } from './kinds.ts';
import type { NoteTaker } from './tally.ts';

/** The counts that need no `count/`. */
const COUNTED =
  /^(configmaps|persistentvolumeclaims|replicationcontrollers|resourcequotas|secrets|services)$/;
const DEVICE_CLASS =
  /^(.+)\.deviceclass\.resource\.k8s\.io\/devices$|^requests\.deviceclass\.resource\.kubernetes\.io\/(.+)$/;

/** The extended resource or the device class that a key limits. */
function extendedOf(key: string): string | undefined {
  const device = DEVICE_CLASS.exec(key);
  if (device !== null) return device[1] ?? device[2];
  return /^(?:requests\.)?(hugepages-.+)$/.exec(key)?.[1] ?? /^requests\.(.+\/.+)$/.exec(key)?.[1];
}

/** The simulated resource whose objects a key counts. */
function countedOf(key: string): string | undefined {
  const full = COUNTED.test(key) ? key : /^count\/(.+)$/.exec(key)?.[1];
  if (full === undefined) return undefined;
  const [plural, ...parts] = full.split('.');
  const group = parts.join('.');
  if (!isBuiltInGroup(group)) return isCrdName(full) ? full : undefined;
  return resourceInfos.find((one) => one.name === plural && one.group === group)?.name;
}

export function quotaFields(spec: Json | undefined, note: NoteTaker): JsonMap {
  if (listOf(at(spec, 'scopes')).length > 0 || at(spec, 'scopeSelector') !== undefined) {
    note('a quota with scopes is not enforced', '');
    return {};
  }
  const hard: Record<string, Json> = {};
  const [extended, objects]: Record<string, number>[] = [{}, {}];
  for (const [key, quantity] of Object.entries(mapOf(at(spec, 'hard')))) {
    const name = key.replace(/^(requests\.|count\/)/, '');
    const nano = parseQuantity(textOf(quantity));
    const [resource, counted] = [extendedOf(key), countedOf(key)];
    if (nano === null) note('a malformed quantity is not enforced', `${key}: ${textOf(quantity)}`);
    else if (name === 'pods') hard.pods = unitsOf(nano);
    else if (name === 'cpu') hard.cpu = formatUnit('cpu', milliOf(nano));
    else if (name === 'memory') hard.memory = formatUnit('bytes', unitsOf(nano));
    else if (name === 'limits.cpu') hard.cpuLimits = formatUnit('cpu', milliOf(nano));
    else if (name === 'limits.memory') hard.memoryLimits = formatUnit('bytes', unitsOf(nano));
    else if (resource !== undefined) extended[resource] = unitsOf(nano);
    else if (counted !== undefined) objects[counted] = unitsOf(nano);
    else if (/^[^/]+\.[^/]+\//.test(key) && !key.includes('.k8s.io/'))
      note(
        'Kubernetes limits an extended resource only as requests.NAME, and ignores this key',
        key,
      );
    else note('a limit of a quota is not modelled and is not enforced', key);
  }
  return { hard: compact({ ...hard, extended, objects }) };
}
