/** The defaults, kinds and webhooks of JobSet and Kueue (docs/models/operators.md). */
import { type CustomKind, JOB_SET, KUEUE_KINDS } from '../../../spec/objects/index.ts';
import type { OperatorScenario, WebhookScenario } from '../../../spec/scenario/index.ts';

export type OperatorPreset = 'jobset' | 'kueue';

interface Preset extends Pick<OperatorScenario, 'workers' | 'qps' | 'burst' | 'sharesRateLimit'> {
  readonly kinds: readonly CustomKind[];
  readonly webhooks: readonly WebhookScenario[];
}

const WORKLOADS = KUEUE_KINDS.workload.resource;
const OUTSIDE_SYSTEM = { exceptNamespaces: ['kube-system', 'kueue-system'] };

/** A webhook that sets defaults on a create, and one that validates creates and updates. */
function webhooksOn(
  resource: WebhookScenario['resources'][number],
  name: string,
  ofBoth: Partial<WebhookScenario> = {},
  ofValidating: Partial<WebhookScenario> = {},
): WebhookScenario[] {
  const common = {
    resources: [resource],
    // Assumed: a webhook in the cluster that makes no calls itself.
    latency: { kind: 'constant', value: 2e6 },
    timeoutNs: 10e9,
    failurePolicy: 'Fail',
    reinvocation: false,
    ...ofBoth,
  } as const;
  return [
    { ...common, name: `m${name}.kb.io`, kind: 'mutating', verbs: ['create'] },
    {
      ...common,
      name: `v${name}.kb.io`,
      kind: 'validating',
      verbs: ['create', 'update'],
      ...ofValidating,
    },
  ];
}

export const OPERATOR_PRESETS: Readonly<Record<OperatorPreset, Preset>> = {
  jobset: {
    workers: 1,
    qps: 500,
    burst: 500,
    sharesRateLimit: false,
    kinds: [JOB_SET],
    webhooks: webhooksOn(JOB_SET.resource, 'jobset'),
  },
  kueue: {
    workers: 5,
    qps: 300,
    burst: 500,
    sharesRateLimit: true,
    kinds: Object.values(KUEUE_KINDS),
    webhooks: [
      ...webhooksOn('jobs', 'job', OUTSIDE_SYSTEM),
      ...webhooksOn('pods', 'pod', OUTSIDE_SYSTEM),
      ...webhooksOn(WORKLOADS, 'workload', {}, { subresources: true }),
    ],
  },
};
