/** Tests `wavetank postmortem` on the bundled incident. */
import * as assert from 'node:assert/strict';
import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { suite } from 'uvu';
import { call, ROOT, temporaryFolder } from '../cli/support.ts';
import { assertRefused } from '../cli/typed-answers.ts';
import { wordingOf } from '../support/wording.ts';

const test = suite('postmortem: command');
const { record, assertSnapshot } = wordingOf(test, import.meta.url);

const INCIDENT = join(ROOT, 'examples/prometheus/incident.txt');

test('without a scenario, postmortem calibrates one and finds the fault', async () => {
  const { path, remove } = temporaryFolder();
  const file = join(path, 'incident.yaml');
  try {
    const source = ['--from-prometheus', INCIDENT, '--out', file];
    const faults = ['--fault', 'member down', '--jobs', '1'];
    const { code, out, err } = await call(['postmortem', ...source, ...faults, '-o', 'json']);
    assert.equal(code, 0, err);
    const { incident, verdict, candidates } = JSON.parse(out);
    // The leader was down from 00:00:40 to 00:00:50; the others caught up until 00:00:55.
    assert.deepEqual(incident, { from: '2025-01-01T00:00:40Z', to: '2025-01-01T00:00:55Z' });
    assert.equal(verdict, 'found');
    assert.equal(candidates[0].fault, 'member down: etcd/leader');
    assert.equal(candidates.length, 2);
    assert.match(readFileSync(file, 'utf8'), /members: 3/);
  } finally {
    remove();
  }
});

test('the error for an unknown --fault lists the valid faults', async () => {
  const scenario = join(ROOT, 'examples/prometheus/incident.yaml');
  const source = ['--from-prometheus', INCIDENT, '--fault', 'earthquake'];
  record(assertRefused(await call(['postmortem', scenario, ...source]), 2, 'WT8060'));
});

test('the wording matches its snapshot', assertSnapshot);

test.run();
