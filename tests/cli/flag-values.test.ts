/** Flags read numbers and durations as scenarios do, and a refusal names its cause. */
import * as assert from 'node:assert/strict';
import { suite } from 'uvu';
import { durationNs, factorUpTo, integerBetween, percentOf } from '../../src/cli/flags/options.ts';
import { assertNames } from '../support/names.ts';
import { wordingOf } from '../support/wording.ts';
import { call } from './support.ts';
import { assertRefused } from './typed-answers.ts';

const test = suite('cli/flag-values');
const { record, assertSnapshot } = wordingOf(test, import.meta.url);

test('a duration has the same value in a flag as in a scenario', () => {
  const values = {
    '1m30s': 90e9,
    '1.1ms': 1.1e6,
    '2d': 1728e11,
    '.5s': 5e8,
    '1e3us': 1e6,
    '7µs': 7e3,
    '9ns': 9,
    '0': 0,
  };
  for (const [text, ns] of Object.entries(values)) assert.equal(durationNs(text), ns, text);
  assert.throws(() => durationNs('-1s'), /not negative/);
  for (const text of ['5', '1m30', '1w', '', '1e999s'])
    assert.throws(() => durationNs(text), /1m30s/);
});

test('numbers, factors and percentages may have exponents and suffixes', () => {
  assert.deepEqual(['007', '5k', '1e3'].map(integerBetween(1, 5000)), [7, 5000, 1000]);
  assert.deepEqual(['3', '.5x', '1e2', '2.x'].map(factorUpTo(100)), [3, 0.5, 100, 2]);
  assert.deepEqual(['5%', '0.1', '.5 %', '1e1%'].map(percentOf), [5, 0.1, 0.5, 10]);
  for (const text of ['1.5', '0x10', '', '6k']) assert.throws(() => integerBetween(0, 5000)(text));
});

test('a refused factor names its cause', async () => {
  // A value out of range gets the bound, and a value that is no number gets an example.
  const cases: [line: string, ...names: (number | string)[]][] = [
    ['run x.yaml --grow 1e9', 100_000],
    ['size x.yaml --grow 1e999', 100_000],
    ['compare x.yaml --grow 0'],
    ['run x.yaml --grow -2', 0],
    ['run x.yaml --grow 1,5', '2x'],
    ['replay x.csv --scale 1e10', 1e9],
    ['gate x --max-change -5%'],
  ];
  for (const [line, ...names] of cases) {
    const argv = line.split(' ');
    record(assertNames(assertRefused(await call(argv), 2), ...argv.slice(2), ...names));
  }
  const reason = async (line: string, value: string) =>
    (await call([...line.split(' '), value])).err.replace(`'${value}'`, '');
  assert.equal(await reason('run x --grow', '0'), await reason('run x --grow', '-2'));
  assert.notEqual(
    await reason('gate x --max-change', '-5%'),
    await reason('gate x --max-change', 'many'),
  );
  assert.match((await call(['explain', 'kubernetes.grow'])).out, /\b100000\b/);
});

test('--elapsed accepts a compound duration', async () => {
  const { err } = await call(['calibrate', 'no-such-file', '--elapsed', '1m30s']);
  assert.match(err, /^WT8001 /);
});

test('the wording matches its snapshot', assertSnapshot);

test.run();
