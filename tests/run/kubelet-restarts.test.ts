/** Tests kubelet restarts on a registered node: what state remains and what work is redone. */

import * as assert from 'node:assert/strict';
import { suite } from 'uvu';
import { countOf } from '../../engine/metrics/index.ts';
import type { Lease, Node } from '../../spec/objects/index.ts';
import { clusterOf, type Ended, pods, simulate, type Value } from './kubernetes-support.ts';

const test = suite('run: kubelets that begin again');

function run(faults: readonly Value[], horizon: string, more: Value = {}): Ended {
  const nodeGroups = [{ name: 'worker', count: 1 }];
  return simulate(clusterOf({ nodeGroups, ...more }, { horizon, faults }));
}

function readyOf(ended: Ended): string {
  return (ended.objects('nodes')[0] as Node).status.conditions.ready;
}

function renewedS(ended: Ended): number {
  const leases = ended.objects('leases') as readonly Lease[];
  return (leases.find(({ holder }) => holder === 'worker-0')?.renewNs ?? 0) / 1e9;
}

function posts(ended: Ended, resource: string): number {
  return calls(ended, 'POST', resource);
}

function calls({ result }: Ended, verb: string, resource: string): number {
  return countOf(
    result.metrics.counters,
    'apiserver_request_total',
    (labels) => labels.verb === verb && labels.resource === resource,
  );
}

// Killed at 5 s, started by systemd at 15 s, at work 0.5 to 1.5 s later.
test('A new kubelet has its certificate and its network: it registers, and stays Ready.', () => {
  const faults = [{ at: '5s', kill: 'kubelet/worker-0' }];
  const ended = run(faults, '17s');
  assert.ok(renewedS(ended) > 15);
  assert.equal(readyOf(ended), 'True');
  assert.equal(posts(ended, 'nodes'), 1);
  assert.equal(posts(run(faults, '40s'), 'certificatesigningrequests'), 0);
});

test('A new kubelet says at once what is wrong with its node, and what is well again.', () => {
  const kill = { at: '20s', kill: 'kubelet/worker-0' };
  assert.equal(readyOf(run([kill, { at: '22s', cniDown: 'node/worker-0' }], '32s')), 'False');
  const over = { at: '2s', cniDown: 'node/worker-0', for: '20s' };
  assert.equal(readyOf(run([kill, over], '32s')), 'True');
});

test('A kubelet that is killed while it tries to register stays away.', () => {
  const faults = [
    { at: '2s', partition: [['node/worker-0'], ['everything']], for: '20s' },
    { at: '3s', kill: 'kubelet/worker-0' },
    { at: '18s', kill: 'kubelet/worker-0', for: '60s' },
  ];
  assert.ok(renewedS(run(faults, '75s')) < 3);
  assert.ok(renewedS(run(faults, '85s')) > 78);
});

test('A machine that boots again has its certificate, and no second kube-proxy.', () => {
  const watches = ({ result }: Ended) =>
    result.metrics.levels
      .find(({ name, labels }) => name.endsWith('longrunning_requests') && labels.verb === 'WATCH')
      ?.perSegment.at(-1)?.last ?? 0;
  const ended = run([{ at: '5s', kill: 'node/worker-0', for: '2s' }], '50s');
  // Nobody has closed the old watches of its pods and of its Node.
  assert.equal(watches(ended) - watches(run([], '50s')), 2);
  assert.equal(posts(ended, 'certificatesigningrequests'), 0);
});

// Crashes at 2 s: restarted at once, after 10 s, after 20 s; the fault is over before the next.
test('Restarts of containers count on with a new kubelet, and a boot is one more.', () => {
  const objects = [{ kind: 'Deployment', name: 'web', replicas: 1 }];
  const loop = { at: '2s', crashLoop: 'web', for: '30s' };
  const restartsWith = (...more: readonly Value[]) =>
    pods(run([loop, ...more], '120s', { objects }))[0].status.restarts;
  const before = restartsWith();
  assert.ok(before >= 2);
  const once = { at: '100s', crashLoop: 'web', for: '1ms' };
  assert.equal(restartsWith({ at: '70s', kill: 'kubelet/worker-0' }, once), before + 1);
  assert.equal(restartsWith({ at: '70s', kill: 'node/worker-0', for: '2s' }), before + 1);
});

