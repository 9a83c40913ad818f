/** A gap widens the margin of every plan, so a complete scrape must not get one. */
import * as assert from 'node:assert/strict';
import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { gunzipSync } from 'node:zlib';
import { suite } from 'uvu';
import { observe } from '../../src/import/prometheus/observe.ts';
import { ROOT } from '../tidy/sources.ts';

const test = suite('import: scrapes of a real control plane');
const CAPTURE = join(ROOT, 'validation/own-cluster/data/batch-30');

function scrape(name: string) {
  return { name, text: gunzipSync(readFileSync(join(CAPTURE, `${name}.txt.gz`))).toString() };
}

test('they give no gap, although client-go exports a TTL of +Inf', () => {
  const inputs = ['apiserver', 'controller-manager', 'scheduler', 'etcd'].flatMap((component) =>
    ['before', 'after'].map((time) => scrape(`${component}-${time}`)),
  );
  assert.match(inputs[0].text, /^rest_client_exec_plugin_ttl_seconds \+Inf$/m);
  const { observation, notes } = observe(inputs, { elapsedSeconds: 100 });
  assert.ok(observation !== null);
  assert.deepEqual(notes.gaps, []);
});

test.run();
