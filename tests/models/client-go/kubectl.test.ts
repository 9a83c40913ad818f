import assert from 'node:assert/strict';
import { suite } from 'uvu';
import { type KubectlOutcome, kubectl, kubectlClient } from '../../../models/client-go/index.ts';
import {
  type Deployment,
  type KubeObject,
  kubectlProblem,
  type MetaOptions,
  metaOf,
  NO_RESOURCES,
  type Node,
  type OwnerReference,
  PENDING,
  type Pod,
  type PodDisruptionBudget,
  type PodSpec,
  parseKubectl,
  type ResourceName,
  selectorOf,
} from '../../../spec/objects/index.ts';
import { type FakeCluster, fakeCluster } from '../../support/fake-cluster.ts';
import { status } from '../../support/fake-store.ts';
import { wordingOf } from '../../support/wording.ts';

const test = suite('kubectl');
const { record, assertSnapshot } = wordingOf(test, import.meta.url);
const S = 1e9;

function object(c: FakeCluster, resource: ResourceName, meta: MetaOptions): KubeObject {
  return { resource, meta: metaOf(c.uids, 0, meta), bytes: 1000, resourceVersion: 0 };
}

/** A pod spec with no resource requests and no grace period. */
const SPEC = { terminationGraceNs: 0, requests: NO_RESOURCES } as unknown as PodSpec;

function pod(c: FakeCluster, name: string, nodeName: string, owner?: OwnerReference): Pod {
  const owners = owner && [owner];
  const meta = metaOf(c.uids, 0, { name, namespace: 'default', labels: { app: 'web' }, owners });
  return {
    resource: 'pods',
    meta,
    bytes: 5000,
    resourceVersion: 0,
    spec: SPEC,
    nodeName,
    status: PENDING,
  };
}

function run(c: FakeCluster, command: string): { calls: string[]; outcome: KubectlOutcome } {
  const client = c.library.client(kubectlClient('kubectl', 'control-plane', ['kube-apiserver/0']));
  client.stop();
  const before = c.endpoint.calls.length;
  let outcome: KubectlOutcome | null = null;
  c.sim.spawn(
    'kubectl',
    kubectl(
      c.sim,
      client,
      command.split(' '),
      (o) => {
        outcome = o;
      },
      c.library,
    ),
  );
  c.run(c.sim.nowNs + 600 * S);
  assert.ok(outcome !== null, `${command} did not finish`);
  const calls = c.endpoint.calls.slice(before).map((call) => {
    const what = call.subresource ? `${call.resource}/${call.subresource}` : call.resource;
    const where = call.path ?? (call.namespace ? `in ${call.namespace}` : '');
    return `${call.verb} ${what} ${where}`.trim();
  });
  return { calls, outcome };
}

test('kubectl get uses consistent lists in pages of 500', () => {
  const c = fakeCluster();
  c.store.preload(Array.from({ length: 1001 }, (_, i) => pod(c, `p${i}`, 'n')));
  const { calls, outcome } = run(c, 'kubectl get pods -A');
  assert.deepEqual(calls, ['list pods', 'list pods', 'list pods']);
  assert.deepEqual(
    c.endpoint.calls.map((call) => [call.limit, call.consistency, call.continueAt]),
    [
      [500, 'consistent', undefined],
      [500, 'exact', 500],
      [500, 'exact', 1000],
    ],
  );
  assert.equal(outcome.bytes, 1001 * 5000 + 3 * 200);
});

test('get all lists ten resources, and get with a name sends a GET', () => {
  const c = fakeCluster();
  assert.equal(run(c, 'get all -n web').calls.length, 10);
  assert.deepEqual(run(c, 'get po/a -n web').calls, ['get pods web/a']);
  assert.deepEqual(run(c, 'get deploy a b').calls, [
    'get deployments default/a',
    'get deployments default/b',
  ]);
  assert.deepEqual(run(c, 'get no,svc -l app=web').calls, [
    'list nodes',
    'list services in default',
  ]);
});

