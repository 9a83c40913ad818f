/**
 * Holds the state behind a paginated list's continue token. A real token carries a revision and a
 * key. Here it names the snapshot that supplies the next page, and it can be used repeatedly.
 */

import type { KubeObject } from '../../../spec/objects/index.ts';
import type { GroupRead } from '../../etcd/index.ts';

export interface ListSession {
  readonly revision: number;
  /** Of the etcd that has the resource. */
  readonly keys: { readonly compactRevision: number };
  /** Further pages are read from etcd; null where they are cut from `items`. */
  readonly read: GroupRead | null;
  /** From a cache's snapshot: what matches, and how many were given out. */
  readonly items: readonly KubeObject[] | null;
  readonly at: number;
}

/** What it was cut from is gone: 410. */
export function isCompacted({ revision, keys }: ListSession): boolean {
  return revision < keys.compactRevision;
}
