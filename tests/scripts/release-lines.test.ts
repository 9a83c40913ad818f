/** Tests how scripts/compare-release.ts compares two replies, without building a release. */
import * as assert from 'node:assert/strict';
import { suite } from 'uvu';
import { stringify } from 'yaml';
import { Dice } from '../../scripts/fuzz-draw.ts';
import type { Reply } from '../../scripts/releases/lines/build-process.ts';
import { decisionOn, decisionsFor } from '../../scripts/releases/lines/decisions.ts';
import { differences, misplacedColumns } from '../../scripts/releases/lines/differences.ts';
import { commandNames, commandOf } from '../../scripts/releases/lines/help.ts';
import { type Line, shellText, shrunk } from '../../scripts/releases/lines/line.ts';
import { withSmallNumbers } from '../../scripts/releases/lines/settings.ts';
import { call } from '../cli/support.ts';

const test = suite('scripts: the comparison with a release');
const RUN: Line = { head: ['run', 'a.yaml'], parts: [], tail: [], isBundled: false };
const PRINT: Line = { ...RUN, tail: ['--print-config'] };

const reply = (given: Partial<Reply>): Reply => ({
  code: 0,
  out: '',
  err: '',
  files: {},
  ...given,
});
const found = (line: Line, then: Partial<Reply>, now: Partial<Reply>) =>
  differences(line, reply(then), reply(now)).map(({ kind, subject }) => `${kind} ${subject}`);
const resolved = (then: object, now: object, line = PRINT) =>
  found(line, { out: stringify(then) }, { out: stringify(now) });
const written = (name: string, then: string, now: string) =>
  found(RUN, { files: { [name]: then } }, { files: { [name]: now } });
const keys = (then: object, now: object) =>
  written('a.json', JSON.stringify(then), JSON.stringify(now));

test('a refusal of accepted input is a break, and the opposite is none', () => {
  const refusal = { code: 104, err: 'WT1101 there is no member' };
  assert.deepEqual(found(RUN, { code: 99 }, refusal), ['refused WT1101']);
  assert.deepEqual(found(RUN, {}, { code: 109 }), ['refused exit 109']);
  assert.deepEqual(found(RUN, refusal, {}), []);
  assert.deepEqual(found(PRINT, refusal, refusal), []);
});

test('lists a changed verdict, and a changed code of a refusal', () => {
  assert.deepEqual(found(RUN, { code: 99 }, { code: 0 }), ['exit run 99 to 0']);
  assert.deepEqual(found(RUN, { code: 104 }, { code: 2 }), ['exit run 104 to 2']);
});

test('finds a fault or threshold that is lost, new or changed, in any order', () => {
  const [kill, step] = [
    { name: 'a', at: '1s' },
    { name: 'b', at: '2s' },
  ];
  const faults = [kill, step];
  assert.deepEqual(resolved({ faults }, { faults: [step, { ...kill, more: 1 }] }), []);
  assert.deepEqual(resolved({ faults }, { faults: [kill] }), ['resolved faults']);
  assert.deepEqual(resolved({ faults: [kill] }, { faults }), ['resolved faults']);
  const moved = [kill, { ...step, at: '3s' }];
  assert.deepEqual(resolved({ faults }, { faults: moved }), ['resolved faults[].at']);
  const threshold = { metric: 'm', expect: 'count <= 0' };
  const twice = { thresholds: [threshold, threshold] };
  assert.deepEqual(resolved(twice, { thresholds: [threshold] }), ['resolved thresholds']);
  assert.deepEqual(resolved({}, { randomFaults: [kill] }), ['resolved randomFaults']);
});

test('the other fields count for a file, and not for a bundled cluster', () => {
  const [then, now] = [{ etcd: { members: 3 } }, { etcd: { members: 1 } }];
  assert.deepEqual(resolved(then, now), ['resolved etcd.members']);
  assert.deepEqual(resolved(then, now, { ...PRINT, isBundled: true }), []);
});