test('describe gets each object, and lists the events of its namespace', () => {
  const c = fakeCluster();
  c.store.preload([pod(c, 'a', 'n'), pod(c, 'b', 'n'), object(c, 'nodes', { name: 'n' })]);
  assert.deepEqual(run(c, 'describe pods').calls, [
    'list pods in default',
    'get pods default/a',
    'list events in default',
    'get pods default/b',
    'list events in default',
  ]);
  assert.deepEqual(run(c, 'describe node n').calls, [
    'get nodes n',
    'get leases kube-node-lease/n',
    'list pods',
    'list events',
  ]);
});

test('drain cordons, skips DaemonSet pods and retries evictions that a PDB blocks', () => {
  const c = fakeCluster();
  const node = {
    ...object(c, 'nodes', { name: 'n' }),
    spec: { unschedulable: false, taints: [], podCIDR: '', providerID: '' },
  };
  const owner = {
    resource: 'daemonsets' as const,
    path: 'default/ds',
    uid: 99,
    controller: true,
    blockOwnerDeletion: true,
  };
  const budget = {
    ...object(c, 'poddisruptionbudgets', { name: 'b', namespace: 'default' }),
    spec: { selector: selectorOf({ app: 'web' }), minAvailable: null, maxUnavailable: null },
    status: { disruptionsAllowed: 1 },
  } as unknown as PodDisruptionBudget;
  c.store.preload([node, budget, pod(c, 'a', 'n'), pod(c, 'b', 'n'), pod(c, 'd', 'n', owner)]);
  c.store.preload([pod(c, 'elsewhere', 'm')]);
  c.at(12 * S, () => {
    c.endpoint.now({
      verb: 'patch',
      resource: 'poddisruptionbudgets',
      path: 'default/b',
      mutate: (o) => {
        const now = o as PodDisruptionBudget;
        const status = { ...now.status, disruptionsAllowed: 1 };
        const next: PodDisruptionBudget = { ...now, resourceVersion: 0, status };
        return next;
      },
    });
  });
  const { calls } = run(c, 'drain n --ignore-daemonsets --force');
  const evictions = calls.filter((call) => call.startsWith('create pods/eviction'));
  assert.deepEqual(evictions, [
    'create pods/eviction default/a',
    'create pods/eviction default/b',
    // The eviction is rejected at about 0, 5 and 10 s, and succeeds at 15 s.
    'create pods/eviction default/b',
    'create pods/eviction default/b',
    'create pods/eviction default/b',
  ]);
  assert.deepEqual(calls.slice(0, 4), [
    'get nodes n',
    'patch nodes n',
    'list pods',
    'get daemonsets default/ds',
  ]);
  assert.equal(c.store.get<Node>('nodes', 'n')?.spec.unschedulable, true);
  assert.deepEqual(
    c.store.all('pods').map((p) => p.meta.name),
    ['d', 'elsewhere'],
  );
});

test('drain evicts nothing if it needs --force or --ignore-daemonsets and lacks it', () => {
  const daemon = {
    resource: 'daemonsets' as const,
    path: 'default/ds',
    uid: 99,
    controller: true,
    blockOwnerDeletion: true,
  };
  const left = (command: string, ...owners: (typeof daemon | undefined)[]) => {
    const c = fakeCluster();
    const node = {
      ...object(c, 'nodes', { name: 'n' }),
      spec: { unschedulable: false, taints: [], podCIDR: '', providerID: '' },
    };
    c.store.preload([node, ...owners.map((owner, i) => pod(c, `p${i}`, 'n', owner))]);
    run(c, command);
    assert.equal(c.store.get<Node>('nodes', 'n')?.spec.unschedulable, true);
    return c.store.all('pods').length;
  };
  assert.equal(left('drain n', undefined), 1);
  assert.equal(left('drain n --force', undefined), 0);
  assert.equal(left('drain n --force', undefined, daemon), 2);
  assert.equal(left('drain n --force --ignore-daemonsets', undefined, daemon), 1);
  assert.equal(left('drain n --force --disable-eviction', undefined), 0);
});

