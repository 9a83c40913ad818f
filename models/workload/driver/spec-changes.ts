/** The changes that steps and rollouts make to the spec of a workload. */
import { hashText } from '../../../engine/core/index.ts';
import {
  type Deployment,
  type Job,
  type KubeObject,
  kindIs,
  withSpec,
} from '../../../spec/objects/index.ts';
import type { ObjectSetScenario, PodTemplateScenario } from '../../../spec/scenario/index.ts';
import { podTemplate } from '../objects.ts';

type Mutation = (current: KubeObject) => KubeObject;
type Spec = Deployment['spec'] & Job['spec'];

/** Builds a spec mutation. The changed fields have the same shape in all workload kinds. */
function specChange(change: (spec: Spec) => Partial<Spec>): Mutation {
  return (current: KubeObject): KubeObject => {
    const object = current as Deployment;
    return withSpec(object, change(object.spec as Spec));
  };
}

export function scaledTo(replicas: number, kind: ObjectSetScenario['kind']): Mutation {
  return specChange(() => (kindIs(kind, 'batch') ? { parallelism: replicas } : { replicas }));
}

/** Returns a ten-character hash like pod-template-hash, used in pod names. */
export function templateHash(load: string, nowNs: number): string {
  return hashText(`${load} ${nowNs}`).slice(0, 10);
}

/** Builds a rollout mutation that keeps existing labels. A null `template` is a restart. */
export function rolledOut(hash: string, template: PodTemplateScenario | null): Mutation {
  return specChange(({ template: before }) => ({
    template:
      template === null
        ? { ...before, hash }
        : podTemplate(template, { ...template.labels, ...before.labels }, hash),
  }));
}
