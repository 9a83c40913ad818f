/** Imports pod groups: those of Kubernetes 1.35 and 1.36, and that of the coscheduling plugin. */
import { at, type Json, type JsonMap, listOf, numberOf, textOf } from '../json.ts';
import type { NoteTaker } from '../tally.ts';

interface PodGroup {
  /** 0 if its pods are placed one by one. */
  readonly minCount: number;
  readonly unmodelled: readonly string[];
}

/** The pods of a group in one object set, and in all. */
export interface GangMembers {
  readonly own: number;
  readonly all: number;
}

function groupOf(spec: Json | undefined): PodGroup {
  const policy = at(spec, 'schedulingPolicy') ?? at(spec, 'policy');
  return {
    minCount: numberOf(at(policy, 'gang', 'minCount') ?? at(spec, 'minMember'), 0),
    unmodelled: ['schedulingConstraints', 'resourceClaims', 'minResources'].filter((key) =>
      at(spec, key),
    ),
  };
}

export class ImportedGangs {
  readonly #groups = new Map<string, PodGroup>();

  addGroup(namespace: string, name: string, { spec }: JsonMap): void {
    this.#groups.set(`${namespace}/${name}`, groupOf(spec));
  }

  /** In 1.35, pods name a group of a Workload. From 1.36 it has only templates of PodGroups. */
  addWorkload(namespace: string, name: string, { spec }: JsonMap): void {
    for (const group of listOf(at(spec, 'podGroups')))
      this.#groups.set(`${namespace}/${name}/${textOf(at(group, 'name'))}`, groupOf(group));
  }

  /** The template's field `gang`. */
  sizeOf(namespace: string, name: string, pods: GangMembers, note: NoteTaker): number | undefined {
    const group = this.#groups.get(`${namespace}/${name}`);
    if (group === undefined) {
      note('a pod group that is not in the input: its pods are placed one by one', name);
      return undefined;
    }
    const { minCount, unmodelled } = group;
    for (const field of unmodelled) note(`${field} of a pod group is not modelled`, name);
    if (minCount > pods.all) {
      note('a gang has too few pods, so none is placed', `${name} needs ${minCount}`);
      return minCount;
    }
    if (minCount > 0 && pods.own < pods.all)
      note('a gang of several workloads is not modelled: each is a gang of its own', name);
    return Math.min(minCount, pods.own) || undefined;
  }
}
