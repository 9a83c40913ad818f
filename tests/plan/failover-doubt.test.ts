/** Tests when `--failover auto` simulates. */
import * as assert from 'node:assert/strict';
import { suite } from 'uvu';
import { demandOf } from '../../src/plan/demand/demand.ts';
import { simulatesFailover } from '../../src/plan/failover-doubt.ts';
import { initTemplate } from '../../src/scenario/index.ts';
import { localStudy, readScenario } from '../../src/study/index.ts';
import { judgeOnce } from '../../src/trial/index.ts';

const test = suite('failovers in doubt');
const SMALL = ['horizon=8s', 'kubernetes.nodeGroups.worker.count=3', 'replications=1'];
const read = (...set: string[]) => readScenario(initTemplate('capacity'), { set: SMALL }, set);

test('only a tight or an unusual control plane is simulated', async () => {
  const demand = demandOf(await judgeOnce(read(), '', localStudy()));
  assert.equal(simulatesFailover(read(), demand), false);
  assert.equal(simulatesFailover(read('kubernetes.controlPlane.cores=8'), demand), false);
  assert.equal(simulatesFailover(read(), demand, 'simulate'), true);
  for (const setting of [
    'kubernetes.controlPlane.memory=3GiB',
    'kubernetes.controlPlane.replicas=1',
    'kubernetes.kubeAPIServer.livenessProbe.failureThreshold=1',
    'kubernetes.kubeControllerManager.extraArgs.node-monitor-grace-period=12s',
    'kubernetes.load=[{ name: a, requests: { verb: get, resource: pods, rate: 1/s } }]',
    'etcd.overrides={ etcd/1: { disk: { fsync: 80ms } } }',
  ])
    assert.equal(simulatesFailover(read(setting), demand), true, setting);
});

test.run();
