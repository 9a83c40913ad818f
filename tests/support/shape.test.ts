import * as assert from 'node:assert/strict';
import { suite } from 'uvu';
import { above, assertShape, between, including, lacking, type Shape } from './shape.ts';

const test = suite('support: shapes');

interface Sample {
  readonly count: number;
  readonly items: readonly { readonly name: string }[];
  readonly absent?: readonly string[];
}

const SAMPLE: Sample = { count: 2, items: [{ name: 'a' }, { name: 'b' }] };

test('a shape can leave members out', () => {
  assertShape(SAMPLE, { count: between(2, 2), items: including({ name: 'b' }), absent: undefined });
  assertShape(SAMPLE, { count: above(1), items: lacking({ name: 'c' }) });
});

test('a wrong value, a longer list and a check of an absent member fail', () => {
  const wrong: Shape<Sample>[] = [
    { count: 3 },
    { count: above(2) },
    { count: between(0, 1) },
    { count: between(3, 4) },
    { items: [{ name: 'a' }] },
    { items: [{ name: 'b' }, { name: 'a' }] },
    { items: including({ name: 'a' }, { name: 'c' }) },
    { items: lacking({ name: 'a' }) },
    { absent: [] },
    { absent: lacking('a') },
  ];
  for (const shape of wrong) assert.throws(() => assertShape(SAMPLE, shape), assert.AssertionError);
});

test.run();