test('a new column must follow the released ones, which keep their order', () => {
  assert.deepEqual(misplacedColumns(['a', 'b'], ['a', 'b', 'new']), []);
  assert.deepEqual(misplacedColumns(['a', 'b'], ['a', 'new', 'b']), ['new']);
  assert.deepEqual(misplacedColumns(['a', 'b', 'c'], ['a', 'c', 'b']), ['c', 'b']);
  assert.deepEqual(written('a.csv', 'a,b\n1,2\n', 'a,b\n3,4\n'), []);
  assert.deepEqual(written('a.csv', 'a,b\n', 'b,a\n'), ['order a.csv']);
  assert.deepEqual(written('a.csv', 'a,b\n', 'a\n'), ['column a.csv b']);
  assert.deepEqual(written('runs.csv', 'a,"m{x=1,y=2}:max"\n', 'a\n'), []);
  assert.deepEqual(found(RUN, { files: { 'out/a.md': null } }, {}), ['file a.md']);
  const printing = { ...RUN, parts: [['--output', 'csv']] };
  assert.deepEqual(found(printing, { out: 'a,b\n' }, { out: 'b,a\n' }), ['order run-output.csv']);
});

test('a JSON key must stay with its type, whatever its value', () => {
  assert.deepEqual(keys({ a: { b: 1 }, c: [{ d: 1 }] }, { a: { b: 2, e: 1 }, c: [] }), []);
  assert.deepEqual(keys({ a: { b: 1 } }, { a: null }), []);
  assert.deepEqual(keys({ a: { b: 1 } }, { a: { c: 1 } }), ['key a.json.a.b']);
  assert.deepEqual(keys({ a: [{ b: 1 }] }, { a: [{ c: 1 }] }), ['key a.json.a[].b']);
  assert.deepEqual(keys({ a: 1 }, { a: '1' }), ['key a.json.a: number']);
});

test('shrinks a line to the parts that the difference needs', async () => {
  const parts = ['a=1', 'b=[]', 'c=1', 'd=1', 'e=1'].map((one) => ['-s', one]);
  // `e` needs `a`, which can therefore go only after it.
  const differs = async (line: Line) => {
    const has = (name: string) => line.parts.some(([, one]) => one.startsWith(name));
    return has('b') && has('d') && (has('e') || !has('a'));
  };
  const minimal = await shrunk({ ...RUN, parts }, differs);
  assert.equal(shellText(minimal), "run a.yaml -s 'b=[]' -s d=1");
});

test('a decision holds only for its kind, subject and line', () => {
  const decision = { releases: [], kind: 'exit', subject: 'run 0 to 9\\d', reason: '' } as const;
  const difference = { kind: 'exit', subject: 'run 0 to 99', detail: '' } as const;
  assert.equal(decisionOn([decision], difference), decision);
  assert.equal(decisionOn([decision], { ...difference, kind: 'refused' }), undefined);
  assert.equal(decisionOn([decision], { ...difference, subject: 'run 0 to 999' }), undefined);
  const narrow = { ...decision, line: 'skew=' };
  assert.equal(decisionOn([narrow], difference, 'run -s skew=1s'), narrow);
  for (const line of [undefined, 'run'])
    assert.equal(decisionOn([narrow], difference, line), undefined);
});

test('no decision lets a column of 0.8.0 move', () => {
  const moved = { kind: 'order', subject: 'points.csv', detail: '' } as const;
  assert.ok(decisionOn(decisionsFor('34a7c94'), moved));
  assert.equal(decisionOn(decisionsFor('0cbdcc1'), moved, ''), undefined);
});

test('small numbers leave names, versions and labels alone', () => {
  const text = withSmallNumbers('etcd/77 gp77 1.77 "777" a-77 900/s', new Dice('1'));
  assert.match(text, /^etcd\/77 gp77 1\.77 "777" a-77 \d\/s$/);
});

test('reads the current help, which the next comparison draws from', async () => {
  assert.ok(commandNames((await call(['--help', '--all'])).out).includes('sweep'));
  const { operands, flags } = commandOf('sweep', (await call(['sweep', '--help'])).out);
  const flag = (name: string) => flags.find((one) => one.name === name);
  assert.deepEqual(operands, ['file']);
  assert.equal(flag('--set')?.placeholder, 'axis');
  assert.ok(flag('--output')?.choices.includes('csv'));
});

test.run();
