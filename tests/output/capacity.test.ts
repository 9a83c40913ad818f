import * as assert from 'node:assert/strict';
import { suite } from 'uvu';
import { markdownText } from '../../src/output/render/markdown.ts';
import { capacityAnswer } from '../../src/questions/plan/capacity/answer.ts';
import type { CapacityAnswer } from '../../src/questions/plan/capacity/result.ts';

const test = suite('output: capacity');

function reportOf(bottleneck: string, next: string, good = '', more = {}): string {
  const answer: CapacityAnswer = {
    row: {
      path: 'etcd.members',
      also: '',
      good,
      bad: '',
      low: '',
      high: '',
      samples: 0,
      bottleneck,
      next,
      decidedBy: '',
    },
    descending: false,
    undecided: 0,
    samplesWithout: 0,
    ends: [],
    missingPods: 0,
    margins: [],
    headroom: [],
    decidedBy: null,
    ...more,
  };
  const findings = { name: 'x', command: 'x', answers: [answer], constants: {}, plot: [] };
  return markdownText(capacityAnswer(findings));
}

test('the capacity report names the bottleneck and the next resource only if known', () => {
  const undecided = reportOf('', '');
  assert.match(undecided, /inconclusive, no value is proven to pass/);
  assert.doesNotMatch(undecided, /Bottleneck/);
  assert.match(reportOf('a (cpu)', ''), /Bottleneck: a \(cpu\)(?![\s\S]*Next)/);
  assert.match(reportOf('a (cpu)', 'b (disk)'), /Bottleneck: a \(cpu\)[\s\S]*Next: b \(disk\)/);
});

test('says that a busier resource fails no threshold only if some value passed', () => {
  const bottlenecks = [
    { kind: 'memory', name: 'a', used: 0.96, atMost: false },
    { kind: 'cpu', name: 'b', used: 1, atMost: false },
  ];
  assert.match(reportOf('a', 'b', '3', { bottlenecks }), /Next: .*, but no threshold fails/);
  assert.doesNotMatch(reportOf('a', 'b', '', { bottlenecks }), /no threshold fails/);
});

test.run();
