/** Finds the files that ship with wavetank. */

import { existsSync } from 'node:fs';
import { dirname, join } from 'node:path';
import { fileURLToPath } from 'node:url';

/** Finds the nearest ancestor directory with bin/wavetank.mjs, in a checkout or an installation. */
export function findPackageRoot(): string {
  let folder = dirname(fileURLToPath(import.meta.url));
  while (!existsSync(join(folder, 'bin', 'wavetank.mjs')) && dirname(folder) !== folder) {
    folder = dirname(folder);
  }
  return folder;
}
