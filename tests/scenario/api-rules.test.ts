/** The validation rules, against the recorded answers of kube-apiserver. */
import * as assert from 'node:assert/strict';
import { readFileSync } from 'node:fs';
import { parse } from 'csv-parse/sync';
import { suite } from 'uvu';
import { apiRefusals } from '../../src/scenario/api-rules/refusals.ts';
import { refusalCases } from '../../validation/api-server/refusal-cases.ts';

const test = suite('scenario: API rules');
const ANSWERS = new URL('../../validation/api-server/data/refusals.csv', import.meta.url);

test('refuses exactly the writes that kube-apiserver 1.34 refused', () => {
  const rows: Record<string, string>[] = parse(readFileSync(ANSWERS), { columns: true });
  assert.deepEqual(
    refusalCases().map((one) => `${one.kind} ${one.name}: ${apiRefusals(one).length > 0}`),
    rows.map(({ kind, name, code }) => `${kind} ${name}: ${Number(code) >= 400}`),
  );
});

test('reports a manifest of the wrong shape without throwing', () => {
  for (const kind of new Set(refusalCases().map((one) => one.kind))) {
    for (const spec of [null, 'text', [1], { containers: [null, 3], template: [], ports: {} }]) {
      const manifest = { metadata: spec, spec, data: spec };
      assert.equal(apiRefusals({ kind, manifest, stored: {} })[0].field, 'metadata.name');
    }
  }
});

test.run();
