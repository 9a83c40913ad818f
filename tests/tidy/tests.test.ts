import * as assert from 'node:assert/strict';
import { suite } from 'uvu';
import { checkPhrases, MAY_MATCH_PHRASES } from './phrases.ts';
import { assertNone, parse, sources } from './sources.ts';
import { checkAsserts, checkRuns, checkVarying } from './tests.ts';

const test = suite('tidy: tests');

const all = sources('tests');
const byPath = new Map(all.map((file) => [file.path, file]));
const suites = all.filter((file) => file.path.endsWith('.test.ts'));

const sample = (text: string) => parse('tests/sample.test.ts', text);

test('every test file runs its suites', () => {
  assert.ok(suites.length > 50);
  assertNone(suites.flatMap(checkRuns));
  assert.equal(checkRuns(sample("test('a', f);\ntest.run();")).length, 0);
  assert.equal(checkRuns(sample("test('a', f);\n// test.run();")).length, 1);
});

test('every test asserts something', () => {
  assertNone(suites.flatMap((file) => checkAsserts(file, byPath)));
  assert.equal(checkAsserts(sample("test('a', () => { f(); });")).length, 1);
  assert.equal(checkAsserts(sample("test('a', () => { assert.ok(f()); });")).length, 0);
  const through = 'function f() { g(); } function g() { assert.ok(1); }';
  assert.equal(checkAsserts(sample(`${through} test('a', () => { f(); });`)).length, 0);
  const maker = "const tell = (n, f) => test(n, () => f()); tell('a', () => {";
  assert.equal(checkAsserts(sample(`${maker} f(); });`)).length, 1);
  assert.equal(checkAsserts(sample(`${maker} assert.ok(1); });`)).length, 0);
  assert.equal(checkAsserts(sample('const x = 1;')).length, 1);
});

test('tests match phrases only where text is their subject', () => {
  const found = all.flatMap(checkPhrases);
  const allowed = Object.keys(MAY_MATCH_PHRASES).map((start) => `tests/${start}`);
  assertNone(found.filter(({ path }) => !allowed.some((start) => path.startsWith(start))));
  assert.deepEqual(
    allowed.filter((start) => !found.some(({ path }) => path.startsWith(start))),
    [],
    'these need no exception',
  );
  for (const [text, count] of [
    ['const has = [/it leaves no room/];', 1],
    ['assert.match(out, /nothing\\s+was/);', 1],
    ["out.includes('Not tried');", 1],
    ['RegExp(`^Nothing was judged`);', 1],
    ['assert.match(err, /WT8013 .*a.yaml --out report/);', 0],
    ['assert.match(out, /npx wavetank run a.yaml/);', 0],
    ['assert.throws(f, /was bound twice/);', 0],
  ] as const)
    assert.equal(checkPhrases(sample(text)).length, count, text);
});

test('tests use no timers, clocks, fetch, Math.random or test.only', () => {
  assertNone(all.flatMap(checkVarying));
  for (const text of [
    'setTimeout(f, 10);',
    'Date.now();',
    'new Date();',
    'fetch(x);',
    'Math.random();',
    "test.only('a', f);",
  ])
    assert.equal(checkVarying(sample(text)).length, 1, text);
});

test.run();
