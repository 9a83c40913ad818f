import * as assert from 'node:assert/strict';
import { suite } from 'uvu';
import { importText, list, node, scenarioOf } from './dumps.ts';

const test = suite('import: CRDs');

const text = { type: 'string', description: 'Größe' };
const schema = {
  openAPIV3Schema: {
    type: 'object',
    properties: { name: text, tags: { type: 'array', items: text } },
  },
};
const BYTES = Buffer.byteLength(JSON.stringify(schema));

function crd(kind: string, group: string, spec: object): object {
  const metadata = { name: `${kind}.${group}` };
  return { kind: 'CustomResourceDefinition', metadata, spec: { group, names: { kind }, ...spec } };
}

const crdsOf = (...items: object[]) =>
  scenarioOf(importText(list([node('n'), ...items]))).apiServer.crds;

test('the number, versions and schemas of CRDs reach the scenario', () => {
  const one = { versions: [{ name: 'v1', schema }] };
  const two = { versions: [...one.versions, { name: 'v2', schema }] };
  assert.deepEqual(
    crdsOf(crd('A', 'a.example', one), crd('B', 'a.example', one), crd('C', 'a.example', two)),
    { count: 3, versions: 4, schemaBytes: 4 * BYTES, schemaFields: 16 },
  );
});

test('a v1beta1 CRD has one schema for all its versions', () => {
  const old = crd('A', 'a.example', { validation: schema, versions: [{}, {}] });
  assert.deepEqual(crdsOf(old), { count: 1, versions: 2, schemaBytes: 2 * BYTES, schemaFields: 8 });
});

test('a malformed CRD is refused, and a dump without CRDs has none', () => {
  assert.equal(crdsOf(crd('A', '', { versions: 'v1' })), undefined);
  assert.equal(crdsOf(), undefined);
});

test.run();
