import * as assert from 'node:assert/strict';
import { spawnSync } from 'node:child_process';
import { suite } from 'uvu';

const test = suite('bench');

const bench = (...args: string[]) =>
  spawnSync('npx', ['tsx', 'bench/index.ts', ...args], { encoding: 'utf8' });

test('what it does not know ends with exit code 2, before anything is measured', () => {
  const { status, stdout, stderr } = bench('--quick', 'etcdd');
  assert.equal(status, 2);
  assert.equal(stdout, '');
  assert.match(stderr, /'etcdd' is invalid.* etcd, cluster, cohorts, fidelity/);
});

test('files of a trace that are not there are told at once', () => {
  const { status, stderr } = bench('--nodes', 'gone.csv', '--trace', 'gone.csv');
  assert.equal(status, 2);
  assert.match(stderr, /there is no file 'gone\.csv'/);
});

test('the modules of a profile add up to the whole, and the API server is one of them', () => {
  const { status, stdout } = bench('--quick', 'modules');
  assert.equal(status, 0);
  const shares = new Map(
    [...stdout.matchAll(/^\| (.+) \| ([\d.]+) % \|/gm)].map(([, module, share]) => [
      module,
      +share,
    ]),
  );
  for (const module of ['models/apiserver', 'models/etcd', 'engine/core'])
    assert.ok(shares.has(module));
  shares.delete('all');
  // Each is rounded to a tenth.
  const sum = [...shares.values()].reduce((a, b) => a + b);
  assert.ok(Math.abs(sum - 100) <= 0.05 * shares.size, `${sum}`);
});

test.run();
