/** A proposed change to a cluster, as plain data. */
import type { JsonMap } from '../../import/index.ts';
import type { ManifestClient } from './clients.ts';

/** One object that is added, changed or removed. */
export interface ManifestChange {
  readonly key: string;
  /** Such as 'Deployment shop/web'; '' for a whole file. */
  readonly object: string;
  /** Both are '' if it has none. */
  readonly kind: string;
  readonly namespace: string;
  readonly file: string;
  /** 0 if it is not known, or if the object is removed. */
  readonly line: number;
  /** The names of its webhooks, or else its own name. */
  readonly names: readonly string[];
  /** The changed files that can be behind it. */
  readonly causes: readonly string[];
  /** Only its size is simulated. */
  readonly isOpaque?: boolean;
  /** The custom resource of an object that has a declared operator. */
  readonly operated?: string;
  /** It acts only through the workloads that refer to it, as a queue or a device claim does. */
  readonly isReferred?: boolean;
  readonly action: 'added' | 'changed' | 'removed';
}

/** Why a change was not judged. */
export type RemarkCode =
  | 'rejected'
  | 'missing-namespace'
  | 'pod-refused'
  | 'defined-twice'
  | 'import-warning'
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

export interface Remark {
  readonly code: RemarkCode;
  /** Absent if the remark is not about one object. */
  readonly change?: ManifestChange;
  readonly text: string;
  /** The lines of a file for `--over` with which it would be judged, as an example to edit. */
  readonly declaration?: readonly string[];
}

export interface Proposal {
  /** The changes that alter the scenario. */
  readonly changes: readonly ManifestChange[];
  /** What changed and is not modelled. */
  readonly unjudged: readonly Remark[];
  /** What changed and could not be imported. The change cannot pass with any of these. */
  readonly unread: readonly Remark[];
  readonly assumptions: readonly string[];
  /** The API clients that the change adds or alters. */
  readonly clients: readonly ManifestClient[];
  /** Where the nodes come from. The size of 'assumed' nodes is not known. */
  readonly nodes: 'manifests' | 'scenario' | 'scaled' | 'assumed';
  /** Keys of the workloads whose pods restart for a reason that the scenario does not hold. */
  readonly restarted: readonly string[];
  /** Changed webhooks that a real cluster may call less often than the scenario does. */
  readonly selectiveWebhooks: readonly string[];
  /** The scenario with only these changes. The clients in `bounded` do all that RBAC allows. */
  scenarioWith(applied: readonly ManifestChange[], bounded?: readonly ManifestClient[]): JsonMap;
  /** Equal for two proposals whose runs would be the same. */
  signature(): string;
  /** What one change does to the scenario, as short phrases. */
  effectsOf(change: ManifestChange): readonly string[];
}
