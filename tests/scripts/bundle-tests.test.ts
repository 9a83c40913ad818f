import * as assert from 'node:assert/strict';
import { spawnSync } from 'node:child_process';
import { mkdirSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { suite } from 'uvu';
import { bundleTests } from '../../scripts/bundle-tests.ts';
import { temporaryFolder } from '../cli/support.ts';

const test = suite('scripts/bundle-tests');

test('bundled tests keep their source import.meta.url and stack trace lines', async () => {
  const { path, remove } = temporaryFolder();
  try {
    mkdirSync(join(path, 'deep'));
    const file = join(path, 'deep', 'a.test.ts');
    writeFileSync(join(path, 'support.ts'), 'export const url: string = import.meta.url;\n');
    const lines = [
      "import { url } from '../support.ts';",
      'console.log(url, import.meta.url);',
      "throw new Error('third');",
    ];
    writeFileSync(file, lines.join('\n'));
    const bundles = await bundleTests([file], path, join(path, 'out'));
    const argv = ['--enable-source-maps', bundles![0]];
    const { stdout, stderr } = spawnSync(process.execPath, argv, { encoding: 'utf8' });
    assert.match(stdout, /^file:\S+\/support\.ts file:\S+\/deep\/a\.test\.ts\n$/);
    assert.match(stderr, /deep[\\/]a\.test\.ts:3:/);
  } finally {
    remove();
  }
});

test.run();
