import assert from 'node:assert/strict';
import { suite } from 'uvu';
import { type ComponentProcess, SerialLoop } from '../../../models/client-go/index.ts';
import { type FakeCluster, fakeCluster } from '../../support/fake-cluster.ts';

const test = suite('processes of components');
const MS = 1e6;
const S = 1e9;

function supervised(c: FakeCluster, supervisor: 'kubelet' | 'systemd'): ComponentProcess {
  return c.library.process(c.hosts.get('control-plane')!, {
    name: 'manager/0',
    cpuWeight: 100,
    cpuQuotaCores: Infinity,
    memoryLimitBytes: 1000,
    supervisor,
  });
}

test('a serial loop uses at most one core', () => {
  const c = fakeCluster();
  const process = c.process('manager/0');
  const loop = new SerialLoop(c.sim, process, 'loop');
  const done: number[] = [];
  for (let i = 0; i < 5; i++) loop.run(10 * MS, () => done.push(c.sim.nowNs / MS));
  c.run(S);
  assert.deepEqual(done, [10, 20, 30, 40, 50]);
});

test('jobs of a process run in parallel', () => {
  const c = fakeCluster();
  const process = c.process('manager/0');
  const done: number[] = [];
  const type = c.sim.eventType('test/done', () => done.push(c.sim.nowNs / MS));
  for (let i = 0; i < 5; i++) process.execute(10 * MS, type, 0, 0);
  c.run(S);
  assert.deepEqual(done, [10, 10, 10, 10, 10]);
});

test('a crash drops pending work, and the first restart has no backoff', () => {
  const c = fakeCluster();
  const process = supervised(c, 'kubelet');
  const loop = new SerialLoop(c.sim, process, 'loop');
  const log: string[] = [];
  const say = (text: string) => log.push(`${c.sim.nowNs / S} ${text}`);
  loop.run(10 * MS, () => say('loop'));
  process.spawn(
    (function* () {
      yield 10 * MS;
      say('generator');
    })(),
  );
  process.onStop((reason) => say(reason));
  process.onStart(() => {
    say('start');
    loop.run(10 * MS, () => say('loop'));
  });
  c.at(5 * MS, () => process.crash());
  c.run(10 * S);
  // The kubelet notices the crash within 1 s. The container starts in 0.3 s, the process in 1 s.
  assert.deepEqual(log, ['0.005 killed', '1.798878433 start', '1.808878433 loop']);
});

test('restart backoff doubles from 10 s to 5 min and resets after a long run', () => {
  const c = fakeCluster();
  const process = supervised(c, 'kubelet');
  const waits: number[] = [];
  let endedNs = 0;
  process.onStart(() => {
    waits.push((c.sim.nowNs - endedNs) / S - 1.3);
    if (waits.length < 8) end();
  });
  const end = () => {
    endedNs = c.sim.nowNs;
    process.exit('error');
  };
  end();
  c.run(3600 * S);
  // The pod sync after the backoff is late by up to 1 s plus half its last wait (at most 60 s).
  [0, 10, 20, 40, 80, 160, 300, 300].forEach((backoffS, i) => {
    const lateS = waits[i] - backoffS;
    assert.ok(lateS > 0 && lateS < 1 + Math.min(backoffS, 60) / 2, String(waits));
  });
  end();
  c.run(2 * 3600 * S);
  assert.ok(waits[8] < 1, String(waits));
});

test('kubelet crash backoff overrides also apply to static pods', () => {
  const c = fakeCluster({
    version: '1.35',
    overrides: { 'kubelet.crashBackoffNs': S, 'kubelet.crashBackoffMaxNs': S },
  });
  const process = supervised(c, 'kubelet');
  let starts = 0;
  process.onStart(() => {
    starts++;
    process.exit('error');
  });
  process.exit('error');
  c.run(60 * S);
  // Each cycle takes 1.3 s to start and 1 to 3.5 s until the pod sync. The defaults give 3 starts.
  assert.ok(starts >= 12 && starts <= 26, `${starts}`);
});

