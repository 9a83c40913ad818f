/** Decides whether a write calls a webhook (apiserver pkg/admission/plugin/webhook/predicates). */
import {
  type ApiCall,
  LABEL_NAME,
  type Labels,
  matches,
  namesResource,
} from '../../../spec/objects/index.ts';
import type { WebhookScenario } from '../../../spec/scenario/index.ts';
import type { RequestKind } from '../request/request-kinds.ts';
import type { ReplicaStorage } from '../storage/types.ts';

export type WriteKind = Pick<RequestKind, 'verb' | 'info' | 'subresource'>;

export interface WriteLabels {
  /** Null for a cluster-scoped object, which a namespace selector never skips. */
  readonly ofNamespace: Labels | null;
  /** Those of the new and of the stored version. One that matches is enough. */
  readonly ofObject: readonly Labels[];
}

const UNLABELLED: readonly Labels[] = [{}];

function operationOf(verb: RequestKind['verb']): 'create' | 'update' | 'delete' | null {
  if (verb === 'patch' || verb === 'apply') return 'update';
  return verb === 'create' || verb === 'update' || verb === 'delete' ? verb : null;
}

/** All but the label selectors. `namespace` is '' for a cluster-scoped object. */
export function matchesRule(webhook: WebhookScenario, kind: WriteKind, namespace: string): boolean {
  const { resources, verbs, subresource = '', scope, namespaces, exceptNamespaces } = webhook;
  if (kind.subresource !== subresource && !webhook.subresources) return false;
  if (scope !== undefined && (scope === 'Namespaced') !== kind.info.namespaced) return false;
  if (exceptNamespaces?.includes(namespace)) return false;
  if (namespace !== '' && namespaces?.includes(namespace) === false) return false;
  // `*` also matches node leases.
  if (!resources.some((entry) => namesResource(entry, kind.info.name))) return false;
  const operation = operationOf(kind.verb);
  return operation !== null && verbs.some((verb) => verb === '*' || verb === operation);
}

export function hasSelectors({ namespaceSelector, objectSelector }: WebhookScenario): boolean {
  return namespaceSelector !== undefined || objectSelector !== undefined;
}

export function matchesLabels(
  { namespaceSelector, objectSelector }: WebhookScenario,
  { subresource }: WriteKind,
  { ofNamespace, ofObject }: WriteLabels,
): boolean {
  if (namespaceSelector && ofNamespace && !matches(namespaceSelector, ofNamespace)) return false;
  // A Binding, an Eviction or a Scale is an object of its own, without the labels of its target.
  const versions = subresource === '' || subresource === 'status' ? ofObject : UNLABELLED;
  return !objectSelector || versions.some((labels) => matches(objectSelector, labels));
}

export function namespaceLabels(storage: ReplicaStorage, name: string): Labels {
  return storage.of('namespaces').peek(name)?.meta.labels ?? { [LABEL_NAME]: name };
}

export function labelsOfWrite(
  storage: ReplicaStorage,
  { resource, object, path = object?.meta.path ?? '' }: ApiCall,
  namespace: string,
): WriteLabels {
  const versions = [object, storage.of(resource).peek(path)].flatMap((one) =>
    one ? [one.meta.labels] : [],
  );
  const ofObject = versions.length > 0 ? versions : UNLABELLED;
  if (resource === 'namespaces') return { ofNamespace: ofObject[0], ofObject };
  return { ofNamespace: namespace === '' ? null : namespaceLabels(storage, namespace), ofObject };
}
