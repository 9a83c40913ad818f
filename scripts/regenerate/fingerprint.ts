/** Hashes what a generator depends on, to tell whether its output is up to date. */
import { createHash } from 'node:crypto';
import { existsSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import { buildSync } from 'esbuild';
import { filesBelow, isDirectory } from '../../src/host/directory.ts';

export function digestOf(texts: readonly string[]): string {
  return createHash('sha256').update(JSON.stringify(texts)).digest('hex').slice(0, 16);
}

/** Hashes the entry points and all their imports, ignoring comments and formatting. */
export function codeDigest(root: string, entryPoints: readonly string[]): string {
  const contents = entryPoints.map((path) => `import ${JSON.stringify(`./${path}`)};`).join('');
  const { outputFiles } = buildSync({
    stdin: { contents, resolveDir: root },
    absWorkingDir: root,
    bundle: true,
    minifyWhitespace: true,
    write: false,
    platform: 'node',
    format: 'esm',
    packages: 'external',
  });
  return digestOf([outputFiles[0].text]);
}

/** Hashes the given files, and the files that match `name` below the given directories. */
export function dataDigest(root: string, paths: readonly string[], name = /(?<!\.ts)$/): string {
  const files = paths
    .map((path) => join(root, path))
    .flatMap((path) => (isDirectory(path) ? filesBelow(path, name) : [path]));
  return digestOf(files.map((path) => (existsSync(path) ? readFileSync(path, 'latin1') : '')));
}
