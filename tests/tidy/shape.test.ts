import * as assert from 'node:assert/strict';
import { suite } from 'uvu';
import * as shape from './shape.ts';
import { assertNone, type Finding, LAYERS, parse, type SourceFile, sources } from './sources.ts';

const test = suite('tidy: shape');

const all = sources();
const shipped = all.filter((file) => LAYERS.includes(file.path.split('/')[0]));

/** How many findings a check has for a text. */
function count(check: (file: SourceFile) => Finding[], text: string): number {
  return check(parse('engine/core/sample.ts', text)).length;
}

test('no line is longer than 100 columns', () => {
  assertNone(all.flatMap(shape.checkLineLength));
  assert.equal(count(shape.checkLineLength, `// ${'long '.repeat(20)}`), 1);
  assert.equal(count(shape.checkLineLength, `const x = '${'long '.repeat(20)}';`), 0);
});

test('every production file has a header comment', () => {
  assertNone(shipped.flatMap(shape.checkHeader));
  assert.equal(count(shape.checkHeader, "import x from 'y';\n/** Late. */"), 1);
});

test('code has no `any`, suppressed type checks or non-erasable TypeScript syntax', () => {
  assertNone(all.flatMap(shape.checkTypes));
  for (const text of [
    'let x: any;',
    'const x = y as any;',
    'enum A { b }',
    'namespace A {}',
    'class A { constructor(readonly x: number) {} }',
    `// @ts-${'ignore'}`,
  ])
    assert.equal(count(shape.checkTypes, text), 1, text);
});

test('production code has no mutable module-level state', () => {
  assertNone(shipped.flatMap(shape.checkState));
  for (const text of ['let x = 1;', 'export let x;', 'const m = new Map();', 'const a: X[] = [];'])
    assert.equal(count(shape.checkState, text), 1, text);
  for (const text of ['const x = 1;', "const m = new Map([['a', 1]]);", 'const a = [1];'])
    assert.equal(count(shape.checkState, text), 0, text);
});

test.run();
