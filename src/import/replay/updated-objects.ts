/** Counts the objects that a log updates, so that a replay without a scenario can create them. */
import type { ResourceName } from '../../../spec/objects/index.ts';
import type { JsonMap } from '../kubernetes/json.ts';

/** Per resource. This many pods fit on the nodes of the default cluster, and rarely conflict. */
const OBJECTS_MAX = 300;

/** Workloads get no pods: the log has its own calls for them. */
const SETS: Readonly<Partial<Record<ResourceName, JsonMap>>> = {
  pods: { kind: 'Pod' },
  configmaps: { kind: 'ConfigMap' },
  secrets: { kind: 'Secret' },
  services: { kind: 'Service' },
  customresources: { kind: 'CustomResource' },
  deployments: { kind: 'Deployment', replicas: 0 },
  replicasets: { kind: 'ReplicaSet', replicas: 0 },
  statefulsets: { kind: 'StatefulSet', replicas: 0 },
};

export class UpdatedObjects {
  readonly #paths = new Map<ResourceName, Set<string>>();

  add(resource: ResourceName, path: string): void {
    if (SETS[resource] === undefined) return;
    const paths = this.#paths.get(resource) ?? new Set<string>();
    if (paths.size < OBJECTS_MAX) this.#paths.set(resource, paths.add(path));
  }

  /** The entries of `kubernetes.objects`. */
  sets(): JsonMap[] {
    return [...this.#paths].map(([resource, { size }]) => ({
      ...SETS[resource],
      name: `audit-${resource}`,
      copies: size,
    }));
  }
}
