/** What the models leave out, if a run can meet it and it can change a verdict. */
import type { Omission, OmissionObject } from '../scenario/index.ts';

type Declared = Required<Pick<Omission, 'text' | 'bias' | 'topics'>> & Pick<Omission, 'hint'>;

/** By kind, which is also the code of the note. */
export const MODEL_OMISSIONS = {
  'contention-profiling': {
    text: 'The cost of --contention-profiling is fitted to one cluster with 96 cores. In other real runs, waits were far shorter than simulated.',
    hint: 'Compare with the flag off.',
    bias: 'unknown',
    topics: ['go-runtime', 'seats', 'requests', 'pods'],
  },
  'restart-herd': {
    text: "A starting API server waited behind its clients' TLS handshakes. In such a storm, a real server can take almost twice as long to be ready, and can exit when the simulated one does not.",
    hint: 'Add cores, or an API server that keeps serving.',
    bias: 'optimistic',
    topics: ['cpu', 'requests'],
  },
  'dead-webhook-pod': {
    text: "One of this webhook's pods is dead but still Ready. Real calls to it time out; simulated calls reach only living pods.",
    bias: 'optimistic',
    topics: ['webhooks', 'requests', 'pods'],
  },
  'cache-conversion': {
    text: 'A real API server that starts can call the conversion webhook for every object, to fill its watch cache. The model does not.',
    bias: 'optimistic',
    topics: ['webhooks', 'requests'],
  },
  'crd-installation': {
    text: 'A new CRD makes a real API server rebuild its OpenAPI documents. Its CPU and memory peak higher than simulated.',
    bias: 'optimistic',
    topics: ['cpu', 'memory'],
  },
  'crd-deletion': {
    text: 'Deleting a real CRD first deletes all its objects. The model leaves them.',
    bias: 'optimistic',
    topics: ['storage'],
  },
  'uncached-watches': {
    text: 'Without the watch cache, each real watch has its own watch in etcd. The model shares one, so real etcd does far more work.',
    bias: 'optimistic',
    topics: ['storage', 'cpu', 'memory'],
  },
  'draining-watches': {
    text: 'A real API server sends no events during its watch termination grace period. The model does, so real caches lag longer.',
    bias: 'optimistic',
    topics: ['requests'],
  },
  'assumed-proxy': {
    text: "The load balancer retried failed connections, as kubeadm's HAProxy example does. Behind a pass-through one, such as a cloud's, those calls fail.",
    hint: 'Set kubeAPIServer.connectRetries to 0 or 1.',
    bias: 'optimistic',
    topics: ['requests'],
  },
  'assumed-fail-closed': {
    text: "The load balancer refused clients while no server was marked healthy, as HAProxy does. One that fails open, such as AWS's, would have served them.",
    hint: 'Set kubeAPIServer.failOpen.',
    bias: 'pessimistic',
    topics: ['requests'],
  },
  'forced-etcd-stop': {
    text: "RKE2 can remove etcd's old pod by force, before the leader hands over. The model stopped it gracefully, so a real upgrade can also lose writes for an election.",
    hint: 'Compare with `graceful: false` in the fault.',
    bias: 'optimistic',
    topics: ['storage', 'requests'],
  },
  'namespace-crds': {
    text: 'Deleting a real namespace takes two more requests for each namespaced CRD. The model leaves out CRDs without a `kind`.',
    bias: 'optimistic',
    topics: ['controllers'],
  },
  'claim-protection': {
    text: 'It was deleted while a pod used it. A real claim stays until the pod is gone.',
    bias: 'unknown',
    topics: ['pods'],
  },
  'autoscaler-replacement': {
    text: 'The cluster autoscaler is down for as long as its host. A real one can have a second replica, or get a new pod.',
    bias: 'pessimistic',
    topics: ['pods', 'cloud'],
  },
  'gpu-scale-down': {
    text: 'The autoscaler judged a GPU node by CPU and memory. A real one judges it by its GPUs, and can remove other nodes.',
    bias: 'unknown',
    topics: ['pods'],
  },
  'snapshot-loss': {
    text: 'At this packet loss, a real snapshot can take several times longer, or never arrive.',
    bias: 'optimistic',
    topics: ['storage'],
  },
  'defrag-timeout': {
    text: "A defragmentation took longer than etcdctl's default timeout of 5 s. A real script can then block the next member too.",
    hint: 'Raise --command-timeout.',
    bias: 'optimistic',
    topics: ['storage'],
  },
  'array-freelist': {
    text: "etcd's array freelist is large. Searching it slows real commits, and takes no time in the model.",
    hint: 'Defragment, or use the freelist type map.',
    bias: 'optimistic',
    topics: ['storage'],
  },
  'memory-reclaim': {
    text: 'A host ran with almost no free memory. A real kernel then reclaims pages, and stalls processes before it kills one.',
    bias: 'optimistic',
    topics: ['memory'],
  },
  'neighbour-caches': {
    text: 'The neighbour takes only CPU time. A real one also slows others through the CPU caches and memory bandwidth.',
    bias: 'optimistic',
    topics: ['cpu'],
  },
  'deleted-mount': {
    text: 'A pod mounted a ConfigMap or Secret that was deleted. A real pod does not start, unless the volume is optional.',
    bias: 'optimistic',
    topics: ['pods'],
  },
  'paused-node': {
    text: 'Pods on a paused node count as serving. Real ones stop answering at once.',
    bias: 'optimistic',
    topics: ['pods', 'services'],
  },
  'nftables-full-syncs': {
    text: 'Before 1.31, kube-proxy rewrites all nftables rules in each sync. The model writes only the changes.',
    bias: 'optimistic',
    topics: ['services'],
  },
  'child-updates': {
    text: 'An object with children changed. A real operator updates the children, which can roll out their pods. The model does not.',
    bias: 'optimistic',
    topics: ['operator'],
  },
  'operator-resync': {
    text: 'A real operator reconciles all its objects every 10 h. The model does not.',
    bias: 'optimistic',
    topics: ['operator'],
  },
  'operator-list-memory': {
    text: 'Its caches take over half of its memory limit. A real operator peaks higher while it lists, and can be OOM-killed.',
    bias: 'optimistic',
    topics: ['memory'],
  },
  'kueue-memory': {
    text: 'Kueue needs more than the 512 MiB that it ships with, and has no limit here. A real one would be OOM-killed.',
    hint: 'Set `memoryLimit` to yours.',
    bias: 'optimistic',
    topics: ['memory'],
  },
  'kueue-preemption': {
    text: 'A Workload waited while one of lower priority held quota. With a preemption policy, real Kueue evicts that one.',
    bias: 'pessimistic',
    topics: ['pods', 'operator'],
  },
  'kueue-borrowing': {
    text: 'A Workload waited while another queue had room for it. In a cohort, a real queue borrows that quota.',
    bias: 'pessimistic',
    topics: ['pods', 'operator'],
  },
  'kueue-unlisted-resource': {
    text: 'A Workload was admitted with an extended resource that its queue does not list. By default, real Kueue never admits it.',
    hint: "Add the resource to the queue's `extended`, and check its spelling.",
    bias: 'optimistic',
    topics: ['pods', 'operator'],
  },
} as const satisfies Record<string, Declared>;

export type ModelOmissionKind = keyof typeof MODEL_OMISSIONS;

/** The metrics of a run. */
export interface OmissionLog {
  readonly omissions: Map<string, OmissionObject | undefined>;
}

/** Records that the run has met an omission. The first object of each kind of omission is kept. */
export function raiseOmission(
  { omissions }: OmissionLog,
  kind: ModelOmissionKind,
  object?: OmissionObject,
): void {
  if (!omissions.has(kind)) omissions.set(kind, object);
}

export function raisedOmissions({ omissions }: OmissionLog): Omission[] {
  return Object.entries(MODEL_OMISSIONS).flatMap(([kind, declared]) => {
    const object = omissions.get(kind);
    return omissions.has(kind) ? { kind, ...declared, ...(object && { object }) } : [];
  });
}
