/** Finds the ConfigMaps and Secrets that pods mount, and the nodes that use each at time 0. */
import { LABEL_COPY, NONE, type Pod, type PodSpec } from '../../../spec/objects/index.ts';

export interface ObjectName {
  readonly resource: 'configmaps' | 'secrets';
  readonly name: string;
  readonly isOptional?: true;
}

const ROOT_CA: ObjectName = { resource: 'configmaps', name: 'kube-root-ca.crt' };

/** The nodes that use one object. */
interface Cohort extends ObjectName {
  readonly namespace: string;
  readonly firstMember: number;
  lastMember: number;
  members: number;
}

export class InitialMounts {
  readonly #pods = new Map<number, Pod[]>();
  readonly #byNamespace = new Map<string, Record<ObjectName['resource'], Map<string, Cohort>>>();
  readonly #cohorts: Cohort[] = [];

  /** The pods of a node must be added consecutively. */
  add(member: number, pod: Pod): void {
    if (this.#pods.get(member)?.push(pod) === undefined) this.#pods.set(member, [pod]);
    const { namespace } = pod.meta;
    let known = this.#byNamespace.get(namespace);
    if (known === undefined) {
      known = { configmaps: new Map(), secrets: new Map() };
      this.#byNamespace.set(namespace, known);
    }
    for (const { resource, name } of objectsOf(pod)) {
      let cohort = known[resource].get(name);
      if (cohort === undefined) {
        cohort = { resource, name, namespace, firstMember: member, lastMember: -1, members: 0 };
        known[resource].set(name, cohort);
        this.#cohorts.push(cohort);
      }
      if (cohort.lastMember !== member) cohort.members++;
      cohort.lastMember = member;
    }
  }

  takeCohorts(): Cohort[] {
    this.#byNamespace.clear();
    return this.#cohorts.splice(0);
  }

  /** Removes and returns a node's pods in one namespace. */
  takePods(member: number, namespace: string): readonly Pod[] {
    const pods = this.#pods.get(member) ?? NONE;
    const taken = pods.filter(({ meta }) => meta.namespace === namespace);
    if (taken.length > 0)
      this.#pods.set(
        member,
        pods.filter(({ meta }) => meta.namespace !== namespace),
      );
    return taken;
  }

  clear(member: number): void {
    this.#pods.delete(member);
  }
}

export function usesToken(spec: PodSpec): boolean {
  return spec.serviceAccount !== '';
}

/** Returns a pod's ConfigMaps and Secrets, including the cluster CA if it mounts a token. */
export function objectsOf({ spec, meta }: Pod): ObjectName[] {
  const found: ObjectName[] = [];
  if (usesToken(spec)) found.push(ROOT_CA);
  for (const volume of spec.volumes) {
    if (volume.kind !== 'configMap' && volume.kind !== 'secret') continue;
    const copy = volume.perCopy ? meta.labels[LABEL_COPY] : undefined;
    const name = copy === undefined ? volume.name : volume.name + copy.slice(copy.lastIndexOf('-'));
    const resource = volume.kind === 'secret' ? 'secrets' : 'configmaps';
    found.push(volume.isOptional ? { resource, name, isOptional: true } : { resource, name });
  }
  return found;
}
