/** Tests the paths from a client to several API servers. */
import * as assert from 'node:assert/strict';
import { suite } from 'uvu';
import {
  KubePrism,
  type LoadBalancerOptions,
  ServiceEndpoints,
} from '../../../models/client-go/index.ts';
import { type FakeCluster, fakeCluster } from '../../support/fake-cluster.ts';

const test = suite('client-go/routes');
const S = 1e9;
const CLIENTS = 20;

function balanced(o: Partial<LoadBalancerOptions> = {}): FakeCluster {
  return fakeCluster({
    replicas: 2,
    loadBalancer: { kind: 'loadBalancer', healthIntervalNs: S, ...o },
  });
}

function connections(c: FakeCluster): number[] {
  return c.library.transport.connections.ports.map((port) => port.connections.size);
}

/** Starts new clients, and returns the connections of each server a second later. */
function connect(c: FakeCluster, route = 'loadBalancer', networkHost = 'control-plane'): number[] {
  for (let i = 0; i < CLIENTS; i++) {
    const options = c.clientOptions(`agent/${c.sim.nowNs}-${i}`, { servers: [route], networkHost });
    c.library.client(options).call({ verb: 'list', resource: 'pods' }, () => {});
  }
  c.run(c.sim.nowNs + S);
  return connections(c);
}

test('a proxy retries a refused connection on another server', () => {
  for (const connectRetries of [0, 1]) {
    const c = balanced({ connectRetries });
    c.endpoints[1].crash();
    assert.equal(connect(c)[0] === CLIENTS, connectRetries === 1);
  }
});

test('an unreachable server keeps its sessions, unless the balancer closes them', () => {
  for (const closeSessions of [false, true]) {
    const c = balanced({ closeSessions, reaches: (host) => host !== 'kube-apiserver/1' });
    const [first, second] = connect(c);
    c.run(5 * S);
    assert.deepEqual(connect(c), [first + CLIENTS, closeSessions ? 0 : second]);
  }
});

// Refused at 1, 2 and 3 s. Checks without an answer last from 1 to 2, 3 to 4 and 5 to 6 s.
test('a proxy removes a silent server later than one that refuses', () => {
  for (const isSilent of [false, true]) {
    const c = balanced({ connectRetries: 1, healthThreshold: 3, reaches: () => !isSilent });
    const [port] = c.library.transport.connections.ports;
    const removedNs = (isSilent ? 6 : 3) * S;
    c.endpoints[0].crash();
    c.run(removedNs - S / 10);
    assert.ok(port.isHealthy);
    c.run(removedNs + S / 10);
    assert.ok(!port.isHealthy);
  }
});

test('an idle timeout ends connections only if it is shorter than the ping interval', () => {
  for (const seconds of [20, 50]) {
    const c = balanced({ idleTimeoutNs: seconds * S });
    const before = connect(c);
    c.run(19 * S);
    assert.deepEqual(connections(c), before);
    c.run(60 * S);
    assert.deepEqual(connections(c), seconds === 20 ? [0, 0] : before);
  }
});

test('a virtual IP leaves a crashed server only with a health check', () => {
  for (const healthCheck of [undefined, 'tcp'] as const) {
    const c = balanced({ kind: 'virtualIP', healthCheck });
    assert.deepEqual(connect(c), [CLIENTS, 0]);
    c.endpoints[0].crash();
    c.run(7 * S);
    assert.deepEqual(connect(c), [0, healthCheck ? CLIENTS : 0]);
  }
});

test('an expired endpoint keeps the connections of pods, and loses those of k3s agents', () => {
  const c = balanced();
  const { routes, ports } = c.library.transport.connections;
  const service = new ServiceEndpoints(c.ctx, ports, (index) => index === 0);
  routes.set('service', service).set('node', service.agentBalancer);
  const [, ofPods] = connect(c, 'service');
  assert.ok(connect(c, 'node')[1] > ofPods);
  c.run(25 * S);
  assert.equal(connect(c, 'service')[1], ofPods);
});

test('KubePrism uses the local server while it listens', () => {
  const c = balanced();
  const { routes, ports } = c.library.transport.connections;
  routes.set('node', new KubePrism(c.sim, ports));
  assert.deepEqual(connect(c, 'node', 'kube-apiserver/1'), [0, CLIENTS]);
  c.endpoints[1].crash();
  assert.deepEqual(connect(c, 'node', 'kube-apiserver/1'), [CLIENTS, 0]);
});

test.run();
