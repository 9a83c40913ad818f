/** The one record for what an importer, a model or the gate leaves out. */
import type { ControlPlaneComponent } from './calibration.ts';

/** `optimistic`: a real cluster does worse than the result. */
export type Bias = 'optimistic' | 'pessimistic' | 'unknown';

/** A Kubernetes object, or a named part of a scenario. A part that it does not have is ''. */
export interface OmissionObject {
  readonly kind: string;
  readonly namespace: string;
  readonly name: string;
}

/** What can limit a cluster, then kinds of work. `storage` is etcd with its disks and network. */
export type OmissionTopic =
  | 'storage'
  | 'clock'
  | 'cpu'
  | 'memory'
  | 'seats'
  | 'go-runtime'
  | 'webhooks'
  | 'controllers'
  | 'scheduler'
  | 'operator'
  | 'nodes'
  | 'cloud'
  | 'requests'
  | 'pods'
  | 'services';

export interface Omission<Kind extends string = string> {
  /** Why it is left out. Code decides on this, and never on the text. */
  readonly kind: Kind;
  /** What is left out. It quotes no value that could be a secret. */
  readonly text: string;
  readonly object?: OmissionObject;
  /** The path in the object, or in the scenario if there is no object. */
  readonly field?: string;
  /** The direction in which the result errs. The default is `unknown`. */
  readonly bias?: Bias;
  /** The components whose use may be too low because of it. */
  readonly affects?: readonly ControlPlaneComponent[];
  /** What it can change. By default, this follows from `affects`. */
  readonly topics?: readonly OmissionTopic[];
  /** What the user can do about it. */
  readonly hint?: string;
}
