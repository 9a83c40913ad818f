/**
 * Compares the memory of cached objects by kind: a real kube-apiserver's live heap with the
 * simulated server's use above an empty one. See `validation/api-server/README.md`.
 */
import * as assert from 'node:assert/strict';
import { suite } from 'uvu';
import type { RunResult } from '../../src/run/result.ts';
import { measuredRows } from '../support/measured.ts';
import { resultOf } from '../support/result-of.ts';

const test = suite('memory of cached objects');
const DATA = '../../validation/api-server/data/kinds-memory.csv';
/** With GOGC=100, the Go heap grows to twice its live size. */
const HEAP_GROWTH = 2;

function run(objects: string, rest = 'horizon: 1s', version = '1.34'): RunResult {
  return resultOf(`apiVersion: wavetank/v1alpha1
kind: Scenario
metadata: { name: memory }
${rest}
etcd: { version: "3.6", members: 1, extraArgs: { quota-backend-bytes: "8589934592" } }
kubernetes:
  version: "${version}"
  controlPlane: { replicas: 1, cores: 8, memory: 64GiB }
  objects: [${objects}]`);
}

/** Returns each process's resident bytes after one idle second. */
function residentBytes(objects: string): Map<string, number> {
  const found = new Map<string, number>();
  for (const { name, labels, perSegment } of run(objects).metrics.levels) {
    if (name !== 'wavetank_memory_resident_bytes') continue;
    found.set(labels.process, perSegment[perSegment.length - 1].last);
  }
  return found;
}

const empty = residentBytes('');

function grown(process: string, objects: string): number {
  return residentBytes(objects).get(process)! - empty.get(process)!;
}

test('API server memory for each object kind is within 35 % of a real server', () => {
  for (const row of measuredRows(new URL(DATA, import.meta.url))) {
    const { kind, objects, object_bytes } = row;
    const set = `{ kind: ${kind}, copies: ${objects}, size: ${object_bytes} }`;
    const aliveMb = grown('kube-apiserver/0', set) / HEAP_GROWTH / 1e6;
    const ratio = aliveMb / (Number(row.live_mb) - Number(row.live_before_mb));
    assert.ok(ratio > 0.65 && ratio < 1.35, `${set}: ${ratio}`);
  }
});

test('controllers cache only metadata of custom resources, but whole built-in objects', () => {
  const controllers = 'kube-controller-manager/0';
  const customMb = grown(controllers, '{ kind: CustomResource, copies: 500, size: 100kB }') / 1e6;
  const configMb = grown(controllers, '{ kind: ConfigMap, copies: 500, size: 100kB }') / 1e6;
  // 500 objects x 500 bytes of fields x 5 bytes of memory per byte. Each ConfigMap adds 99,500
  // bytes of data. A real controller manager's live heap grew by 0.4 and 54 MB.
  assert.equal(Math.round(100 * customMb), 125);
  assert.equal(Math.round(configMb), 51);
});

test('restarted controllers list only the metadata of custom resources', () => {
  const { metrics } = run(
    '{ kind: CustomResource, copies: 500, size: 100kB }',
    `horizon: 40s
faults: [{ name: death, at: 1s, kill: kube-controller-manager/0 }]`,
    // The last version in which controllers use LIST instead of streaming lists.
    '1.33',
  );
  const listed = metrics.tallies
    .filter(({ name, labels }) => name === 'apiserver_response_sizes' && labels.verb === 'LIST')
    .filter(({ labels }) => labels.resource === 'customresources')
    .flatMap(({ perSegment }) => perSegment.map(({ max }) => max));
  // 500 objects of 500 bytes plus 200 bytes of list overhead, compressed to 15 %.
  assert.deepEqual(listed, [37_530]);
});

test.run();
