/**
 * The values that the real components accept for their flags. Scenario files, settings, imports and
 * remedies all follow this table. tests/diagnosis/real-binaries.test.ts compares it with binaries.
 *
 * Sources: the types in `--help`, and the `Validate` methods in kubernetes cmd/kube-apiserver,
 * cmd/kube-controller-manager and staging/src/k8s.io/apiserver/pkg/server/options.
 */
import { parseGoDuration } from '../units/index.ts';
import { NODE_PORT_FLAG, PORT_MAX, parsePortRange } from './node-ports.ts';

export type FlagRule =
  | { readonly type: 'bool' }
  | { readonly type: 'ports' }
  | { readonly type: 'choice'; readonly among: readonly string[] }
  /** The bounds of a duration are in nanoseconds. */
  | { readonly type: 'int' | 'float' | 'duration'; readonly min: number; readonly max: number };

const S = 1e9;
const INT32_MAX = 2_147_483_647;

const int = (min = -Infinity, max = Infinity): FlagRule => ({ type: 'int', min, max });
const float = (min = -Infinity, max = Infinity): FlagRule => ({ type: 'float', min, max });
const duration = (min = -Infinity): FlagRule => ({ type: 'duration', min, max: Infinity });
const choice = (...among: string[]): FlagRule => ({ type: 'choice', among });

const ROWS: readonly (readonly [rule: FlagRule, flags: string])[] = [
  [float(0, 0.02), 'goaway-chance'],
  [int(1, 50), 'concurrent-service-endpoint-syncs mirroring-concurrent-service-endpoint-syncs'],
  [int(1, 1000), 'max-endpoints-per-slice mirroring-max-endpoints-per-subset'],
  [int(0, PORT_MAX), 'kubernetes-service-node-port secure-port'],
  [
    int(1, INT32_MAX),
    `concurrent-cron-job-syncs concurrent-daemonset-syncs concurrent-ephemeralvolume-syncs
    concurrent-horizontal-pod-autoscaler-syncs concurrent-job-syncs concurrent-statefulset-syncs`,
  ],
  [int(1), 'apiserver-count'],
  [int(0), 'max-mutating-requests-inflight max-requests-inflight min-request-timeout'],
  [
    int(-INT32_MAX - 1, INT32_MAX),
    `concurrent-deployment-syncs concurrent-device-taint-eviction-syncs concurrent-disruption-syncs
    concurrent-endpoint-syncs concurrent-gc-syncs concurrent-namespace-syncs concurrent-rc-syncs
    concurrent-replicaset-syncs concurrent-resource-quota-syncs concurrent-resourceclaim-syncs
    concurrent-service-syncs concurrent-serviceaccount-token-syncs
    concurrent-ttl-after-finished-syncs concurrent-validating-admission-policy-status-syncs
    kube-api-burst large-cluster-size-threshold node-cidr-mask-size node-cidr-mask-size-ipv4
    node-cidr-mask-size-ipv6 terminated-pod-gc-threshold`,
  ],
  [
    int(),
    `audit-log-batch-buffer-size audit-log-batch-max-size audit-log-batch-throttle-burst
    audit-log-maxage audit-log-maxbackup audit-log-maxsize audit-webhook-batch-buffer-size
    audit-webhook-batch-max-size audit-webhook-batch-throttle-burst
    default-not-ready-toleration-seconds default-unreachable-toleration-seconds
    default-watch-cache-size delete-collection-workers http2-max-streams-per-connection
    lease-reuse-duration-seconds max-connection-bytes-per-sec`,
  ],
  [
    float(),
    `audit-log-batch-throttle-qps audit-webhook-batch-throttle-qps
    horizontal-pod-autoscaler-tolerance kube-api-qps node-eviction-rate
    secondary-node-eviction-rate unhealthy-zone-threshold`,
  ],
  [duration(S), 'attach-detach-reconcile-sync-period'],
  [duration(1), 'log-flush-frequency'],
  [
    duration(0),
    `livez-grace-period request-timeout shutdown-delay-duration
    shutdown-watch-termination-grace-period storage-initialization-timeout`,
  ],
  [
    duration(),
    `audit-log-batch-max-wait audit-webhook-batch-max-wait audit-webhook-initial-backoff
    authentication-token-webhook-cache-ttl authorization-webhook-cache-authorized-ttl
    authorization-webhook-cache-unauthorized-ttl cluster-signing-duration controller-start-interval
    endpoint-updates-batch-period endpointslice-updates-batch-period etcd-compaction-interval
    etcd-count-metric-poll-period etcd-db-metric-poll-interval etcd-healthcheck-timeout
    etcd-readycheck-timeout event-ttl horizontal-pod-autoscaler-cpu-initialization-period
    horizontal-pod-autoscaler-downscale-stabilization
    horizontal-pod-autoscaler-initial-readiness-delay horizontal-pod-autoscaler-sync-period
    kubelet-timeout leader-elect-lease-duration leader-elect-renew-deadline
    leader-elect-retry-period min-resync-period mirroring-endpointslice-updates-batch-period
    namespace-sync-period node-monitor-grace-period node-monitor-period node-startup-grace-period
    node-status-update-frequency pod-max-in-unschedulable-pods-duration pvclaimbinder-sync-period
    resource-quota-sync-period route-reconciliation-period service-account-max-token-expiration`,
  ],
  [
    { type: 'bool' },
    `allocate-node-cidrs allow-privileged anonymous-auth audit-log-compress configure-cloud-routes
    contention-profiling disable-attach-detach-reconcile-sync disable-force-detach-on-timeout
    disable-http2-serving enable-aggregator-routing enable-bootstrap-token-auth
    enable-garbage-collector enable-priority-and-fairness leader-elect profiling
    service-account-lookup shutdown-send-retry-after use-service-account-credentials watch-cache`,
  ],
  [{ type: 'ports' }, NODE_PORT_FLAG],
  [choice('', 'etcd3'), 'storage-backend'],
  [choice('', 'lease', 'master-count', 'none'), 'endpoint-reconciler-type'],
  [choice('json', 'text'), 'logging-format'],
];

