/** Resolves the webhooks of a scenario. */
import { type LabelSelector, parseLabelSelector } from '../../../spec/objects/index.ts';
import type { WebhookScenario } from '../../../spec/scenario/index.ts';
import type { WebhookValue } from '../fields/kubernetes.ts';
import type { Checker } from '../reader/checker.ts';
import { ruleResourceOf } from './custom-kinds.ts';

export function webhooksOf(values: readonly WebhookValue[], checker: Checker): WebhookScenario[] {
  return values.map((value, i) => webhookOf(value, i, checker));
}

function selectorAt(
  text: string | undefined,
  path: string,
  checker: Checker,
): LabelSelector | null {
  if (text === undefined) return null;
  const selector = parseLabelSelector(text);
  if (selector === null) {
    checker.at(path, 'WT1006', `\`${text}\` is not a label selector`, {
      expected: 'terms such as a=b,c notin (d,e),!f',
    });
  }
  return selector;
}

function webhookOf(value: WebhookValue, index: number, checker: Checker): WebhookScenario {
  const { verbs, namespaces, exceptNamespaces, service, subresource, scope } = value;
  const path = `kubernetes.kubeAPIServer.webhooks[${index}]`;
  const [namespaceSelector, objectSelector] = (
    ['namespaceSelector', 'objectSelector'] as const
  ).map((key) => selectorAt(value[key], `${path}.${key}`, checker));
  const resources = value.resources.map((text, i) =>
    ruleResourceOf(text, `${path}.resources[${i}]`, checker),
  );
  return {
    name: value.name,
    kind: value.kind,
    resources: resources.length === 0 ? ['*'] : resources,
    verbs: verbs.length === 0 ? ['create', 'update'] : verbs,
    latency: value.latency.spec,
    timeoutNs: value.timeout,
    failurePolicy: value.failurePolicy,
    reinvocation: value.reinvocation,
    ...(namespaces.length > 0 && { namespaces }),
    ...(exceptNamespaces.length > 0 && { exceptNamespaces }),
    ...(value.subresources && { subresources: true }),
    ...(subresource && { subresource }),
    ...(scope && { scope }),
    ...(namespaceSelector && { namespaceSelector }),
    ...(objectSelector && { objectSelector }),
    ...(service && { service: service.includes('/') ? service : `default/${service}` }),
  };
}
