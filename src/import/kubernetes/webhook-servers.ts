/** Connects webhooks to the workloads of the input that serve them. */

import { type Json, type JsonMap, textOf, textsOf } from './json.ts';
import type { OtherObject } from './other-objects.ts';
import { textList } from './resource-rules.ts';
import { coversPod, type ImportedWebhook } from './webhooks.ts';
import type { WorkloadIndex } from './workload-index.ts';

/** The namespace and name of a webhook's Service; '' for a webhook with a URL. */
export function servicePathOf({ source }: ImportedWebhook): string {
  const service = source.clientConfig?.service;
  if (service === undefined) return '';
  return `${service.namespace ?? 'default'}/${service.name ?? ''}`;
}

function allows(list: Json | undefined, wanted: string): boolean {
  const texts = textList(list);
  return texts.length === 0 || texts.includes(wanted) || texts.includes('*');
}

/** Whether new pods wait for a webhook of a scenario. */
export function admitsPods(webhook: JsonMap): boolean {
  return (
    webhook.kind !== 'conversion' &&
    allows(webhook.resources, 'pods') &&
    allows(webhook.verbs, 'create')
  );
}

export function admitsPodsOf(webhook: JsonMap, namespace: string): boolean {
  return (
    admitsPods(webhook) &&
    allows(webhook.namespaces, namespace) &&
    !textList(webhook.exceptNamespaces).includes(namespace)
  );
}

/**
 * Returns a webhook's scenario entry. It names its Service only if the input has that Service and a
 * workload behind it, because the server can be deployed from elsewhere.
 *
 * A scenario has no label selectors. If they spare the server's own pods, the entry leaves out the
 * server's namespace. Otherwise the simulated webhook would block its own restart.
 */
export function withServer(
  webhook: ImportedWebhook,
  others: readonly OtherObject[],
  index: WorkloadIndex,
): JsonMap {
  const { fields, source, reading } = webhook;
  const path = servicePathOf(webhook);
  const service = others.find(
    (one) => one.kind === 'Service' && `${one.namespace}/${one.name}` === path,
  );
  if (service === undefined) return fields;
  const { namespace } = service;
  const [server] = index.having(namespace, textsOf(service.fields?.selector));
  if (server === undefined) return fields;
  const served = { ...fields, service: path };
  if (fields.failurePolicy === 'Ignore' || !admitsPodsOf(fields, namespace)) return served;
  const home = others.find(({ kind, name }) => kind === 'Namespace' && name === namespace);
  const isCovered = coversPod(source, server.labels, home && textsOf(home.fields?.labels));
  if (isCovered) return served;
  if (isCovered === undefined) {
    reading.omit(
      source,
      source.matchConditions ? 'matchConditions' : 'namespaceSelector',
      "its selectors or conditions are assumed to spare its own server's pods",
      { detail: textOf(fields.name) },
    );
  }
  return { ...served, exceptNamespaces: [...textList(fields.exceptNamespaces), namespace] };
}
