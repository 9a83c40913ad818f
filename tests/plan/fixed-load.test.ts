/** Checks that the scale model leaves fixed loads and the calls of Deployments as they are. */
import * as assert from 'node:assert/strict';
import { suite } from 'uvu';
import { sizeControlPlane } from '../../src/index.ts';

const test = suite('scale model: fixed loads');

async function coresAt1000Nodes(more: string): Promise<number> {
  const text = `apiVersion: wavetank/v1alpha1
kind: Scenario
metadata: { name: fixed }
horizon: 30s
etcd: { members: 1 }
kubernetes: { production: false, nodeGroups: [{ name: worker, count: 10 }], grow: 100, ${more} }`;
  const { causes, isEstimate } = await sizeControlPlane(text, { estimate: true, hosts: 1 });
  assert.ok(isEstimate);
  return causes![0].cpu.total;
}

test('a fixed load and the calls of an operator cost the same at 100 times the nodes', async () => {
  const scrapes = '{ verb: scrape, rate: 1/s }';
  const load = `load: [{ name: a, fixed: true, requests: ${scrapes} }]`;
  const idle = await coresAt1000Nodes('');
  // A scrape of 50,000 lines takes 0.18 s. If it grew, it would take many cores.
  for (const more of [load, `agents: [{ name: a, kind: deployment, calls: [${scrapes}] }]`]) {
    const added = (await coresAt1000Nodes(more)) - idle;
    assert.ok(added > 0.1 && added < 0.3, `${more}: ${added}`);
  }
});

test.run();
