/** Tests how the what-if page describes differences. */
import * as assert from 'node:assert/strict';
import { suite } from 'uvu';
import type { HeadFigure } from '../../src/output/html/what-if.ts';
import { differenceOf } from '../../web/answer.ts';

const test = suite('what-if page: answer');

function figure(value: number, unit: HeadFigure['unit'], better: HeadFigure['better']): HeadFigure {
  return { name: '', value, text: '', unit, better, of: '' };
}

test('describes changes in durations, rates and percentages with suitable words', () => {
  const words = (now: HeadFigure, before: HeadFigure) => {
    const { words: said, tone } = differenceOf(now, before) ?? {};
    return `${said}, ${tone}`;
  };
  const time = (value: number) => figure(value, 's', 'lower');
  assert.equal(words(time(3), time(2)), '50 % longer, worse');
  assert.equal(words(time(1), time(2)), '50 % shorter, better');
  const rate = (value: number) => figure(value, '1/s', 'higher');
  assert.equal(words(rate(2), rate(5)), '60 % fewer, worse');
  assert.equal(words(rate(10), rate(5)), '2.0 times as many, better');
  assert.equal(words(rate(0), rate(5)), 'none, worse');
  const share = (value: number) => figure(value, 'ratio', 'higher');
  assert.equal(words(share(0.9), share(1)), '−10 points, worse');
  assert.equal(words(share(1), share(1)), 'as before, same');
});

test.run();
