/** Tests that a long run keeps only current state in memory, not history. */
import * as assert from 'node:assert/strict';
import { setFlagsFromString } from 'node:v8';
import { runInNewContext } from 'node:vm';
import { suite } from 'uvu';
import { createRun } from '../../src/run/create-run.ts';
import { clusterOf } from './kubernetes-support.ts';

const test = suite('run: memory');
setFlagsFromString('--expose-gc');
const collect = runInNewContext('gc') as () => void;

/** Returns the live heap size in MB. */
function heap(): number {
  collect();
  return process.memoryUsage().heapUsed / 1e6;
}

test('the heap grows by under 8 bytes per event in 40 minutes of requests and faults', () => {
  const cluster = {
    // The default Event TTL is one hour.
    kubeAPIServer: { extraArgs: { 'event-ttl': '60s' } },
    nodeGroups: [{ name: 'worker', count: 3 }],
    objects: [
      { kind: 'Deployment', name: 'web', replicas: 4, service: 'ClusterIP' },
      { kind: 'ConfigMap', name: 'settings', copies: 20 },
    ],
    load: [
      { name: 'reads', requests: { verb: 'list', resource: 'pods', rate: '10/s' } },
      { name: 'writes', requests: { verb: 'update', resource: 'configmaps', rate: '10/s' } },
    ],
  };
  const every = { every: '2m', times: 1000 };
  const faults = [
    { at: '40s', kill: 'kube-apiserver/0', for: '1s', ...every },
    { at: '60s', kill: 'kubelet/worker-0', for: '5s', ...every },
    { at: '80s', kill: 'kube-proxy/worker-1', for: '5s', ...every },
    { at: '100s', partition: [['nodes'], ['control-plane/0']], for: '5s', ...every },
  ];
  const horizonS = 2400;
  const common = { horizon: `${horizonS}s`, seriesInterval: '10m', faults };
  const run = createRun(clusterOf(cluster, common), { seed: 'memory' });
  const marks: { readonly megabytes: number; readonly events: number }[] = [];
  const mark = () => marks.push({ megabytes: heap(), events: run.progress().eventCount });
  while (!run.advance(20_000)) {
    const half = Math.floor((run.progress().nowNs / 1e9 / horizonS) * 2);
    if (half > marks.length) mark();
  }
  mark();
  const [half, end] = marks;
  const grownBytes = (end.megabytes - half.megabytes) * 1e6;
  const perEvent = grownBytes / (end.events - half.events);
  // Recorded metrics grow a little. An array with one entry per event would add 8 bytes each.
  assert.ok(perEvent < 8, `${perEvent} bytes an event, ${JSON.stringify(marks)}`);
});

test.run();
