import * as assert from 'node:assert/strict';
import { readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { suite } from 'uvu';
import { bestOf } from '../../src/cases/advise/effects.ts';
import type { Advice } from '../../src/cases/advise/result.ts';
import { assertShape, including } from '../support/shape.ts';
import { wordingOf } from '../support/wording.ts';
import { answerText } from './answer-text.ts';
import { EXPERIMENT, withThreshold } from './scenarios.ts';
import { call, temporaryFolder } from './support.ts';
import { assertRefused } from './typed-answers.ts';

const test = suite('cli: advise');
const { record, assertSnapshot } = wordingOf(test, import.meta.url);
const { path: folder, remove } = temporaryFolder();
const file = join(folder, 'small.yaml');
const text = withThreshold('mean < 50ms')
  .replace('3s', '500ms')
  .replace('warmup: 1s', 'warmup: 0s')
  .replace(/fsync: .* } }/, 'fsync: { constant: 10ms } }');
writeFileSync(file, text);

function advise(from: string, ...more: string[]) {
  return call(['advise', from, '--out', join(folder, 'out'), '--jobs', '1', ...more]);
}

test.after(remove);

test('advise recommends a faster disk, and notes the risk of fewer etcd members', async () => {
  const printed = await advise(file, '--seeds', '2', '--uncertainty', '2');
  assert.equal(printed.code, 0, printed.err);
  const advice = JSON.parse(readFileSync(join(folder, 'out', 'advice.json'), 'utf8')) as Advice;
  const [{ effects }] = advice.goals;
  const faster = effects.find(({ change }) => change.set.includes('etcd.disk.fsync.profile=gp3'));
  assert.ok(faster !== undefined);
  assert.equal(faster.verdict, 'better');
  assert.equal(faster.underConstants.length, 2);
  assert.ok(faster.underConstants.every((change) => change < 0));
  assert.equal(
    effects.find(({ change }) => !change.lessSafe),
    faster,
  );
  assertShape(effects, including({ change: { set: including('etcd.members=1'), lessSafe: true } }));
  record(answerText(printed));
  const details = await advise(file, '--seeds', '2', '--uncertainty', '2', '--details');
  assert.ok(details.out.includes(effects.find(({ change }) => change.lessSafe)!.change.but));
  // The printed `compare` command applies this change.
  assert.match(advice.repeats[faster.change.name], /@etcd\.disk\.fsync\.profile=gp3/);
});

test('by default, advise adds seeds while another change could be the best', async () => {
  const noisy = 'etcd.disk.fsync={ lognormal: { p50: 1ms, p99: 200ms } }';
  const { seeds } = JSON.parse((await advise(file, '-s', noisy, '-o', 'json')).out) as Advice;
  assert.equal(seeds, 5);
});

test('by default, advise samples the constants only for a best change that gains little', async () => {
  async function provenGains(...flags: string[]) {
    const printed = await advise(file, '-s', 'disk=1ms', '-s', 'rtt=4ms', ...flags, '-o', 'json');
    const { samples, goals } = JSON.parse(printed.out) as Advice;
    const sampled = goals[0].effects.filter(({ underConstants }) => underConstants.length > 0);
    assert.deepEqual([samples, sampled], [8, [bestOf(goals[0].effects)]]);
    return goals[0].effects.filter(({ verdict }) => verdict === 'better').length;
  }
  assert.equal(await provenGains(), 1);
  // With seeds for every change, one that is less safe proves a gain too.
  assert.ok((await provenGains('--seeds', '3')) > 1);
});

test('advise prints Markdown and rejects an experiment file', async () => {
  const printed = await advise(file, '--seeds', '2', '--uncertainty', '0', '-o', 'markdown');
  assert.match(printed.out, /^## small: .*^\| --- /ms);
  const experiment = join(folder, 'experiment.yaml');
  writeFileSync(experiment, EXPERIMENT);
  record(assertRefused(await advise(experiment), 2, 'WT8042'));
});

test('the wording matches its snapshot', assertSnapshot);

test.run();
