import * as assert from 'node:assert';
import { join } from 'node:path';
import { suite } from 'uvu';
import { forgottenRuns, judge } from '../../scripts/test.ts';
import { isSelected, readFileLists } from '../../scripts/testing/selection.ts';
import { longestFirst, readTimes, storeTimes } from '../../scripts/testing/times.ts';
import { temporaryFolder } from '../cli/support.ts';
import { paths, ROOT } from '../tidy/sources.ts';

const test = suite('scripts/test');
// Built from parts, so that the runner does not count this string as a suite that never runs.
const SUITE = `const test = ${'suite'}('x');\n`;
const RUN = 'test.run();\n';
const report = (total: number, passed: number) =>
  ` x  • • •   (${passed} / ${total})\n\n  Total:     ${total}\n  Passed:    ${passed}\n  Skipped:   0\n`;

test('a suite without a run() call is a failure', () => {
  assert.strictEqual(forgottenRuns(SUITE), 1);
  assert.strictEqual(forgottenRuns(SUITE + RUN), 0);
  assert.strictEqual(forgottenRuns(SUITE + SUITE + RUN), 1);
  assert.strictEqual(forgottenRuns(`const test = ${'suite'}<{ a: Map<string, number> }>('x');`), 1);
  assert.match(judge(report(3, 3), 0, SUITE).problem, /without \.run/);
});

test('counts the tests of a passing file', () => {
  const green = judge(`\u001b[32m${report(3, 3)}\u001b[39m${report(2, 2)}`, 0, SUITE + RUN);
  assert.deepStrictEqual(green, { passed: 5, failed: 0, skipped: 0, problem: '' });
});

test('counts the failures of a failing file', () => {
  const red = judge(report(3, 1), 1, SUITE + RUN);
  assert.deepStrictEqual(red, { passed: 1, failed: 2, skipped: 0, problem: '' });
});

test('counts skipped tests, and fails if skipping is forbidden', () => {
  const text = report(1, 1).replace('Skipped:   0', 'Skipped:   2');
  const skipped = { passed: 1, failed: 0, skipped: 2, problem: '' };
  assert.deepStrictEqual(judge(text, 0, SUITE + RUN), skipped);
  assert.match(judge(text, 0, SUITE + RUN, false).problem, /2 skipped/);
  const all = report(0, 0).replace('Skipped:   0', 'Skipped:   2');
  assert.deepStrictEqual(judge(all, 0, SUITE + RUN), { ...skipped, passed: 0 });
});

test('reports a test file that runs no tests, crashes or hangs', () => {
  assert.match(judge('', 0, '').problem, /no test was run/);
  assert.match(judge(report(0, 0), 0, SUITE + RUN).problem, /no test was run/);
  assert.match(judge('SyntaxError: ...', 1, SUITE + RUN).problem, /no test was run/);
  assert.match(judge(report(3, 3), 7, SUITE + RUN).problem, /exit code is 7/);
  assert.match(judge(report(3, 3), null, SUITE + RUN).problem, /hangs/);
});

test('selects the fast, slow and full tests, and a name filter searches all of a level', () => {
  const files = ['a/slow', 'b/slow', 'b/fast', 'b/full'];
  const lists = { slow: ['a/slow', 'b/slow'], full: ['b/full'] };
  const selected = (...argv: string[]) => files.filter((file) => isSelected(file, argv, lists));
  assert.deepEqual(selected(), ['b/fast']);
  assert.deepEqual(selected('--full'), ['b/fast']);
  assert.deepEqual(selected('--slow'), ['a/slow', 'b/slow']);
  assert.deepEqual(selected('--slow', '--full'), ['a/slow', 'b/slow', 'b/full']);
  assert.deepEqual(selected('b/'), ['b/slow', 'b/fast']);
  assert.deepEqual(selected('b/', '--full'), files.slice(1));
  assert.deepEqual(selected('--sources', '--full'), files);
});

test('starts new files first, then those that took longest when they last ran', () => {
  const { path, remove } = temporaryFolder();
  const file = join(path, 'times.txt');
  storeTimes(file, new Map(Object.entries({ a: 20, b: 10 })));
  storeTimes(file, new Map([['a', 9]]));
  const times = readTimes(file);
  remove();
  assert.deepEqual(longestFirst(['a', 'b', 'new'], times), ['new', 'b', 'a']);
});

test('every line of tests/slow.txt and tests/full.txt names a test file', () => {
  const files = paths().filter((path) => path.endsWith('.test.ts'));
  const { slow, full } = readFileLists(ROOT);
  const stale = [...slow, ...full].filter((path) => !files.includes(path));
  assert.deepEqual(stale, []);
});

test.run();
