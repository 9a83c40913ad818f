/** Tests what a kubelet does when the API rejects its calls, and when it retries. */
import * as assert from 'node:assert/strict';
import { suite } from 'uvu';
import type { ApiCall, EventRecord, PodSpec } from '../../../spec/objects/index.ts';
import { status } from '../../support/fake-store.ts';
import { APP, boundPod, kubelet, type NodeBed, nodeBed, nodeGroup, steadyRuntime } from './bed.ts';

const test = suite('node/retries');
const S = 1e9;
const MS = 1e6;
const NODE = 'workers-0';

const steady = () => nodeBed({ groups: [nodeGroup({ images: [APP], runtime: steadyRuntime() })] });

/** Refuses the calls that `is` picks until `untilNs`; answers when they arrived, in ms. */
function refuse({ cluster }: NodeBed, untilNs: number, is: (call: ApiCall) => boolean): number[] {
  const arrivalsMs: number[] = [];
  const otherwise = cluster.endpoint.intercept;
  cluster.endpoint.intercept = (request) => {
    const { nowNs } = cluster.sim;
    if (!is(request.call)) return otherwise(request);
    arrivalsMs.push(Math.floor(nowNs / MS));
    return nowNs < untilNs ? status(500, 'InternalError') : otherwise(request);
  };
  return arrivalsMs;
}

const readsWeb = ({ verb, path }: ApiCall) => verb === 'get' && path === 'default/web';

// The first node's batches come at 10 s, 20 s and so on.
test('A status that failed is tried again at the next tick of the batches, not 10 s later.', () => {
  const bed = steady();
  const readsMs = refuse(bed, 25 * S, readsWeb);
  bed.bind(16 * S, boundPod(bed.cluster, 'web', NODE));
  bed.cluster.run(60 * S);
  // Accepted and Running; then the batches.
  assert.deepEqual(readsMs.slice(2), [20_000, 30_000]);
});

test('A status that failed is sent with the next change of any pod of its node.', () => {
  const bed = steady();
  const readsMs = refuse(bed, 14 * S, readsWeb);
  bed.bind(11 * S, boundPod(bed.cluster, 'web', NODE));
  bed.bind(15 * S, boundPod(bed.cluster, 'other', NODE));
  bed.cluster.run(60 * S);
  // The other is accepted after 20.5 ms; its GET and PATCH take 1 ms each.
  assert.deepEqual(readsMs.slice(2), [15_023]);
});

test('Tokens that could not be renewed are asked for at each sync of their pods, until they are.', () => {
  const spec = { serviceAccount: 'default' };
  const running = { phase: 'Running', ready: true, hasIP: true, startNs: 0 } as const;
  const bed = nodeBed({
    horizonNs: 5000 * S,
    running: (c) => [0, 1, 2].map((i) => boundPod(c, `p${i}`, NODE, { spec, status: running })),
  });
  const uids: number[] = [];
  const asksMs = refuse(bed, 4000 * S, ({ subresource, aboutUid = 0 }) => {
    return subresource === 'token' && uids.push(aboutUid) > 0;
  });
  bed.cluster.run(4300 * S);
  const first = asksMs.filter((_, i) => uids[i] === uids[0]);
  // Syncs are 60 to 90 s apart, however often the token comes due meanwhile.
  const gapsMs = first.slice(1).map((atMs, i) => atMs - first[i]);
  assert.ok(gapsMs.length > 1 && gapsMs.every((ms) => ms >= 60_000 && ms <= 90_001), `${gapsMs}`);
  assert.equal(first.filter((atMs) => atMs >= 4_000_000).length, 1);
});

const gapsOf = (timesMs: readonly number[]) => timesMs.slice(1).map((ms, i) => ms - timesMs[i]);

// A call takes 1 ms.
test('A lease that cannot be read, and a node that cannot register, wait 0.2 s, doubling to 7 s.', () => {
  for (const resource of ['leases', 'nodes']) {
    const bed = nodeBed({ preloaded: false });
    const callsMs = refuse(bed, 100 * S, (call) => call.resource === resource);
    bed.cluster.run(60 * S);
    assert.deepEqual(gapsOf(callsMs).slice(0, 7), [201, 401, 801, 1601, 3201, 6401, 7001]);
  }
});

test('A kubelet that finds its node there reads it, and registers anew where that fails.', () => {
  const bed = steady();
  let refusals = 1;
  bed.cluster.endpoint.intercept = ({ call: { verb, resource } }) =>
    verb === 'get' && resource === 'nodes' && refusals-- > 0 ? status(500, 'InternalError') : null;
  bed.cluster.at(10 * S, () => bed.nodes.killKubelet(NODE));
  bed.cluster.at(11 * S, () => bed.nodes.startKubelet(NODE));
  bed.cluster.run(20 * S);
  assert.equal(bed.calls()['create nodes'], 2);
  assert.equal(bed.calls()['get nodes'], 2);
  assert.equal(bed.nodes.stateOf(NODE), 'up');
});