// Before 1.35 a list is a request of its own. On each of two nodes three pods, with two Secrets, a
// ConfigMap and the root certificate.
test('A new kubelet lists what its pods mount, and asks for each its token and its status.', () => {
  const template = { secrets: 2, configMaps: 1 };
  const more = {
    version: '1.34',
    nodeGroups: [{ name: 'worker', count: 2 }],
    objects: [{ kind: 'Deployment', name: 'web', replicas: 6, template }],
  };
  const faults = [0, 1].map((i) => ({ at: '5s', kill: `kubelet/worker-${i}` }));
  const [ended, calm] = [run(faults, '20s', more), run([], '20s', more)];
  const added = (verb: string, of: string) => calls(ended, verb, of) - calls(calm, verb, of);
  assert.deepEqual([added('LIST', 'secrets'), added('LIST', 'configmaps')], [4, 4]);
  assert.deepEqual([added('POST', 'serviceaccounts'), added('GET', 'pods')], [6, 6]);
  assert.equal(added('PATCH', 'pods'), 0);
});

// It crashes at 2 s and 4 s, and waits for 10 s when its kubelet ends.
test('A new kubelet knows no back-off: it starts the container that waited, and counts it.', () => {
  const objects = [{ kind: 'Deployment', name: 'web', replicas: 1 }];
  const faults = [
    { at: '2s', crashLoop: 'web', for: '6s' },
    { at: '10s', kill: 'kubelet/worker-0' },
  ];
  const statusAt = (horizon: string) => pods(run(faults, horizon, { objects }))[0].status;
  const [before, after] = [statusAt('19s'), statusAt('26s')];
  assert.deepEqual([before.restarts, before.reason], [1, 'CrashLoopBackOff']);
  assert.deepEqual([after.restarts, after.reason, after.ready], [2, '', true]);
});

test('A new kubelet does not heal a container that its liveness probe keeps killing.', () => {
  const livenessProbe = { periodSeconds: 1 };
  const spec = { containers: [{ name: 'app', livenessProbe, readinessProbe: {} }] };
  const load = [{ name: 'web', create: { kind: 'Pod', template: { readyAfter: '30s', spec } } }];
  const [{ status }] = pods(run([{ at: '30s', kill: 'kubelet/worker-0' }], '80s', { load }));
  assert.equal(status.ready, false);
  // Without a readiness probe it is ready until it is killed, 40 s after the new kubelet came.
  const patient = {
    containers: [{ name: 'app', livenessProbe: { ...livenessProbe, failureThreshold: 40 } }],
  };
  const slow = [
    { name: 'web', create: { kind: 'Pod', template: { readyAfter: '99s', spec: patient } } },
  ];
  const ended = run([{ at: '5s', kill: 'kubelet/worker-0' }], '70s', { load: slow });
  assert.equal(pods(ended)[0].status.restarts, 1);
});

test('A machine that boots again lists services twice, and its kube-proxy their endpoints.', () => {
  const lists = (faults: readonly Value[]) => {
    const ended = run(faults, '50s', { version: '1.34' });
    return ['services', 'endpointslices'].map((resource) => calls(ended, 'LIST', resource));
  };
  assert.deepEqual(lists([]), [0, 0]);
  assert.deepEqual(lists([{ at: '5s', kill: 'node/worker-0', for: '2s' }]), [2, 1]);
});

for (const pause of ['node/worker-0', 'kubelet/worker-0']) {
  test(`After a pause of ${pause} nothing begins anew: what waited goes on at once.`, () => {
    const load = [{ name: 'web', start: '10s', create: { name: 'web', replicas: 1 } }];
    const at = (horizon: string) => run([{ at: '5s', pause, for: '70s' }], horizon, { load });
    const during = at('74s');
    assert.deepEqual([readyOf(during), pods(during)[0].status.phase], ['Unknown', 'Pending']);
    const after = at('79s');
    assert.deepEqual([readyOf(after), pods(after)[0].status.phase], ['True', 'Running']);
    assert.equal(posts(after, 'nodes'), 0);
  });
}

test('Pods that are started anew after a boot are among the running pods of their kubelet.', () => {
  const objects = [{ kind: 'Deployment', name: 'web', replicas: 2 }];
  const { result } = run([{ at: '5s', kill: 'node/worker-0', for: '2s' }], '30s', { objects });
  const running = result.metrics.levels.find(({ name }) => name === 'kubelet_running_pods');
  assert.equal(running?.perSegment.at(-1)?.last, 2);
});

test.run();
