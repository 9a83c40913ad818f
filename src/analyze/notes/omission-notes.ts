/** Turns omissions into notes, whether an import, a scenario or a run has them. */
import type {
  ControlPlaneComponent,
  Omission,
  OmissionTopic,
} from '../../../spec/scenario/index.ts';
import type { RunResult } from '../../run/result.ts';
import { printable } from '../../scenario/syntax/saved-text.ts';
import type { Finding } from './note.ts';

const OF_COMPONENT: Readonly<Record<ControlPlaneComponent, readonly OmissionTopic[]>> = {
  etcd: ['cpu', 'memory', 'storage'],
  'kube-apiserver': ['cpu', 'memory', 'seats'],
  'kube-controller-manager': ['cpu', 'memory', 'controllers'],
  'kube-scheduler': ['cpu', 'memory', 'scheduler'],
};

export function omissionFinding(omission: Omission, point: number): Finding {
  const { kind, text, hint = '', bias = 'unknown', affects = [], object, field } = omission;
  const topics = omission.topics ?? [...new Set(affects.flatMap((one) => OF_COMPONENT[one]))];
  return {
    code: kind,
    subject: text,
    message: text,
    hint,
    bias,
    ...(topics.length > 0 && { topics }),
    ...(object && { object }),
    ...(field && { field }),
    point,
    weight: 0,
  };
}

function textWithObject({ text, object }: Omission): string {
  if (object === undefined) return text;
  const path = [object.namespace, object.name].filter(Boolean).join('/');
  return `${object.kind} ${printable(path)}: ${text}`;
}

/** The omissions that the models raised. One replaces the scenario's note with the same text. */
export function metFindings(runs: readonly RunResult[], point: number): Finding[] {
  return runs
    .flatMap(({ omissions = [] }) => omissions)
    .map((one) => ({
      ...omissionFinding(one, point),
      message: textWithObject(one),
      isMet: true,
      weight: 1,
    }));
}
