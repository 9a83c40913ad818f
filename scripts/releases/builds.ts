/** Builds a commit of this repository, or the working tree, outside the checkout. */
import { execFileSync } from 'node:child_process';
import {
  existsSync,
  mkdirSync,
  mkdtempSync,
  readdirSync,
  readFileSync,
  renameSync,
  rmSync,
  symlinkSync,
} from 'node:fs';
import { homedir } from 'node:os';
import { join } from 'node:path';
import { pathToFileURL } from 'node:url';
import { build, ROOT } from '../build.mjs';
import { FIXTURES } from './outcome.ts';

const ARCHIVE_BYTES_MAX = 1 << 30;
const CACHE = join(process.env.XDG_CACHE_HOME ?? join(homedir(), '.cache'), 'wavetank/releases');

function git(...argv: string[]): Buffer {
  return execFileSync('git', argv, { cwd: ROOT, maxBuffer: ARCHIVE_BYTES_MAX });
}

/** The newest release that has a record. */
export function previousRelease(): string {
  const commits = readdirSync(join(ROOT, FIXTURES)).flatMap(
    (name) => /^[0-9a-f]{7}(?=\.json\.gz$)/.exec(name) ?? [],
  );
  return git('rev-list', '--no-walk', ...commits)
    .toString()
    .slice(0, 7);
}

/** Uses the installed packages, and installs those that only the release has. */
async function unpackAndBuild(commit: string, folder: string): Promise<void> {
  const source = join(folder, 'source');
  mkdirSync(source);
  execFileSync('tar', ['-x', '-C', source], { input: git('archive', commit) });
  linkPackages(source);
  const { dependencies } = JSON.parse(readFileSync(join(source, 'package.json'), 'utf8'));
  const missing = Object.keys(dependencies)
    .filter((name) => !existsSync(join(ROOT, 'node_modules', name)))
    .map((name) => `${name}@${dependencies[name]}`);
  if (missing.length > 0) execFileSync('npm', ['install', '--prefix', folder, ...missing]);
  await (await import(pathToFileURL(join(source, 'scripts/build.mjs')).href)).build();
}

/** Replaces a link to a checkout that is gone. */
function linkPackages(source: string): void {
  const link = join(source, 'node_modules');
  if (existsSync(link)) return;
  rmSync(link, { force: true });
  symlinkSync(join(ROOT, 'node_modules'), link);
}

/** Returns the root of the built package, which is cached. */
export async function builtCommit(commit: string): Promise<string> {
  const folder = join(CACHE, git('rev-parse', '--verify', `${commit}^{commit}`).toString().trim());
  if (!existsSync(folder)) {
    mkdirSync(CACHE, { recursive: true });
    const partial = mkdtempSync(`${folder}-partial-`);
    try {
      await unpackAndBuild(commit, partial);
      if (!existsSync(folder)) renameSync(partial, folder);
    } finally {
      rmSync(partial, { recursive: true, force: true });
    }
  }
  const source = join(folder, 'source');
  linkPackages(source);
  return source;
}

/** Makes `folder` a package of the working tree, whose own build can be stale or in use. */
export async function builtWorkingTree(folder: string): Promise<string> {
  mkdirSync(folder);
  for (const name of readdirSync(ROOT)) {
    if (name !== 'build') symlinkSync(join(ROOT, name), join(folder, name));
  }
  await build({ outdir: join(folder, 'build'), only: 'node' });
  return folder;
}
