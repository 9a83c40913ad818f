/** A webhook with a Service responds only while a ready pod is behind that Service. */
import * as assert from 'node:assert/strict';
import { suite } from 'uvu';
import { clusterOf, simulate } from './kubernetes-support.ts';

const test = suite('run: the Service of a webhook');

const STOP = { name: 'stop', start: '1s', scale: { target: 'policy/server', replicas: 0 } };
const RESUME = { name: 'resume', start: '5s', scale: { target: 'policy/server', replicas: 1 } };

/** What became of a Deployment that is created at 3 s. */
function webAfter(load: object[], fields = {}, faults: object[] = []) {
  const webhook = {
    name: 'guard',
    resources: ['pods'],
    verbs: ['create'],
    service: 'policy/server',
    ...fields,
  };
  const kubernetes = {
    nodeGroups: [{ name: 'worker', count: 2 }],
    kubeAPIServer: { webhooks: [webhook] },
    objects: [
      { name: 'server', namespace: 'policy', service: 'ClusterIP', nodes: ['worker-0'] },
      { kind: 'Namespace', name: 'default', labels: { guarded: 'yes' } },
    ],
    load: [...load, { name: 'web', start: '3s', create: { name: 'web', replicas: 2 } }],
  };
  const { result } = simulate(clusterOf(kubernetes, { horizon: '20s', faults }));
  const web = result.objects?.workloads.find(({ path }) => path === 'default/web');
  return { started: web?.started, obstacle: web?.obstacle?.name };
}

const RUNS = { started: 2, obstacle: undefined };
const REFUSED = { started: 0, obstacle: 'guard' };

test('pods are refused once the server is gone, unless the webhook fails open', () => {
  assert.deepEqual(webAfter([]), RUNS);
  assert.deepEqual(webAfter([STOP]), REFUSED);
  assert.deepEqual(webAfter([STOP], { failurePolicy: 'Ignore' }), RUNS);
});

test('the server comes back only if the webhook leaves out its namespace', () => {
  assert.deepEqual(webAfter([STOP, RESUME]), REFUSED);
  assert.deepEqual(webAfter([STOP, RESUME], { exceptNamespaces: ['policy'] }), RUNS);
});

test('selectors and the scope decide which pods are refused', () => {
  for (const [fields, expected] of [
    [{ namespaceSelector: 'guarded=yes' }, REFUSED],
    [{ namespaceSelector: '!guarded' }, RUNS],
    [{ objectSelector: 'app in (web)' }, REFUSED],
    [{ objectSelector: 'app!=web' }, RUNS],
    [{ scope: 'Cluster' }, RUNS],
  ] as const)
    assert.deepEqual(webAfter([STOP], fields), expected, JSON.stringify(fields));
});

test('a binding has no labels, so an object selector does not spare its pod', () => {
  assert.deepEqual(
    webAfter([STOP], { subresource: 'binding', objectSelector: 'app!=web' }),
    REFUSED,
  );
  assert.deepEqual(webAfter([STOP], { subresource: 'eviction' }), RUNS);
});

test('a server on a dead node does not respond, although its pod is still Ready', () => {
  assert.deepEqual(webAfter([], {}, [{ at: '1s', kill: 'node/worker-0' }]), REFUSED);
});

test.run();
