import * as assert from 'node:assert/strict';
import { readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { suite } from 'uvu';
import { EXPERIMENT, withThreshold } from './scenarios.ts';
import { call, temporaryFolder } from './support.ts';

const test = suite('cli: advise');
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

interface Advice {
  readonly goals: ReadonlyArray<{
    readonly effects: ReadonlyArray<{
      readonly change: { readonly name: string; readonly set: readonly string[] };
      readonly verdict: string;
      readonly underConstants: readonly number[];
    }>;
  }>;
  readonly repeats: Readonly<Record<string, string>>;
}

test.after(remove);

test('advise recommends a faster disk, and notes the risk of fewer etcd members', async () => {
  const printed = await advise(file, '--seeds', '2', '--uncertainty', '2');
  assert.equal(printed.code, 0, printed.err);
  const advice = JSON.parse(readFileSync(join(folder, 'out', 'advice.json'), 'utf8')) as Advice;
  const [{ effects }] = advice.goals;
  const faster = effects.find(({ change }) => change.name.startsWith('faster disk class'));
  assert.ok(faster !== undefined);
  assert.equal(faster.verdict, 'better');
  assert.equal(faster.underConstants.length, 2);
  assert.ok(faster.underConstants.every((change) => change < 0));
  assert.match(printed.out, /^ +Best: +faster disk class/m);
  const details = await advise(file, '--seeds', '2', '--uncertainty', '2', '--details');
  assert.match(details.out, /two fewer etcd members: 1 .* no member may fail/);
  // The printed `compare` command applies this change.
  assert.match(advice.repeats[faster.change.name], /@etcd\.disk\.fsync\.profile=gp3/);
});

test('advise prints Markdown and rejects an experiment file', async () => {
  const printed = await advise(file, '--seeds', '2', '--uncertainty', '0', '-o', 'markdown');
  assert.match(printed.out, /^## small: recommended changes\n/);
  assert.match(printed.out, /\| change \|/);
  const experiment = join(folder, 'experiment.yaml');
  writeFileSync(experiment, EXPERIMENT);
  const refused = await advise(experiment);
  assert.equal(refused.code, 2);
  assert.match(refused.err, /WT8042 .*advise needs a scenario/);
});

test.run();
