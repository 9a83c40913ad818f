/** Removes what an earlier gate wrote, so that a gate that never ends leaves no stale verdict. */
import { basename, dirname, join } from 'node:path';
import { writeFilesAtomically } from '../../host/files.ts';
import { isInside } from '../../sources/repository/files/programs.ts';
import { refuseIfLocked } from '../../store/directory-lock.ts';
import { readManifestListing } from '../../store/listed-files.ts';
import { reasonToKeep } from '../../store/replaceable.ts';
import { removeResults } from '../../store/result-directory.ts';
import type { RepositoryFlags } from './manifests.ts';
import { reportFiles } from './reports.ts';

/** A user's own file stays, and so do results that are among the `inputs`. */
export function removeEarlierVerdicts(flags: RepositoryFlags, inputs: readonly string[]): void {
  for (const [path, kind] of reportFiles(flags)) {
    if (reasonToKeep(path, kind) !== null) continue;
    refuseIfLocked(dirname(path));
    writeFilesAtomically(dirname(path), [], [basename(path)]);
  }
  const { out } = flags;
  if (out === undefined) return;
  // The file of --over can follow the name of a cluster.
  const paths = inputs.flatMap((text) => [text, text.slice(text.indexOf('=') + 1)]);
  if (paths.some((path) => isInside(out, path))) return;
  for (const folder of [out, join(out, 'baseline')]) {
    if (!readManifestListing(folder)?.command?.startsWith('npx wavetank gate ')) continue;
    refuseIfLocked(out);
    removeResults(folder);
  }
}
