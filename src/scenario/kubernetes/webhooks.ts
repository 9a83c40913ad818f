/** Resolves the webhooks of a scenario. */
import type { WebhookScenario } from '../../../spec/scenario/index.ts';
import type { Checker } from '../checker.ts';
import type { WebhookValue } from '../fields/kubernetes.ts';
import { ruleResourceOf } from './custom-kinds.ts';

export function webhooksOf(values: readonly WebhookValue[], checker: Checker): WebhookScenario[] {
  return values.map((value, i) => webhookOf(value, i, checker));
}

function webhookOf(value: WebhookValue, index: number, checker: Checker): WebhookScenario {
  const { verbs, namespaces, exceptNamespaces, service } = value;
  const path = `kubernetes.kubeAPIServer.webhooks[${index}].resources`;
  const resources = value.resources.map((text, i) =>
    ruleResourceOf(text, `${path}[${i}]`, checker),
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
    ...(service && { service: service.includes('/') ? service : `default/${service}` }),
  };
}
