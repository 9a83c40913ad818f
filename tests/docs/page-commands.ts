/**
 * Runs every `npx wavetank` command in the docs, each page in its own copy of the examples. A
 * trailing `# exit code N` comment gives the expected exit code.
 */
import * as assert from 'node:assert/strict';
import { cpSync, existsSync, mkdirSync, readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { call, type Printed, temporaryFolder } from '../cli/support.ts';
import { ROOT } from '../tidy/sources.ts';
import { type Block, blocks, type Command, commands, type Page, pages, words } from './markdown.ts';

/** Maps the placeholder file names in the docs to example files. */
const STAND_INS: Readonly<Record<string, string>> = {
  'disk.json': 'examples/calibrate/fio-stalls.json',
  'disk_clat.1.log': 'examples/calibrate/fio-stalls_clat.1.log',
  'etcd.log': 'tests/testdata/pasted/etcd-zap.txt',
  'before.txt': 'examples/calibrate/etcd-before.txt',
  'after.txt': 'examples/calibrate/etcd-after.txt',
};

/**
 * True for commands that are tested elsewhere. `.ci/run` runs the slow experiments and validation,
 * and tests/executor/redis.test.ts runs those that need Redis.
 */
function runsElsewhere(argv: readonly string[]): boolean {
  if (argv.some((word) => word.startsWith('redis:'))) return true;
  if (argv[0] === 'accuracy') return true;
  return argv.some((word) => word.startsWith('experiments/'));
}

/** Changes to a new directory with copies of the files that the page mentions. */
function enter(page: Page): () => void {
  const { path, remove } = temporaryFolder();
  const mentioned = page.text.match(/examples|experiments\/[\w-]+|validation\/own-cluster\/data/g);
  for (const folder of new Set(mentioned)) {
    if (existsSync(join(ROOT, folder))) {
      cpSync(join(ROOT, folder), join(path, folder), { recursive: true });
    }
  }
  for (const [name, file] of Object.entries(STAND_INS)) {
    writeFileSync(join(path, name), readFileSync(join(ROOT, file)));
  }
  const before = process.cwd();
  mkdirSync(join(path, 'docs'), { recursive: true });
  process.chdir(path);
  return () => {
    process.chdir(before);
    remove();
  };
}

/** Runs a documented command, checks its exit code, and returns its output. */
async function paste({ path, line, argv, exitCode }: Command): Promise<Printed> {
  const short = runsElsewhere(argv);
  if (short && argv[0] !== 'run') return { code: 0, out: '', err: '' };
  const printed = await call(short ? [...argv, '--print-config'] : argv);
  const expected = short ? 0 : exitCode;
  assert.equal(
    printed.code,
    expected,
    `${path}:${line} wavetank ${argv.join(' ')}\n${printed.err}`,
  );
  return printed;
}

const OUTPUT = /^output of (?:npx )?wavetank (.*?)(?:, from (.*?))?(?:, until (.*))?$/;

/** Returns the output from the line that starts with `from` to the one that starts with `until`. */
function excerpt(out: string, from: string | undefined, until: string | undefined): string {
  const start = from === undefined ? 0 : out.indexOf(`\n${from}`) + 1;
  const end = until === undefined ? -1 : out.indexOf(`\n${until}`, start);
  return `${(end < 0 ? out.slice(start) : out.slice(start, end)).trimEnd()}\n`;
}

function update(page: Page, block: Block, now: string): void {
  assert.ok(block.text.trim(), `${page.path}:${block.line}: write a word into the block first`);
  const file = join(ROOT, page.path);
  writeFileSync(
    file,
    readFileSync(file, 'utf8').replace(block.text, () => now),
  );
}

/** Leaves out the commands named in `skipped`, and their output. */
export async function checkPage(page: Page, skipped: readonly string[] = []): Promise<void> {
  const printed = new Map<string, Printed>();
  const leave = enter(page);
  try {
    for (const command of commands(page)) {
      if (skipped.includes(command.argv[0])) continue;
      printed.set(command.argv.join(' '), await paste(command));
    }
    for (const block of blocks(page)) {
      const shown = OUTPUT.exec(block.comment);
      if (shown === null) continue;
      const argv = words(shown[1]);
      if (skipped.includes(argv[0])) continue;
      const { out } = printed.get(argv.join(' ')) ?? (await call(argv));
      const now = excerpt(out, shown[2], shown[3]);
      if (process.env.WAVETANK_UPDATE === '1') update(page, block, now);
      else
        assert.equal(block.text, now, `${page.path}:${block.line}: WAVETANK_UPDATE=1 refreshes it`);
    }
  } finally {
    leave();
  }
}

/** Every second page with commands, except the README. Two test files share the pages. */
export function halfOfPages(half: 0 | 1): Page[] {
  return pages()
    .filter((page) => page.path !== 'README.md' && commands(page).length > 0)
    .filter((_, i) => i % 2 === half);
}
