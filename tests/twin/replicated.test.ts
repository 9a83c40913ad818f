/** Tests the parts of the rig for replicated control planes that need no real program. */
import * as assert from 'node:assert/strict';
import { suite } from 'uvu';
import type { Plain } from '../../scripts/fuzz-draw.ts';
import { compare, differences } from '../../validation/twin/compare.ts';
import { draw } from '../../validation/twin/replicated/draw.ts';
import { observationOf } from '../../validation/twin/replicated/harm.ts';
import { scenarioRefusals } from '../../validation/twin/replicated/limits.ts';
import { resolved } from '../../validation/twin/trial.ts';
import { assertNames } from '../support/names.ts';

const test = suite('twin: replicated control planes');

test('a hang is judged if either side exceeds 5 s', () => {
  const runs = (longestS: number) => [
    observationOf({
      loads: [{ name: 'reads', failures: 0, longestS }],
      leasesLost: 0,
      nodesLost: 0,
    }),
  ];
  const differs = (realS: number, simulatedS: number): boolean =>
    differences(compare(runs(realS), runs(simulatedS))).length > 0;
  assert.deepEqual([differs(0.1, 4.9), differs(40, 59)], [false, false]);
  assert.deepEqual([differs(3, 5.1), differs(5.1, 3), differs(40, 26)], [true, true, true]);
});

test('no drawn scenario is refused', () => {
  for (let i = 0; i < 20; i++) assert.deepEqual(scenarioRefusals(resolved(draw(`test-${i}`))), []);
});

test('a fault that the rig would not reproduce is refused by its name', () => {
  const faults: Plain[] = [
    { name: 'needs-probes', pause: 'kube-apiserver/1', for: '80s' },
    { name: 'behind-proxy', partition: [['nodes/far'], ['control-plane/1']] },
    { name: 'new-machine', restart: 'control-plane/all', strategy: 'replace' },
    { name: 'node-crash', kill: 'nodes/far' },
  ].map((fault) => ({ at: '1s', ...fault }));
  const reasons = scenarioRefusals(resolved({ ...draw('test-1'), faults }));
  assertNames(reasons.join('\n'), ...faults.map(({ name }) => String(name)));
});

test.run();
