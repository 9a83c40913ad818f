/** Tests that kubelets keep no watch on an immutable Secret. */
import * as assert from 'node:assert/strict';
import { suite } from 'uvu';
import { runFields } from '../../support/reports.ts';

const test = suite('node/immutable objects');

const WEB = `kind: DaemonSet, name: web, namespace: default, template: { spec: { containers: [{ name: a }], volumes: [{ name: v, secret: { secretName: key } }] } }`;

/** Runs one pod on each of four nodes, and returns the watches that are open at the end. */
function watches(immutable: boolean, isInitial: boolean): number {
  const { metrics } = runFields(`
horizon: 10s
kubernetes:
  nodeGroups: [{ name: node, count: 4 }]
  objects: [{ kind: Secret, name: key, immutable: ${immutable} }, ${isInitial ? `{ ${WEB} }` : ''}]
  load: [${isInitial ? '' : `{ name: web, create: { ${WEB} } }`}]`);
  return metrics.levels.find(({ name }) => name === 'apiserver_longrunning_requests')!.perSegment[0]
    .last;
}

for (const isInitial of [true, false]) {
  test(`each node of ${isInitial ? 'an initial' : 'a new'} pod saves one watch`, () => {
    assert.equal(watches(false, isInitial) - watches(true, isInitial), 4);
  });
}

test.run();
