/** Tests stopping `wavetank accuracy` with Ctrl-C. */
import * as assert from 'node:assert';
import { existsSync, mkdirSync, readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { suite } from 'uvu';
import { wordingOf } from '../support/wording.ts';
import { call, ROOT, temporaryFolder } from './support.ts';

const test = suite('cli: validation');
const { record, assertSnapshot } = wordingOf(test, import.meta.url);

/** Copies two rows of the bundled etcd measurements into a new data directory. */
function twoSettings(folder: string): string {
  const text = readFileSync(join(ROOT, 'validation/etcd/data/single.csv'), 'utf8');
  const [head, ...rows] = text.split('\n');
  // Rows with a slow disk and one client have few requests, so they simulate quickly.
  const chosen = ['a,1,20,,,256,1,', 'a,1,10,,,256,1,'].map((setting) =>
    rows.find((row) => row.startsWith(setting)),
  );
  const data = join(folder, 'data');
  mkdirSync(data);
  writeFileSync(join(data, 'single.csv'), `${[head, ...chosen].join('\n')}\n`);
  return data;
}

test('Ctrl-C keeps the finished comparisons, marks the report and exits with 105', async () => {
  const { path, remove } = temporaryFolder();
  try {
    const out = join(path, 'out');
    let nowMs = 0;
    const printed = await call(['accuracy', '--data', twoSettings(path), '--out', out], {
      // The clock advances 6 s per call, so that each step prints a progress line.
      nowMs: () => {
        nowMs += 6000;
        return nowMs;
      },
      interruptWhen: (err) => err.includes(' 1/2 '),
    });
    assert.strictEqual(printed.code, 105, printed.err);
    record(printed.err.trimEnd().split('\n').at(-1));
    const page = readFileSync(join(out, 'validation.md'), 'utf8');
    assert.match(page, /\*\*INTERRUPTED\*\*.*1 of 2/);
    const rows = readFileSync(join(out, 'load.csv'), 'utf8').split('\n');
    assert.ok(rows.length > 2, `${rows.length} lines`);
  } finally {
    remove();
  }
});

test('Ctrl-C before anything was compared writes nothing', async () => {
  const { path, remove } = temporaryFolder();
  try {
    const out = join(path, 'out');
    const printed = await call(['accuracy', '--data', twoSettings(path), '--out', out], {
      interruptAtStart: true,
    });
    assert.strictEqual(printed.code, 105, printed.err);
    record(printed.err);
    assert.strictEqual(existsSync(out), false);
  } finally {
    remove();
  }
});

test('the wording matches its snapshot', assertSnapshot);

test.run();
