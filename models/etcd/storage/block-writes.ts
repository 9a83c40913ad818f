/**
 * Computes what a WAL sync and a backend commit write to the block device. A device counts each
 * run of adjacent pages as one operation. docs/models/etcd-disk.md explains the formulas.
 */
import { BRANCH_FAN_OUT, type Leaves, newLeaves, PAGE_BYTES } from './pages.ts';

export interface BlockWrite {
  readonly bytes: number;
  /** An expected value, so it can be fractional. */
  readonly operations: number;
}

/**
 * The first write to a block changes the file's extents, so its sync commits ext4's journal: a
 * descriptor with the inode's block, and then a commit block.
 */
export const JOURNAL: BlockWrite = { bytes: 3 * PAGE_BYTES, operations: 2 };
export const META_PAGE: BlockWrite = { bytes: PAGE_BYTES, operations: 1 };
/** The first sync of a commit that changes only the consistent index. */
export const ROOT_PAGE: BlockWrite = META_PAGE;

export function sumOf(a: BlockWrite, b: BlockWrite): BlockWrite {
  return { bytes: a.bytes + b.bytes, operations: a.operations + b.operations };
}

/** A sequential write to new blocks. */
export function newFileWrite(bytes: number): BlockWrite {
  return sumOf({ bytes, operations: 1 }, JOURNAL);
}

/** The write of the latest WAL sync. It rewrites the last page, and adds whole pages. */
export class WalTail implements BlockWrite {
  bytes = 0;
  operations = 0;
  #offset = 0;

  append(bytes: number): void {
    const newPages = Math.floor((this.#offset + bytes) / PAGE_BYTES);
    this.#offset += bytes - newPages * PAGE_BYTES;
    this.bytes = (1 + newPages) * PAGE_BYTES + (newPages > 0 ? JOURNAL.bytes : 0);
    this.operations = 1 + (newPages > 0 ? JOURNAL.operations : 0);
  }
}

/** The mean of `WalTail` over syncs of this many bytes. */
export function meanWalWrite(bytes: number): BlockWrite {
  const journals = Math.min(1, bytes / PAGE_BYTES);
  return {
    bytes: PAGE_BYTES + bytes + journals * JOURNAL.bytes,
    operations: 1 + journals * JOURNAL.operations,
  };
}

function branchLevels(inUseBytes: number): number {
  let levels = 0;
  for (let nodes = inUseBytes / PAGE_BYTES; nodes > 1; nodes /= BRANCH_FAN_OUT) levels++;
  return levels;
}

/** New revisions also rewrite the last leaf. With large values it has 3 elements, not 2. */
export function withLastLeaf({ nodes, bytes }: Leaves): Leaves {
  if (nodes === 0) return { nodes, bytes };
  return { nodes: nodes + 1, bytes: bytes + 1.5 * (bytes / nodes) - PAGE_BYTES / 2 };
}

/**
 * The first sync of a commit: the leaves, the branches above them, and the root, which has the
 * consistent index. `scatter` is the share of these nodes that do not follow another in the file.
 * Some always reuse the pages that the previous commit freed, which makes two runs.
 */
export function commitWrite(leaves: Leaves, inUseBytes: number, scatter: number): BlockWrite {
  const branches = leaves.nodes > 0 ? branchLevels(inUseBytes) + leaves.nodes / BRANCH_FAN_OUT : 0;
  const nodes = leaves.nodes + branches + 1;
  return {
    bytes: leaves.bytes + (branches + 1) * PAGE_BYTES,
    operations: Math.min(nodes, 2 + (nodes - 2) * scatter),
  };
}

/** Both syncs of a commit of new revisions, which take `bytes` of the file. */
export function meanCommitWrite(
  revisions: number,
  bytes: number,
  inUseBytes: number,
  scatter: number,
): BlockWrite {
  const pages = commitWrite(withLastLeaf(newLeaves(revisions, bytes)), inUseBytes, scatter);
  return sumOf(pages, META_PAGE);
}

/**
 * Pages that a compaction leaves in place break the free space into short runs. `adjacency` is the
 * chance that the freelist continues in the run that it used last.
 */
export function scatterOf(untouchedShare: number, adjacency: number): number {
  return 1 - (1 - untouchedShare) * adjacency;
}
