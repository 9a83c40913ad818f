import * as assert from 'node:assert/strict';
import { suite } from 'uvu';
import { maskFigures } from './figures.ts';
import { snapshotText } from './wording.ts';

const test = suite('snapshots of wording');

test('masks figures with their sign, scale and padding', () => {
  const masked = '<n> pods in <time>, <size>/s (<n> %, <n>x), <n>/s.';
  assert.equal(maskFigures('1,267 pods in 1.02 s,  1.1 GiB/s (+3 %, 2.5x), 5.78/s.'), masked);
  assert.equal(maskFigures('998 pods in 980 ms,    990 MiB/s (-0.1 %, 12x), 6/s.'), masked);
});

test('keeps names, codes, places and versions', () => {
  const text = 'exit 99 WT8073 p99 etcd/0 web-1 a.yaml:3:4 load[0] m6i.2xlarge etcd 3.5.21';
  assert.equal(maskFigures(text), text);
});

test('keeps the stored text of a test that was left out, and drops that of a deleted test', () => {
  const stored = '# full\na\n\nb\n\n# deleted\nc\n\n# short\nd\n';
  const recorded = new Map([
    ['new', ['# heading']],
    ['short', ['e']],
  ]);
  assert.equal(
    snapshotText(stored, recorded, ['full'], false),
    '# full\na\n\nb\n\n# short\ne\n\n# new\n\\# heading\n',
  );
});

test('a new figure changes a snapshot only without the mask, and a new word always does', () => {
  const stored = '# a\ntook 1 s\n';
  const after = (text: string, masksFigures: boolean): string =>
    snapshotText(stored, new Map([['a', [text]]]), [], masksFigures);
  assert.equal(after('took 2 s', true), stored);
  assert.equal(after('took 2 s', false), '# a\ntook 2 s\n');
  assert.equal(after('waited 2 s', true), '# a\nwaited 2 s\n');
});

test.run();