test('scale and rollout restart change the spec and raise the generation', () => {
  const c = fakeCluster();
  const deployment = {
    ...object(c, 'deployments', { name: 'web', namespace: 'default' }),
    spec: { replicas: 2, template: { hash: 'x' } },
  };
  c.store.preload([deployment]);
  run(c, 'scale deploy/web --replicas=5');
  run(c, 'rollout restart deployment web');
  const after = c.store.get<Deployment>('deployments', 'default/web')!;
  assert.equal(after.spec.replicas, 5);
  assert.equal(after.meta.generation, 3);
  assert.notEqual(after.spec.template.hash, 'x');
});

test('delete waits until the object is gone', () => {
  const c = fakeCluster();
  c.store.preload([
    object(c, 'configmaps', { name: 'a', namespace: 'default', finalizers: ['x'] }),
  ]);
  c.at(3.5 * S, () => {
    c.endpoint.now({
      verb: 'patch',
      resource: 'configmaps',
      path: 'default/a',
      mutate: (o) => ({ ...o, meta: { ...o.meta, finalizers: [] } }),
    });
  });
  const { calls } = run(c, 'delete cm a');
  assert.deepEqual(calls, [
    'delete configmaps default/a',
    'get configmaps default/a',
    'list configmaps in default',
    'watch configmaps in default',
  ]);
});

test('delete takes a selector, and deletes all objects before it waits', () => {
  const c = fakeCluster();
  const map = (name: string, labels: Record<string, string>) =>
    object(c, 'configmaps', { name, namespace: 'default', labels });
  c.store.preload([map('a', { app: 'x' }), map('b', { app: 'web' }), map('c', {})]);
  assert.deepEqual(run(c, 'delete cm -l app!=web').calls, [
    'list configmaps in default',
    'delete configmaps default/a',
    'delete configmaps default/c',
    'get configmaps default/a',
    'get configmaps default/c',
  ]);
  assert.deepEqual(run(c, 'delete cm --all --wait=false').calls, [
    'list configmaps in default',
    'delete configmaps default/b',
  ]);
});

test('delete fails at its timeout, and sends its grace period', () => {
  const c = withLastingPods(true, 'a');
  assert.equal(run(c, 'delete po a --timeout 3s').outcome.failed, 'ClientTimeout');
  assert.equal(run(c, 'delete po a --force').outcome.failed, '');
  assert.deepEqual(c.store.all('pods'), []);
});

test('each TYPE/NAME keeps its own type', () => {
  assert.deepEqual(run(fakeCluster(), 'get po/a svc/b').calls, [
    'get pods default/a',
    'get services default/b',
  ]);
});

test('--raw derives the request from the URL path', () => {
  const c = fakeCluster();
  assert.deepEqual(run(c, 'get --raw /readyz').calls, ['get namespaces/healthz']);
  assert.deepEqual(run(c, 'get --raw /api/v1/pods?resourceVersion=0&limit=7').calls, ['list pods']);
  const [last] = c.endpoint.calls.slice(-1);
  assert.deepEqual([last.consistency, last.limit], ['any', 7]);
  assert.deepEqual(run(c, 'get --raw /apis/apps/v1/namespaces/web/deployments/x').calls, [
    'get deployments web/x',
  ]);
});

test('cluster-info dump reads every pod’s log', () => {
  const c = fakeCluster();
  c.store.preload([pod(c, 'a', 'n'), pod(c, 'b', 'n')]);
  const { calls } = run(c, 'cluster-info dump');
  assert.equal(calls.length, 1 + 2 * 7 + 2);
  assert.equal(calls.filter((call) => call.startsWith('get pods/log')).length, 2);
});