test('systemd restarts a process after a RestartSec of 5 s', () => {
  const c = fakeCluster();
  const process = supervised(c, 'systemd');
  let startedNs = 0;
  process.onStart(() => {
    startedNs = c.sim.nowNs;
  });
  c.at(S, () => process.exit('error'));
  c.run(10 * S);
  assert.equal(startedNs, 7 * S);
});

test('a process over its memory limit is OOM-killed and restarts with no memory in use', () => {
  const c = fakeCluster();
  const process = supervised(c, 'kubelet');
  let reason = '';
  process.onStop((r) => {
    reason = r;
  });
  process.addMemory(900);
  assert.ok(process.isRunning);
  process.addMemory(200);
  assert.equal(reason, 'OOMKilled');
  c.run(10 * S);
  assert.ok(process.isRunning);
  process.addMemory(900);
  assert.ok(process.isRunning);
});

test('a process stops when its host loses power and starts when the host boots', () => {
  const c = fakeCluster();
  const process = supervised(c, 'kubelet');
  const host = c.hosts.get('control-plane')!;
  let startedNs = 0;
  process.onStart(() => {
    startedNs = c.sim.nowNs;
  });
  c.at(S, () => host.crash());
  c.run(60 * S);
  assert.equal(process.isRunning, false);
  host.boot();
  c.run(70 * S);
  assert.equal(startedNs, 61 * S);
});

test('a paused process runs overdue timers when it resumes', () => {
  const c = fakeCluster();
  const process = c.process('manager/0');
  const log: number[] = [];
  process.spawn(
    (function* () {
      for (let i = 0; i < 3; i++) {
        yield S;
        log.push(c.sim.nowNs / S);
      }
    })(),
  );
  c.at(1.5 * S, () => process.pause());
  c.at(10 * S, () => process.resume());
  c.run(20 * S);
  assert.deepEqual(log, [1, 10, 11]);
});

test('pausing a host pauses its processes', () => {
  const c = fakeCluster();
  const process = c.process('manager/0');
  const host = c.hosts.get('control-plane')!;
  const log: number[] = [];
  process.spawn(
    (function* () {
      yield S;
      log.push(c.sim.nowNs / S);
      yield process.work(S);
      log.push(c.sim.nowNs / S);
    })(),
  );
  c.at(0.5 * S, () => host.pause());
  c.at(5 * S, () => host.resume());
  c.at(5.5 * S, () => host.pause());
  c.at(8 * S, () => host.resume());
  c.run(20 * S);
  assert.deepEqual(log, [5, 8.5]);
});

test('a stopped process does not restart by itself', () => {
  const c = fakeCluster();
  const process = supervised(c, 'systemd');
  process.stop();
  c.run(3600 * S);
  assert.equal(process.state, 'down');
  process.start();
  c.run(3602 * S);
  assert.equal(process.state, 'running');
});

test('a hung process is killed 30 s after its liveness probe fails', () => {
  const c = fakeCluster();
  const liveness = {
    initialDelayNs: 0,
    periodNs: 10 * S,
    timeoutNs: 5 * S,
    failureThreshold: 3,
  };
  const process = c.library.process(c.hosts.get('control-plane')!, {
    name: 'manager/0',
    cpuWeight: 100,
    cpuQuotaCores: Infinity,
    memoryLimitBytes: 1000,
    supervisor: 'kubelet',
    probes: { startup: null, liveness, readiness: null },
  });
  const stops: string[] = [];
  process.onStop((reason) => stops.push(`${c.sim.nowNs >= 155 * S} ${reason}`));
  // Three probes run 10 s apart, the first within 10 s. The last times out after 5 s.
  c.at(100 * S, () => process.pause());
  c.at(165 * S, () => assert.deepEqual(stops, ['true probe failed']));
  c.run(170 * S);
  assert.equal(process.state, 'running');
});

test.run();
