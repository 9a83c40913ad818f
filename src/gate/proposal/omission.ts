/** What the gate leaves out of a change: an `Omission` with its place in the files. */
import type { Omission, OmissionObject } from '../../../spec/scenario/index.ts';

export type ChangeOmissionKind =
  | 'rejected'
  | 'missing-namespace'
  | 'pod-refused'
  | 'no-endpoints'
  | 'defined-twice'
  | 'import-warning'
  | 'unread-field'
  | 'assumed-away'
  | 'unknown-roles'
  | 'other-tool'
  | 'encrypted'
  | 'not-modelled'
  | 'not-kubernetes'
  | 'operator'
  | 'unknown-devices'
  | 'not-tried'
  | 'template'
  | 'not-deployed'
  | 'effect-unknown'
  | 'unused-in-chart'
  | `render-${'invalid' | 'tool' | 'unsupported'}`;

export interface ChangeOmission extends Omission<ChangeOmissionKind> {
  /** '' if no file is concerned. */
  readonly file: string;
  /** 0 if it is not known. */
  readonly line: number;
  /** The changed files that can be behind it. */
  readonly causes?: readonly string[];
  /** What changed, such as 'added' or 'changes image.tag'. `text` has only the reason. */
  readonly edit?: string;
  /** The change cannot pass with it. */
  readonly isBlocking?: boolean;
  /** The lines of a file for `--over` with which it would be judged, as an example to edit. */
  readonly declaration?: readonly string[];
}

interface PlacedObject extends Pick<ChangeOmission, 'file' | 'line' | 'causes'> {
  readonly identity?: OmissionObject;
}

/** Without `change`, it is about no single object. */
export function omissionOf(
  change: PlacedObject | undefined,
  kind: ChangeOmissionKind,
  text: string,
  more: Pick<ChangeOmission, 'field' | 'bias' | 'edit' | 'isBlocking' | 'declaration'> = {},
): ChangeOmission {
  const { file = '', line = 0, causes, identity } = change ?? {};
  return { kind, text, object: identity, file, line, causes, ...more };
}

export const BLOCKING = { isBlocking: true } as const;

/** For a chart, an overlay or a release, which has only a label. */
export const labelled = (name: string): OmissionObject => ({ kind: '', namespace: '', name });
