import * as assert from 'node:assert/strict';
import { writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { suite } from 'uvu';
import { GOOD } from './scenarios.ts';
import { call, temporaryFolder } from './support.ts';

const test = suite('cli: review');
const { path: folder, remove } = temporaryFolder();
const file = join(folder, 'small.yaml');
writeFileSync(file, GOOD.replace('100/s', '20/s'));

test.after(remove);

interface Review {
  readonly kind: string;
  readonly faults: ReadonlyArray<{
    readonly fault: { readonly name: string };
    readonly cost: { readonly lostAtEnd: number };
    readonly repeat: string;
  }>;
  readonly fewer: { readonly steps: ReadonlyArray<{ readonly holds: boolean }> } | null;
}

function review(...more: string[]) {
  return call(['review', file, '--out', join(folder, 'out'), '--jobs', '1', ...more]);
}

test('one etcd member is a single point of failure, and three survive a leader crash', async () => {
  const three = await review('-o', 'json');
  assert.equal(three.code, 0, three.err);
  const { kind, faults, fewer } = JSON.parse(three.out) as Review;
  assert.equal(kind, 'wavetank/review/v1');
  const killed = faults.find(({ fault }) => fault.name === 'etcd leader crashes');
  assert.equal(killed?.cost.lostAtEnd, 0);
  assert.match(killed?.repeat, /^npx wavetank run .*kill: etcd\/leader/);
  assert.ok(fewer?.steps[0].holds);
  const one = await review('-s', 'etcd.members=1', '--mended', '1h');
  assert.match(one.out, /^\d+ single points? of failure.*recovery time (1\.00 h|60\.0 min)/s);
  assert.match(
    one.out,
    /✗ etcd leader crashes: 100 % of requests fail until the fault is repaired/,
  );
  assert.match(one.out, /^ +Host down: +✗ there is only one host/m);
  assert.match(one.out, /^ +etcd quota: /m);
});

test.run();
