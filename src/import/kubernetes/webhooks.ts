/** Imports webhook configurations: which webhook is called for which operations and resources. */
import { at, compact, type Json, type JsonMap, listOf, mapOf, numberOf, textOf } from './json.ts';
import { simulatedResources, textList } from './resource-rules.ts';
import type { Note } from './tally.ts';

/** Modelled admission operations. CONNECT, which opens a stream to a pod, is not modelled. */
const OPERATIONS = ['create', 'update', 'delete'];

/** Converts each webhook to one scenario entry per set of operations, all with the same name. */
export function webhooksOf(
  kind: 'mutating' | 'validating',
  value: JsonMap,
  note: Note,
): readonly JsonMap[] {
  return listOf(value.webhooks).flatMap((webhook) => {
    const name = textOf(at(webhook, 'name'));
    const calls = callsOf(listOf(at(webhook, 'rules')));
    if (calls.length === 0) {
      note('a webhook that matches nothing simulated is skipped', name);
    } else if (isSelective(webhook)) {
      note('webhook selectors and conditions are ignored: the webhook is always called', name);
    }
    const timeout = numberOf(at(webhook, 'timeoutSeconds'), 10);
    return calls.map((call) =>
      compact({
        name,
        kind,
        ...call,
        timeout: `${Math.min(30, Math.max(1, timeout))}s`,
        failurePolicy: at(webhook, 'failurePolicy'),
        reinvocation: at(webhook, 'reinvocationPolicy') === 'IfNeeded' ? true : undefined,
      }),
    );
  });
}

/** Whether a webhook matches only some objects. NotIn and DoesNotExist count as matching all. */
function isSelective(webhook: Json): boolean {
  const picks = (selector: Json | undefined) =>
    Object.keys(mapOf(at(selector, 'matchLabels'))).length > 0 ||
    listOf(at(selector, 'matchExpressions')).some((one) =>
      ['In', 'Exists'].includes(textOf(at(one, 'operator'))),
    );
  return (
    picks(at(webhook, 'namespaceSelector')) ||
    picks(at(webhook, 'objectSelector')) ||
    listOf(at(webhook, 'matchConditions')).length > 0
  );
}

interface Calls {
  readonly resources: readonly string[];
  readonly verbs: readonly string[];
}

/**
 * Groups resources by operations. Groups must not overlap, or the webhook would be called twice.
 */
function callsOf(rules: readonly Json[]): readonly Calls[] {
  const operations = new Map<string, Set<string>>();
  for (const rule of rules) {
    for (const resource of resourcesOf(rule)) {
      const known = operations.get(resource) ?? new Set();
      for (const verb of verbsOf(rule)) known.add(verb);
      operations.set(resource, known);
    }
  }
  const ofAll = operations.get('*');
  const byVerbs = new Map<string, string[]>();
  for (const [resource, known] of operations) {
    const own = OPERATIONS.filter(
      (verb) => known.has(verb) && (resource === '*' || !ofAll?.has(verb)),
    );
    if (own.length === 0) continue;
    const key = own.join(' ');
    byVerbs.set(key, [...(byVerbs.get(key) ?? []), resource]);
  }
  return [...byVerbs].map(([verbs, resources]) => ({ resources, verbs: verbs.split(' ') }));
}

/** Returns a rule's resources. `pods` and `pods/*` match pods; `pods/status` does not. */
function resourcesOf(rule: Json): readonly string[] {
  return textList(at(rule, 'resources')).flatMap((text) => {
    const [name, subresource = '*'] = text.split('/');
    return subresource === '*' ? simulatedResources(rule, name) : [];
  });
}

function verbsOf(rule: Json): readonly string[] {
  const verbs = textList(at(rule, 'operations')).map((operation) => operation.toLowerCase());
  return verbs.includes('*') ? OPERATIONS : OPERATIONS.filter((verb) => verbs.includes(verb));
}
