/** The fields of a mutating or validating webhook configuration. */
import type {
  MutatingWebhook,
  MutatingWebhookConfiguration,
  RuleWithOperations,
} from 'kubernetes-types/admissionregistration/v1.js';
import { inert, type Read, seen, type TableFor, unread } from '../../reader/rules.ts';
import { choice, count, text } from '../../reader/values.ts';
import { LABEL_SELECTOR } from './label-selector.ts';
import { ANY_OBJECT } from './metadata.ts';

/** The published type lacks `resources` and `scope`. */
const RULE = {
  apiGroups: [text],
  operations: [text],
  resources: [text],
  apiVersions: unread(['*'], ['v1']),
  scope: choice('*', 'Namespaced', 'Cluster'),
} satisfies TableFor<RuleWithOperations & { resources: string[]; scope: string }>;

export const WEBHOOK = {
  name: text,
  rules: [RULE],
  clientConfig: { service: { namespace: text, name: text, port: unread(443) } },
  failurePolicy: choice('Fail', 'Ignore'),
  reinvocationPolicy: choice('Never', 'IfNeeded'),
  timeoutSeconds: count,
  namespaceSelector: LABEL_SELECTOR,
  objectSelector: LABEL_SELECTOR,
  matchConditions: seen([{}]),
  matchPolicy: unread('Equivalent'),
  admissionReviewVersions: inert,
  sideEffects: inert,
} satisfies TableFor<MutatingWebhook>;

export const WEBHOOK_CONFIGURATION = {
  ...ANY_OBJECT,
  webhooks: [WEBHOOK],
} satisfies TableFor<MutatingWebhookConfiguration>;

export type WebhookRule = Read<typeof RULE>;
export type WebhookManifest = Read<typeof WEBHOOK>;
export type WebhookConfiguration = Read<typeof WEBHOOK_CONFIGURATION>;
