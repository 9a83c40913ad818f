/** Writes the declaration of a missing operator or queue, for the user to fill in. */
import { JOB_SET, resourceInfos } from '../../../spec/objects/index.ts';

/** The lines of a file for `--over`. In flow style, they stay valid wherever they are wrapped. */
function scenarioWith(...fields: string[]): string[] {
  return [
    '{ apiVersion: wavetank/v1alpha1, kind: Scenario, metadata: { name: operators }, kubernetes: {',
    ...fields.map((line, i) => `  ${line}${i === fields.length - 1 ? ' } }' : ','}`),
  ];
}

/** `resource` is the name of the kind's CRD. */
export function operatorDeclaration(kind: string, resource: string, ownsPods = true): string[] {
  if (resource === JOB_SET.resource) return scenarioWith('operators: [jobset]');
  const isTaken = kind === JOB_SET.kind || resourceInfos.some((info) => info.kind === kind);
  const name = isTaken ? `Custom${kind}` : kind;
  const operator = `operators: [{ for: ${name}, workers: 1, reconcile: { time: 50ms }`;
  return scenarioWith(
    `crds: [{ name: ${resource}, kind: ${name} }]`,
    ...(ownsPods
      ? [operator, '  owns: [{ kind: Deployment, replicas: 1 }] }]']
      : [`${operator} }]`]),
  );
}

export function queueDeclaration(queue: string): string[] {
  return scenarioWith(
    `operators: [{ preset: kueue, queues: [{ name: ${queue}, extended: { nvidia.com/gpu: 8 } }] }]`,
  );
}
