/** Tests kubelet restarts on a registered node: what state remains and what work is redone. */

import * as assert from 'node:assert/strict';
import { suite } from 'uvu';
import { countOf } from '../../engine/metrics/index.ts';
import type { Lease, Node } from '../../spec/objects/index.ts';
import { clusterOf, type Ended, pods, simulate, type Value } from './kubernetes-support.ts';

const test = suite('run: kubelet restarts');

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

// The kubelet is killed at 5 s, restarted by systemd at 15 s, and running 0.5 to 1.5 s later.
test('a restarted kubelet registers without a new certificate, and the node stays Ready', () => {
  const faults = [{ at: '5s', kill: 'kubelet/worker-0' }];
  const ended = run(faults, '17s');
  assert.ok(renewedS(ended) > 15);
  assert.equal(readyOf(ended), 'True');
  assert.equal(posts(ended, 'nodes'), 1);
  assert.equal(posts(run(faults, '40s'), 'certificatesigningrequests'), 0);
});

test('a restarted kubelet immediately reports the current node condition', () => {
  const kill = { at: '20s', kill: 'kubelet/worker-0' };
  assert.equal(readyOf(run([kill, { at: '22s', cniDown: 'node/worker-0' }], '32s')), 'False');
  const over = { at: '2s', cniDown: 'node/worker-0', for: '20s' };
  assert.equal(readyOf(run([kill, over], '32s')), 'True');
});

test('a kubelet killed during registration renews no Lease until it restarts', () => {
  const faults = [
    { at: '2s', partition: [['node/worker-0'], ['everything']], for: '20s' },
    { at: '3s', kill: 'kubelet/worker-0' },
    { at: '18s', kill: 'kubelet/worker-0', for: '60s' },
  ];
  assert.ok(renewedS(run(faults, '75s')) < 3);
  assert.ok(renewedS(run(faults, '85s')) > 78);
});

test('a rebooted node reuses its certificate and does not duplicate kube-proxy watches', () => {
  const watches = ({ result }: Ended) =>
    result.metrics.levels
      .find(({ name, labels }) => name.endsWith('longrunning_requests') && labels.verb === 'WATCH')
      ?.perSegment.at(-1)?.last ?? 0;
  const ended = run([{ at: '5s', kill: 'node/worker-0', for: '2s' }], '50s');
  // The old kubelet's Pod and Node watches are still open on the server.
  assert.equal(watches(ended) - watches(run([], '50s')), 2);
  assert.equal(posts(ended, 'certificatesigningrequests'), 0);
});

// Crashes begin at 2 s, with back-offs of 0, 10 and 20 s. The fault ends before the next crash.
test('container restart counts survive a kubelet restart, and a reboot adds one', () => {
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

// Before 1.35, informers send a separate LIST. Each of two nodes has three pods, which mount two
// Secrets, a ConfigMap and the root CA ConfigMap.
test('a restarted kubelet lists mounted objects, and fetches each pod and its token', () => {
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

// The container crashes at 2 s and 4 s. It is in a 10 s back-off when the kubelet is killed.
test('a kubelet restart clears CrashLoopBackOff and counts the container restart', () => {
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

test('a container keeps failing its liveness probe after a kubelet restart', () => {
  const livenessProbe = { periodSeconds: 1 };
  const spec = { containers: [{ name: 'app', livenessProbe, readinessProbe: {} }] };
  const load = [{ name: 'web', create: { kind: 'Pod', template: { readyAfter: '30s', spec } } }];
  const [{ status }] = pods(run([{ at: '30s', kill: 'kubelet/worker-0' }], '80s', { load }));
  assert.equal(status.ready, false);
  // Without a readiness probe, the pod is ready until it is killed 40 s after the kubelet restart.
  const patient = {
    containers: [{ name: 'app', livenessProbe: { ...livenessProbe, failureThreshold: 40 } }],
  };
  const slow = [
    { name: 'web', create: { kind: 'Pod', template: { readyAfter: '99s', spec: patient } } },
  ];
  const ended = run([{ at: '5s', kill: 'kubelet/worker-0' }], '70s', { load: slow });
  assert.equal(pods(ended)[0].status.restarts, 1);
});

test('a rebooted node lists Services twice and EndpointSlices once', () => {
  const lists = (faults: readonly Value[]) => {
    const ended = run(faults, '50s', { version: '1.34' });
    return ['services', 'endpointslices'].map((resource) => calls(ended, 'LIST', resource));
  };
  assert.deepEqual(lists([]), [0, 0]);
  assert.deepEqual(lists([{ at: '5s', kill: 'node/worker-0', for: '2s' }]), [2, 1]);
});

for (const pause of ['node/worker-0', 'kubelet/worker-0']) {
  test(`after a pause of ${pause}, pending work resumes without a new registration`, () => {
    const load = [{ name: 'web', start: '10s', create: { name: 'web', replicas: 1 } }];
    const at = (horizon: string) => run([{ at: '5s', pause, for: '70s' }], horizon, { load });
    const during = at('74s');
    assert.deepEqual([readyOf(during), pods(during)[0].status.phase], ['Unknown', 'Pending']);
    const after = at('79s');
    assert.deepEqual([readyOf(after), pods(after)[0].status.phase], ['True', 'Running']);
    assert.equal(posts(after, 'nodes'), 0);
  });
}

test('kubelet_running_pods counts pods that restart after a reboot', () => {
  const objects = [{ kind: 'Deployment', name: 'web', replicas: 2 }];
  const { result } = run([{ at: '5s', kill: 'node/worker-0', for: '2s' }], '30s', { objects });
  const running = result.metrics.levels.find(({ name }) => name === 'kubelet_running_pods');
  assert.equal(running?.perSegment.at(-1)?.last, 2);
});

test.run();