const RULES: ReadonlyMap<string, FlagRule> = new Map(
  ROWS.flatMap(([rule, flags]) => flags.split(/\s+/).map((flag) => [flag, rule] as const)),
);

/** A flag has the same rule in every Kubernetes component that has it. */
export function flagRule(flag: string): FlagRule | undefined {
  return RULES.get(flag);
}

/** The spellings of Go's strconv.ParseBool. */
const BOOLEAN = /^(1|0|t|f|T|F|true|false|TRUE|FALSE|True|False)$/;
const FORMS = { int: /^[-+]?\d+$/, float: /^[-+]?(\d+\.?\d*|\.\d+)(e[-+]?\d+)?$/i } as const;
const NOUNS = { int: 'a whole number', float: 'a number', duration: 'a Go duration' } as const;

function numberOf(type: keyof typeof NOUNS, text: string): number {
  if (type === 'duration') return parseGoDuration(text);
  return FORMS[type].test(text) ? Number(text) : Number.NaN;
}

/** What the real component expects in place of this value. Undefined if it accepts the value. */
export function expectedFlagValue(flag: string, text: string): string | undefined {
  const rule = RULES.get(flag);
  if (rule === undefined) return undefined;
  if (rule.type === 'bool') return BOOLEAN.test(text) ? undefined : 'true or false';
  if (rule.type === 'ports')
    return parsePortRange(text) ? undefined : `ports up to ${PORT_MAX}, such as 30000-32767`;
  if (rule.type === 'choice')
    return rule.among.includes(text)
      ? undefined
      : `one of ${rule.among.filter(Boolean).join(', ')}`;
  const { type, min, max } = rule;
  const value = numberOf(type, text);
  if (value >= min && value <= max) return undefined;
  if (type === 'duration') {
    if (Number.isNaN(value)) return `${NOUNS.duration} such as 100ms or 5m0s`;
    return min === 1 ? 'a duration above 0s' : `a duration of at least ${min / S}s`;
  }
  if (max < INT32_MAX || value > max) return `${NOUNS[type]} from ${Math.max(0, min)} to ${max}`;
  return min >= 0 ? `${NOUNS[type]} of at least ${min}` : NOUNS[type];
}

/** The nearest value that the real component accepts, for a flag that takes a number. */
export function withinFlagRange(flag: string, value: number): number {
  const rule = RULES.get(flag);
  if (rule?.type !== 'int' && rule?.type !== 'float') return value;
  return Math.min(rule.max, Math.max(rule.min, rule.type === 'int' ? Math.ceil(value) : value));
}