// Its back-off of 300 s: after 60 to 90 s three or four times, and once for what is left.
test('From 1.35 a crash loop is looked at when its back-off ends, or after a minute.', () => {
  const looksOf = (version: string): number[] => {
    const groups = [nodeGroup({ images: [APP], runtime: steadyRuntime() })];
    const bed = nodeBed({ groups, version, horizonNs: 5000 * S });
    bed.nodes.addCrashes({ runsNs: () => S });
    bed.bind(S, boundPod(bed.cluster, 'web', NODE));
    bed.cluster.run(1000 * S);
    const { pods } = bed.nodes.pools[0];
    const looksMs: number[] = [];
    const sync = pods.sync.bind(pods);
    pods.sync = (worker) => {
      looksMs.push(bed.cluster.sim.nowNs / MS);
      sync(worker);
    };
    bed.cluster.run(4000 * S);
    return gapsOf(looksMs);
  };
  assert.ok(Math.max(...looksOf('1.34')) <= 15_000);
  const longestMs = Math.max(...looksOf('1.35'));
  assert.ok(longestMs > 80_000 && longestMs <= 90_000, `${longestMs}`);
});

const SECRETS = [
  { kind: 'secret', name: 'a' },
  { kind: 'secret', name: 'b' },
] as const;

/** Binds a pod at 10 s; answers how long after its worker began its volumes were mounted, in ms. */
function mountedAfterMs(bed: NodeBed, spec: Partial<PodSpec>): number {
  const pod = boundPod(bed.cluster, 'web', NODE, { spec });
  bed.bind(10 * S, pod);
  bed.cluster.run(120 * S);
  const stages = bed.stages.get(pod.meta.uid)!;
  return (stages.get('volumesMounted')! - stages.get('started')!) / MS;
}

// Tries of 1 s begin at 0, 1.5, 3.5, 6.5 and 11.5 s; the worker looks every 300 ms.
test('A mount fails where its Secret is not listed within a second, and backs off.', () => {
  const afterMs = (listMs: number) => {
    const bed = nodeBed({ delayNs: listMs * MS });
    return mountedAfterMs(bed, { volumes: [SECRETS[0]] });
  };
  assert.deepEqual([700, 1050, 1900, 4600, 7600].map(afterMs), [900, 1800, 2100, 6600, 11_700]);
});

test('A Secret that cannot be got is asked for again after 0.5 s, doubling, and its pod waits.', () => {
  for (const configMapStrategy of ['Get', 'Cache'] as const) {
    const bed = nodeBed({ groups: [nodeGroup({ kubelet: kubelet({ configMapStrategy }) })] });
    const getsMs = refuse(bed, 15 * S, ({ path }) => path === 'default/b');
    // 7.5 s of back-offs, and the worker's next look.
    assert.equal(mountedAfterMs(bed, { volumes: SECRETS }), 7800);
    assert.deepEqual(gapsOf(getsMs), [501, 1001, 2001, 4001]);
    assert.equal(bed.calls()['get secrets'], 6);
  }
});

test('A resource claim that cannot be read is read at the next sync of its pod, which waits.', () => {
  const bed = steady();
  const getsMs = refuse(bed, 15 * S, ({ resource }) => resource === 'resourceclaims');
  const afterMs = mountedAfterMs(bed, { deviceClaims: ['gpu'] });
  assert.equal(getsMs.length, 2);
  assert.ok(afterMs > 60_000 && afterMs <= 90_002, `${afterMs}`);
});

/** How often each event of a mount that failed has happened. */
function failedMounts({ cluster }: NodeBed): number[] {
  const events = cluster.store.all<EventRecord>('events');
  return events.filter(({ reason }) => reason === 'FailedMount').map(({ count }) => count);
}

// Tries at 0, 0.5, 1.5 and 3.5 s fail; that at 7.5 s does not.
test('Each mount that fails for want of a token or a Secret is counted in an event of its volume.', () => {
  const bed = nodeBed({ groups: [nodeGroup({ kubelet: kubelet({ configMapStrategy: 'Get' }) })] });
  refuse(bed, 15 * S, ({ resource }) => resource === 'secrets' || resource === 'serviceaccounts');
  mountedAfterMs(bed, { volumes: SECRETS, serviceAccount: 'default' });
  assert.deepEqual(failedMounts(bed), [4, 4, 4]);
});

// Tries of 1 s end at 1, 2.5, 4.5 and 7.5 s.
test('Each mount that has waited in vain for a list is an event, and a claim of a device is none.', () => {
  const countsOf = (listMs: number) => {
    const bed = nodeBed({ delayNs: listMs * MS });
    mountedAfterMs(bed, { volumes: [SECRETS[0]] });
    return failedMounts(bed);
  };
  assert.deepEqual([700, 1050, 1900, 4600].map(countsOf), [[], [1], [1], [3]]);
  const bed = steady();
  refuse(bed, 15 * S, ({ resource }) => resource === 'resourceclaims');
  mountedAfterMs(bed, { deviceClaims: ['gpu'] });
  assert.deepEqual(failedMounts(bed), []);
});

test.run();
