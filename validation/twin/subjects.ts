/** Chooses the subject that runs a scenario. */
import type { Scenario } from '../../spec/scenario/index.ts';
import { ETCD } from './etcd/subject.ts';
import { drawSlowStorage } from './kubernetes/draw-slow-storage.ts';
import { KUBERNETES } from './kubernetes/subject.ts';
import { REPLICATED } from './replicated/subject.ts';
import type { Subject } from './subject.ts';

export const SUBJECTS: Readonly<Record<string, Subject>> = {
  etcd: ETCD,
  kubernetes: KUBERNETES,
  replicated: REPLICATED,
  storage: { ...KUBERNETES, draw: drawSlowStorage },
};

export function subjectOf({ kubernetes }: Scenario): Subject {
  if (kubernetes === null) return ETCD;
  return kubernetes.apiServer.replicas.length > 1 ? REPLICATED : KUBERNETES;
}
