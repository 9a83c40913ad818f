/** Decides which test files run. */
import { readFileSync } from 'node:fs';
import { join } from 'node:path';

/** The paths in tests/slow.txt and tests/full.txt. */
export interface FileLists {
  readonly slow: readonly string[];
  readonly full: readonly string[];
}

export function readFileLists(root: string): FileLists {
  const read = (name: string): string[] =>
    readFileSync(join(root, 'tests', name), 'utf8').match(/^[^#\s]+/gm) ?? [];
  return { slow: read('slow.txt'), full: read('full.txt') };
}

/** Whether the arguments select the test file at `path`. */
export function isSelected(path: string, argv: readonly string[], lists: FileLists): boolean {
  const needsFull = lists.full.includes(path);
  if (needsFull && !argv.includes('--full')) return false;
  const words = argv.filter((word) => !word.startsWith('--'));
  if (words.length > 0) return words.some((word) => path.includes(word));
  if (argv.includes('--sources')) return true;
  return (needsFull || lists.slow.includes(path)) === argv.includes('--slow');
}
