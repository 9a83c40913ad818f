/**
 * Holds the state behind a paginated list's continue token. A real token carries a revision and a
 * key. Here it names the snapshot that supplies the next page, and it can be used repeatedly.
 */

import type { KubeObject } from '../../../spec/objects/index.ts';
import type { GroupRead } from '../../etcd/index.ts';

export interface ListSession {
  readonly revision: number;
  /** Key space of the etcd cluster that stores the resource. */
  readonly keys: { readonly compactRevision: number };
  /** The etcd read for further pages; null if they come from `items`. */
  readonly read: GroupRead | null;
  /** Matching objects of a cache snapshot, and how many have been returned. */
  readonly items: readonly KubeObject[] | null;
  readonly at: number;
}

/** Whether the list's revision has been compacted (410). */
export function isCompacted({ revision, keys }: ListSession): boolean {
  return revision < keys.compactRevision;
}