test('a dry run reads its object and deletes nothing', () => {
  assert.deepEqual(run(fakeCluster(), 'delete pod a --dry-run').calls, ['get pods default/a']);
});

test('explains why a command is invalid', () => {
  const problem = (command: string) => kubectlProblem(command.split(' '));
  assert.equal(problem('kubectl get pods -A'), null);
  assert.equal(problem('get deploy,rs -n x'), null);
  for (const text of ['get podz', 'edit pod x', 'drain', 'delete pods']) {
    assert.ok(problem(text), text);
    record(problem(text)!);
  }
  assert.equal(problem('rollout restart deployment web'), null);
});

test('get asks for a Table, or for JSON where it prints whole objects', () => {
  const encodingOf = (command: string) => {
    const c = fakeCluster();
    run(c, command);
    return c.endpoint.calls[0].encoding;
  };
  const commands = ['get po', 'get po -o wide', 'get po -o yaml', 'get po -ojson', 'describe po'];
  assert.deepEqual(commands.map(encodingOf), ['table', 'table', 'json', 'json', 'protobuf']);
  assert.equal(encodingOf('get --raw /api/v1/pods'), 'json');
});

/** Creates a node whose pods take an hour to terminate. */
function withLastingPods(unschedulable: boolean, ...names: string[]): FakeCluster {
  const c = fakeCluster();
  const spec = { unschedulable, taints: [], podCIDR: '', providerID: '' };
  const node = { ...object(c, 'nodes', { name: 'n' }), spec };
  const pods = names.map((name) => ({
    ...pod(c, name, 'n'),
    spec: { ...SPEC, terminationGraceNs: 3600 * S },
  }));
  c.store.preload([node, ...pods]);
  return c;
}

test('cordon skips a cordoned node, and drain continues if the cordon patch fails', () => {
  assert.deepEqual(run(withLastingPods(true), 'cordon n').calls, ['get nodes n']);
  assert.deepEqual(run(withLastingPods(true), 'drain m').calls, ['get nodes m']);
  const c = withLastingPods(false);
  c.endpoint.intercept = ({ call }) => (call.verb === 'patch' ? status(500, '') : null);
  assert.deepEqual(run(c, 'drain n').calls, ['get nodes n', 'patch nodes n', 'list pods']);
});

test('drain polls evicted pods and retries rejected evictions until its timeout', () => {
  const c = withLastingPods(true, 'a', 'b', 'c');
  c.endpoint.intercept = ({ call }) =>
    call.subresource === 'eviction' && call.path === 'default/c' ? status(429, '') : null;
  const { calls } = run(c, 'drain n --force --timeout=12s');
  const count = (what: string) => calls.filter((call) => call === what).length;
  assert.deepEqual(
    ['a', 'b', 'c'].map((name) => count(`get pods default/${name}`)),
    [12, 12, 2],
  );
  assert.equal(count('create pods/eviction default/c'), 3);
  // kubectl lists the remaining pods to report them.
  assert.equal(calls.at(-1), 'list pods');
});

test('the timeout of a drain also ends its wait for pods that were evicted', () => {
  const { outcome } = run(withLastingPods(true, 'a'), 'drain n --force --timeout=3s');
  assert.deepEqual([outcome.requests, outcome.failures], [7, 1]);
});

test('reads --timeout as a Go duration and ignores anything else', () => {
  const drain = (timeout: string) => ['drain', 'n', `--timeout=${timeout}`];
  const seconds = { '1m30s': 90, '1.5m': 90, '90': 90, '500ms': 0.5, '0s': Infinity };
  for (const [text, expected] of Object.entries(seconds)) {
    assert.equal(parseKubectl(drain(text)).timeoutNs, expected * 1e9, text);
  }
  for (const text of ['soon', '-5s']) assert.equal(parseKubectl(drain(text)).timeoutNs, Infinity);
});

test('the wording matches its snapshot', assertSnapshot);

test.run();
