/** Imports webhook configurations: which webhook is called for which operations and resources. */

import type { Labels } from '../../../spec/objects/index.ts';
import { LABEL_NAME, namesResource, requirementHolds } from '../../../spec/objects/index.ts';
import { requirementOf } from './budgets.ts';
import { at, compact, type Json, type JsonMap, listOf, numberOf, textOf, textsOf } from './json.ts';
import { simulatedResources, textList } from './resource-rules.ts';
import type { NoteTaker } from './tally.ts';

/** Modelled admission operations. CONNECT, which opens a stream to a pod, is not modelled. */
const OPERATIONS = ['create', 'update', 'delete'];
/** The annotation of a configuration that declares the latency of its webhooks. */
export const LATENCY_ANNOTATION = 'wavetank/latency';
/** They hold the Leases of the control plane and the nodes, which carry no labels of a team. */
const SYSTEM_NAMESPACES = ['kube-system', 'kube-node-lease'];

export interface ImportedWebhook {
  /** Its entry in a scenario, still without a Service. */
  readonly fields: JsonMap;
  /** Its entry in the configuration. */
  readonly source: Json;
  readonly note: NoteTaker;
}

/** Converts each webhook to one scenario entry per set of operations, all with the same name. */
export function webhooksOf(
  kind: 'mutating' | 'validating',
  value: JsonMap,
  note: NoteTaker,
): readonly ImportedWebhook[] {
  // v1beta1 has other defaults, so a move to v1 makes a webhook fail closed.
  const isBeta = textOf(value.apiVersion).endsWith('/v1beta1');
  return listOf(value.webhooks).flatMap((webhook) => {
    const name = textOf(at(webhook, 'name'));
    const rules = listOf(at(webhook, 'rules'));
    const calls = callsOf(rules);
    const whole = rules.flatMap((rule) => resourcesOf(rule, ''));
    if (calls.length === 0) {
      note('a webhook that matches nothing simulated is skipped', name);
    } else if (isSelective(webhook)) {
      note(
        'label selectors and conditions are not evaluated: the webhook may be called less',
        name,
      );
    }
    const timeout = numberOf(at(webhook, 'timeoutSeconds'), isBeta ? 30 : 10);
    return calls.map((call) => ({
      source: webhook,
      note,
      fields: compact({
        name,
        kind,
        ...call,
        subresources: call.resources.every((one) => whole.includes(one)) || undefined,
        ...namespacesOf(webhook),
        latency: at(value, 'metadata', 'annotations', LATENCY_ANNOTATION),
        timeout: `${Math.min(30, Math.max(1, timeout))}s`,
        failurePolicy: at(webhook, 'failurePolicy') ?? (isBeta ? 'Ignore' : undefined),
        reinvocation: at(webhook, 'reinvocationPolicy') === 'IfNeeded' ? true : undefined,
      }),
    }));
  });
}

interface Term {
  readonly key: string;
  readonly operator: string;
  readonly values: readonly string[];
}

function termsOf(selector: Json | undefined): Term[] {
  const labels = Object.entries(textsOf(at(selector, 'matchLabels')));
  return [
    ...labels.map(([key, value]) => ({ key, operator: 'In', values: [value] })),
    ...listOf(at(selector, 'matchExpressions')).map((term) => ({
      key: textOf(at(term, 'key')),
      operator: textOf(at(term, 'operator')),
      values: textList(at(term, 'values')),
    })),
  ];
}

/** The terms that need labels of namespaces or objects, which a scenario does not have. */
function labelTermsOf(webhook: Json): Term[] {
  const ofNamespaces = termsOf(at(webhook, 'namespaceSelector'));
  const ofObjects = termsOf(at(webhook, 'objectSelector'));
  return [...ofNamespaces.filter(({ key }) => key !== LABEL_NAME), ...ofObjects];
}

const isOptIn = ({ operator }: Term): boolean => operator === 'In' || operator === 'Exists';
const hasConditions = (webhook: Json): boolean => listOf(at(webhook, 'matchConditions')).length > 0;

/** Whether a webhook matches only some objects. NotIn and DoesNotExist count as matching all. */
function isSelective(webhook: Json): boolean {
  return labelTermsOf(webhook).some(isOptIn) || hasConditions(webhook);
}

/** Whether a real cluster may skip the webhook for calls that the scenario sends to it. */
export function maySkipMore(webhook: Json): boolean {
  return labelTermsOf(webhook).length > 0 || hasConditions(webhook);
}

function selects(terms: readonly Term[], labels: Labels): boolean {
  return terms.every((term) => requirementHolds(requirementOf({ ...term }), labels[term.key]));
}

/**
 * Whether a webhook's label selectors and conditions cover a pod; undefined if the input does not
 * show it. Without its Namespace object, a namespace is assumed not to have opted in.
 */
export function coversPod(
  webhook: Json,
  pod: Labels,
  namespace: Labels | undefined,
): boolean | undefined {
  const ofNamespace = termsOf(at(webhook, 'namespaceSelector')).filter(
    ({ key }) => key !== LABEL_NAME,
  );
  if (!selects(termsOf(at(webhook, 'objectSelector')), pod)) return false;
  if (!selects(ofNamespace, namespace ?? {})) return false;
  const mayOptOut = namespace === undefined && ofNamespace.length > 0;
  return mayOptOut || hasConditions(webhook) ? undefined : true;
}

function namespacesOf(webhook: Json): JsonMap {
  const named = (wanted: string): string[] =>
    termsOf(at(webhook, 'namespaceSelector'))
      .filter(({ key, operator }) => key === LABEL_NAME && operator === wanted)
      .flatMap(({ values }) => values);
  const unlabelled = labelTermsOf(webhook).some(isOptIn) ? SYSTEM_NAMESPACES : [];
  const exceptNamespaces = [...new Set([...named('NotIn'), ...unlabelled])];
  return { namespaces: named('In'), exceptNamespaces };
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
  const byVerbs = new Map<string, string[]>();
  for (const [resource, known] of operations) {
    const ofWider = [...operations].flatMap(([other, verbs]) =>
      other !== resource && namesResource(other, resource) ? [...verbs] : [],
    );
    const own = OPERATIONS.filter((verb) => known.has(verb) && !ofWider.includes(verb));
    if (own.length === 0) continue;
    const key = own.join(' ');
    byVerbs.set(key, [...(byVerbs.get(key) ?? []), resource]);
  }
  return [...byVerbs].map(([verbs, resources]) => ({ resources, verbs: verbs.split(' ') }));
}

/**
 * Returns a rule's resources. `pods` and `pods/*` match pods; `pods/status` does not. With `plain`
 * set to '', only those count whose subresources match too.
 */
function resourcesOf(rule: Json, plain = '*'): readonly string[] {
  return textList(at(rule, 'resources')).flatMap((text) => {
    const [name, subresource = plain] = text.split('/');
    return subresource === '*' ? simulatedResources(rule, name) : [];
  });
}

function verbsOf(rule: Json): readonly string[] {
  const verbs = textList(at(rule, 'operations')).map((operation) => operation.toLowerCase());
  return verbs.includes('*') ? OPERATIONS : OPERATIONS.filter((verb) => verbs.includes(verb));
}
