/** Results that take long to simulate may be older than the model, but not in a release. */
import * as assert from 'node:assert/strict';
import { join } from 'node:path';
import { suite } from 'uvu';
import { readTable } from '../../scripts/golden/tables.ts';
import { revisionsIn } from '../../scripts/simulated-part.ts';
import { MODEL_REVISION } from '../../src/run/version.ts';
import { paths, ROOT, read } from '../tidy/sources.ts';

const test = suite('model revisions of committed results');

function assertCurrent(results: readonly (readonly [name: string, revision: number])[]): void {
  assert.ok(results.length > 0);
  const old = results.filter(([, revision]) => revision !== MODEL_REVISION);
  assert.ok(old.length === 0, `out of date, run \`npm run regenerate\`:\n${old.join('\n')}`);
}

test('every experiment has results of the current model revision', () => {
  const rows = readTable(join(ROOT, 'results/golden'), 'digests');
  assertCurrent(rows.map((row) => [row.experiment, Number(row.model_revision)]));
});

test('every simulated table has the current model revision', () => {
  const pages = paths().filter((path) => path.endsWith('.md'));
  assertCurrent(
    pages.flatMap((path) => revisionsIn(read(path)).map((revision) => [path, revision] as const)),
  );
});

test.run();
