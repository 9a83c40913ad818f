/** Turns a declared operator into the flags of validation/batch/operator.go. */
import { copyName } from '../../../models/workload/objects.ts';
import { LABEL_COPY, resourceInfo } from '../../../spec/objects/index.ts';
import type {
  KubernetesScenario,
  OperatorScenario,
  ReconcileProgram,
} from '../../../spec/scenario/index.ts';
import { manifestsOf, typeOf } from './manifests.ts';

/** The kinds whose readiness the program can tell. */
const CHILDREN = ['ConfigMap', 'Secret', 'Deployment', 'Job'];

export function ownRefusals(
  { customKinds = [] }: KubernetesScenario,
  program: ReconcileProgram,
): string[] {
  const { resource, time, calls, owns } = program;
  const isCustom = customKinds.some((one) => one.resource === resource);
  const canOwn = owns.every(
    ({ kind, custom, service }) => CHILDREN.includes(kind) && !custom && !service,
  );
  const canCall = calls.every((call) => call.verb === 'get' && !call.resource.includes('.'));
  return [
    ...(isCustom ? [] : ['reconciles only a custom kind']),
    ...(time.kind === 'constant' ? [] : ['needs a constant reconcile time']),
    ...(canCall ? [] : ['calls only get, on built-in resources']),
    ...(canOwn ? [] : [`owns only ${CHILDREN.join(', ')}, without a service`]),
  ].map((reason) => `the rig's operator ${reason}`);
}

export function ownFlags(
  { customKinds = [] }: KubernetesScenario,
  { workers, qps, burst }: OperatorScenario,
  program: ReconcileProgram,
): string[] {
  const { resource, time, calls, owns, status, requeueAfterNs, ignoresStatus } = program;
  const { kind } = customKinds.find((one) => one.resource === resource)!;
  const gets = calls.flatMap((call) =>
    Array(call.count).fill(typeOf(call.resource, resourceInfo(call.resource).kind)),
  );
  const children = owns.flatMap((set) =>
    Array.from({ length: set.copies }, (_, copy) => {
      const name = `$(OWNER)-${copyName(set, copy)}`;
      const labels = { ...set.labels, [LABEL_COPY]: name };
      return manifestsOf({ ...set, name, labels, copies: 1 }, 0)[0].body;
    }),
  );
  return [
    `--for=${JSON.stringify(typeOf(resource, kind))}`,
    `--workers=${workers} --qps=${qps < Infinity ? qps : -1} --burst=${burst}`,
    `--time=${time.kind === 'constant' ? time.value : 0}ns --status=${status}`,
    `--requeue-after=${requeueAfterNs < Infinity ? requeueAfterNs : 0}ns`,
    `--generation=${ignoresStatus}`,
    ...gets.map((type) => `--get=${JSON.stringify(type)}`),
    ...children.map((child) => `--owns=${JSON.stringify(child)}`),
  ];
}
