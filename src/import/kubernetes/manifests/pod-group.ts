/** Imports pod groups: those of Kubernetes 1.35 and 1.36, and that of the coscheduling plugin. */

import type { OmitField } from '../../reader/reading.ts';
import { type Read, seen } from '../../reader/rules.ts';
import type { ObjectSource } from '../../reader/source.ts';
import { count, quantities, text } from '../../reader/values.ts';
import { ANY_OBJECT } from './metadata.ts';

const POLICY = { gang: { minCount: count }, basic: {} };
const GROUP = {
  schedulingPolicy: POLICY,
  policy: POLICY,
  minMember: count,
  schedulingConstraints: seen({}),
  resourceClaims: seen([{}]),
  minResources: seen(quantities),
};
const POD_GROUP = { ...ANY_OBJECT, spec: GROUP };
const GROUPS_OF_WORKLOAD = { ...ANY_OBJECT, spec: { podGroups: [{ ...GROUP, name: text }] } };

/** The pods of a group in one object set, and in all. */
export interface GangMembers {
  readonly own: number;
  readonly all: number;
}

export class ImportedGangs {
  readonly #groups = new Map<string, Read<typeof GROUP>>();

  addGroup(source: ObjectSource): void {
    const { namespace, name } = source.object;
    this.#groups.set(`${namespace}/${name}`, source.read(POD_GROUP).value.spec ?? {});
  }

  /** In 1.35, pods name a group of a Workload. From 1.36 it has only templates of PodGroups. */
  addWorkload(source: ObjectSource): void {
    const { namespace, name } = source.object;
    for (const { name: own, ...group } of source.read(GROUPS_OF_WORKLOAD).value.spec?.podGroups ??
      [])
      this.#groups.set(`${namespace}/${name}/${own}`, group);
  }

  /** The template's field `gang`. */
  sizeOf(namespace: string, name: string, pods: GangMembers, omit: OmitField): number | undefined {
    const group = this.#groups.get(`${namespace}/${name}`);
    const easier = { detail: name, bias: 'optimistic' } as const;
    if (group === undefined) {
      omit('a pod group that is not in the input: its pods are placed one by one', easier);
      return undefined;
    }
    const { schedulingPolicy, policy, minMember = 0, ...others } = group;
    const minCount = (schedulingPolicy ?? policy)?.gang?.minCount ?? minMember;
    for (const field of Object.keys(others))
      omit(`${field} of a pod group is not modelled`, easier);
    if (minCount > pods.all) {
      omit('a gang has too few pods, so none is placed', { detail: `${name} needs ${minCount}` });
      return minCount;
    }
    if (minCount > 0 && pods.own < pods.all)
      omit('a gang of several workloads is not modelled: each is a gang of its own', easier);
    return Math.min(minCount, pods.own) || undefined;
  }
}
