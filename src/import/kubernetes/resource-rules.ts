/** Maps the resources named in webhook and flow schema rules to simulated resources. */
import { resourceInfos } from '../../../spec/objects/index.ts';
import { at, type Json, listOf, textOf } from './json.ts';
import { isBuiltInGroup } from './kinds.ts';

export const textList = (value: Json | undefined): readonly string[] =>
  listOf(value).map((item) => textOf(item));

/** Returns the simulated resources in the rule's API groups that `name` matches ('*' for all). */
export function simulatedResources(rule: Json, name: string): readonly string[] {
  const groups = textList(at(rule, 'apiGroups'));
  const isAnyGroup = groups.length === 0 || groups.includes('*');
  if (name === '*' && isAnyGroup) return ['*'];
  const found = resourceInfos
    .filter((info) => info.name !== 'customresources')
    .filter((info) => name === '*' || name === info.name)
    .filter((info) => isAnyGroup || groups.includes(info.group))
    .map((info) => info.name);
  if (name !== '*' && found.length > 0) return found;
  const isCustom = isAnyGroup || groups.some((group) => !isBuiltInGroup(group));
  return isCustom ? [...found, 'customresources'] : found;
}
