/** Reads files of a git commit, without touching the work tree or the index. */
import { spawnSync } from 'node:child_process';
import { basename, dirname, posix } from 'node:path';
import { isDirectory, UserError } from '../../host/index.ts';

const OUTPUT_BYTES_MAX = 2 ** 30;

function git(directory: string, words: readonly string[], input?: string): Buffer | null {
  const options = { cwd: directory, input, maxBuffer: OUTPUT_BYTES_MAX };
  const { status, stdout, error } = spawnSync('git', ['--literal-pathspecs', ...words], options);
  if (error === undefined) return status === 0 ? stdout : null;
  const message = `--base-ref: cannot run git: ${error.message}`;
  throw new UserError({
    code: 'WT8090',
    message,
    path: '',
    hint: 'Install git, or use --baseline.',
  });
}

function missingRef(ref: string, directory: string): UserError {
  const isShallow = git(directory, ['rev-parse', '--is-shallow-repository'])?.toString().trim();
  const error = (message: string, hint: string): UserError =>
    new UserError({ code: 'WT8090', message: `--base-ref: ${message}`, path: directory, hint });
  if (isShallow === undefined) {
    return error(
      `'${directory}' is not in a git repository that git can read`,
      'Check it with `git status`, or pass the earlier files with --baseline.',
    );
  }
  const branch = /^origin\/([\w./-]+)$/.exec(ref)?.[1];
  const depth = isShallow === 'true' ? ' --depth=1' : '';
  const fetch = branch ? `${branch}:refs/remotes/origin/${branch}` : 'BRANCH';
  return error(
    `this ${depth && 'shallow '}clone has no commit '${ref}'`,
    `Check the name, or fetch it: git fetch${depth} origin ${fetch}`,
  );
}

/** A file or a directory of the work tree, as it is in a commit. */
export class Committed {
  /** The directory of the work tree that paths are relative to. */
  readonly directory: string;
  readonly #target: string;
  readonly #commit: string;

  constructor(ref: string, path: string) {
    this.directory = isDirectory(path) ? path : dirname(path);
    this.#target = isDirectory(path) ? '.' : basename(path);
    const words = ['rev-parse', '--verify', '--quiet', '--end-of-options', `${ref}^{commit}`];
    const commit = git(this.directory, words)?.toString().trim();
    if (commit === undefined) throw missingRef(ref, this.directory);
    this.#commit = commit;
  }

  /** The paths of its files. */
  list(): string[] {
    const words = ['ls-tree', '-r', '-z', this.#commit, '--', this.#target];
    const entries = (git(this.directory, words)?.toString() ?? '').split('\0').filter(Boolean);
    return entries.map((entry) => {
      const path = entry.slice(entry.indexOf('\t') + 1);
      if (!entry.startsWith('160000')) return path;
      throw new UserError({
        code: 'WT8090',
        message: `--base-ref: '${path}' is a submodule, whose files the commit does not have`,
        path,
        hint: 'Pass the paths beside it, or a checkout of the base with --baseline.',
      });
    });
  }

  /** The contents of files, through symbolic links; null for one that the commit lacks. */
  read(paths: readonly string[]): (Buffer | null)[] {
    const prefix = git(this.directory, ['rev-parse', '--show-prefix'])?.toString().slice(0, -1);
    // One name is one line of the input, so a name with a line break cannot be asked for.
    const names = paths.map((path) => posix.join(prefix ?? '', path).replace(/[\r\n]/g, '?'));
    const input = names.map((name) => `${this.#commit}:${name}\n`).join('');
    const output = git(this.directory, ['cat-file', '--batch', '--follow-symlinks'], input);
    let at = 0;
    return paths.map(() => {
      if (output === null) return null;
      const end = output.indexOf('\n', at);
      const header = output.toString('utf8', at, end);
      const size = Number(/^(?:\w+ )?\w+ (\d+)$/.exec(header)?.[1] ?? -1);
      at = end + size + 2;
      return header.includes(' blob ') ? output.subarray(end + 1, end + 1 + size) : null;
    });
  }
}
