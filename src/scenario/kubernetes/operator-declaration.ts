/** Writes the declaration of a missing operator, for the user to fill in. */
import { JOB_SET, resourceInfos } from '../../../spec/objects/index.ts';

/** The lines of a file for `--over`, which are also valid as one line. `resource` names the CRD. */
export function operatorDeclaration(kind: string, resource: string): string[] {
  if (resource === JOB_SET.resource) return ['kubernetes: { operators: [jobset] }'];
  const isTaken = kind === JOB_SET.kind || resourceInfos.some((info) => info.kind === kind);
  const name = isTaken ? `Custom${kind}` : kind;
  return [
    `kubernetes: { crds: [{ name: ${resource}, kind: ${name} }],`,
    `  operators: [{ for: ${name}, workers: 1, reconcile: { time: 50ms },`,
    '    owns: [{ kind: Deployment, replicas: 1 }] }] }',
  ];
}

export function queueDeclaration(queue: string): string[] {
  return [
    'kubernetes:',
    '  operators:',
    `    - { preset: kueue, queues: [{ name: ${queue}, extended: { nvidia.com/gpu: 8 } }] }`,
  ];
}
