/** Imports webhook configurations: which webhook is called for which operations and resources. */

import type { Labels, SelectorRequirement } from '../../../spec/objects/index.ts';
import { LABEL_NAME, namesResource, requirementHolds } from '../../../spec/objects/index.ts';
import { readFields } from '../reader/read-fields.ts';
import type { Reading } from '../reader/reading.ts';
import { compact, type Json, type JsonMap } from './json.ts';
import { requirementsOf } from './manifests/label-selector.ts';
import {
  WEBHOOK,
  type WebhookConfiguration,
  type WebhookManifest,
  type WebhookRule,
} from './manifests/webhook-configuration.ts';
import { simulatedResources } from './resource-rules.ts';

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
  readonly source: WebhookManifest;
  readonly reading: Reading;
}

/** Converts each webhook to one scenario entry per set of operations, all with the same name. */
export function webhooksOf(
  kind: 'mutating' | 'validating',
  reading: Reading<WebhookConfiguration>,
): readonly ImportedWebhook[] {
  const { value } = reading;
  // v1beta1 has other defaults, so a move to v1 makes a webhook fail closed.
  const isBeta = value.apiVersion?.endsWith('/v1beta1');
  return (value.webhooks ?? []).flatMap((webhook, i) => {
    const { name = '', rules = [] } = webhook;
    const calls = callsOf(rules);
    const whole = rules.flatMap((rule) => resourcesOf(rule, ''));
    if (calls.length === 0) {
      const reason = 'a webhook that matches nothing simulated is skipped';
      reading.omit(value.webhooks, i, reason, { detail: name });
    } else if (isSelective(webhook)) {
      const reason =
        'label selectors and conditions are not evaluated: the webhook may be called less';
      for (const key of ['namespaceSelector', 'objectSelector', 'matchConditions'] as const)
        if (webhook[key]) reading.omit(webhook, key, reason, { detail: name });
    }
    const timeout = webhook.timeoutSeconds ?? (isBeta ? 30 : 10);
    return calls.map((call) => ({
      source: webhook,
      reading,
      fields: compact({
        name,
        kind,
        ...call,
        subresources: call.resources.every((one) => whole.includes(one)) || undefined,
        ...namespacesOf(webhook),
        latency: value.metadata?.annotations?.[LATENCY_ANNOTATION],
        timeout: `${Math.min(30, Math.max(1, timeout))}s`,
        failurePolicy: webhook.failurePolicy ?? (isBeta ? 'Ignore' : undefined),
        reinvocation: webhook.reinvocationPolicy === 'IfNeeded' ? true : undefined,
      }),
    }));
  });
}

/** The terms that need labels of namespaces or objects, which a scenario does not have. */
function labelTermsOf(webhook: WebhookManifest): SelectorRequirement[] {
  const ofNamespaces = requirementsOf(webhook.namespaceSelector);
  const ofObjects = requirementsOf(webhook.objectSelector);
  return [...ofNamespaces.filter(({ key }) => key !== LABEL_NAME), ...ofObjects];
}

const isOptIn = ({ operator }: SelectorRequirement): boolean =>
  operator === 'In' || operator === 'Exists';
const hasConditions = (webhook: WebhookManifest): boolean =>
  Boolean(webhook.matchConditions?.length);

/** Whether a webhook matches only some objects. NotIn and DoesNotExist count as matching all. */
function isSelective(webhook: WebhookManifest): boolean {
  return labelTermsOf(webhook).some(isOptIn) || hasConditions(webhook);
}

/** Whether a real cluster may skip the webhook for calls that the scenario sends to it. */
export function maySkipMore(given: Json): boolean {
  const webhook = readFields(WEBHOOK, given).value;
  return labelTermsOf(webhook).length > 0 || hasConditions(webhook);
}

function selects(terms: readonly SelectorRequirement[], labels: Labels): boolean {
  return terms.every((term) => requirementHolds(term, labels[term.key]));
}

/**
 * Whether a webhook's label selectors and conditions cover a pod; undefined if the input does not
 * show it. Without its Namespace object, a namespace is assumed not to have opted in.
 */
export function coversPod(
  webhook: WebhookManifest,
  pod: Labels,
  namespace: Labels | undefined,
): boolean | undefined {
  const ofNamespace = requirementsOf(webhook.namespaceSelector).filter(
    ({ key }) => key !== LABEL_NAME,
  );
  if (!selects(requirementsOf(webhook.objectSelector), pod)) return false;
  if (!selects(ofNamespace, namespace ?? {})) return false;
  const mayOptOut = namespace === undefined && ofNamespace.length > 0;
  return mayOptOut || hasConditions(webhook) ? undefined : true;
}

function namespacesOf(webhook: WebhookManifest): JsonMap {
  const named = (wanted: string): string[] =>
    requirementsOf(webhook.namespaceSelector)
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
function callsOf(rules: readonly WebhookRule[]): readonly Calls[] {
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
function resourcesOf(rule: WebhookRule, plain = '*'): readonly string[] {
  return (rule.resources ?? []).flatMap((text) => {
    const [name, subresource = plain] = text.split('/');
    return subresource === '*' ? simulatedResources(rule, name) : [];
  });
}

function verbsOf(rule: WebhookRule): readonly string[] {
  const verbs = (rule.operations ?? []).map((operation) => operation.toLowerCase());
  return verbs.includes('*') ? OPERATIONS : OPERATIONS.filter((verb) => verbs.includes(verb));
}
