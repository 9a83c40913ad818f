/** What the models leave out, if a run can meet it and it can change a verdict. */
import type { Omission, OmissionObject } from '../scenario/index.ts';

type Declared = Required<Pick<Omission, 'text' | 'bias' | 'topics'>> & Pick<Omission, 'hint'>;

export const MODEL_OMISSIONS = {
  'contention-profiling': {
    text: 'The cost of --contention-profiling is fitted to one cluster with 96 cores. In other real runs, waits were far shorter than simulated.',
    hint: 'Compare with the flag off.',
    bias: 'unknown',
    topics: ['go-runtime', 'seats', 'requests', 'pods'],
  },
} as const satisfies Record<string, Declared>;

export type ModelOmissionKind = keyof typeof MODEL_OMISSIONS;

/** The metrics of a run. */
export interface OmissionLog {
  readonly omissions: Map<string, OmissionObject | undefined>;
}

/** Records that the run has met an omission. The first object of each kind of omission is kept. */
export function raiseOmission(
  { omissions }: OmissionLog,
  kind: ModelOmissionKind,
  object?: OmissionObject,
): void {
  if (!omissions.has(kind)) omissions.set(kind, object);
}

export function raisedOmissions({ omissions }: OmissionLog): Omission[] {
  return Object.entries(MODEL_OMISSIONS).flatMap(([kind, declared]) => {
    const object = omissions.get(kind);
    return omissions.has(kind) ? { kind, ...declared, ...(object && { object }) } : [];
  });
}
