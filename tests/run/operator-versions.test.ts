/** Tests what operators and API servers do by the version of their parts, and presets' webhooks. */
import * as assert from 'node:assert/strict';
import { suite } from 'uvu';
import { OPERATOR_PRESETS } from '../../src/scenario/kubernetes/operator-presets.ts';
import { pointOf, type Ran, ran } from './batch-support.ts';
import { clusterOf, pods, type Value } from './kubernetes-support.ts';

const test = suite('run: versions and presets');

const crds = [{ name: 'widgets.example.com', kind: 'Widget' }];
const kueue = { preset: 'kueue', queues: [{ name: 'team' }] };
const RESTART = { at: '1s', kill: 'operator/widget', restartAfter: '1s' };

function figure(run: Ran, name: string, labels: Value, word: 'max' | 'count'): number {
  const found = pointOf(run).metrics.filter(
    (one) =>
      one.name === name &&
      Object.entries(labels).every(([key, value]) => one.labels[key] === value),
  );
  return found.reduce((sum, { estimates }) => sum + (estimates[word]?.mean ?? 0), 0);
}

test('from controller-runtime 0.23, a new object overtakes the initial list', () => {
  const [early, late] = ['0.22', 'v0.23.1'].map((controllerRuntime) => {
    const operators = [{ for: 'Widget', reconcile: { time: '200ms' }, controllerRuntime }];
    const objects = [{ kind: 'Widget', name: 'old', copies: 60 }];
    const load = [{ name: 'new', start: '6s', create: { kind: 'Widget', name: 'new' } }];
    const run = ran({ crds, operators, objects, load }, { faults: [RESTART] });
    assert.ok(figure(run, 'controller_runtime_reconcile_total', {}, 'count') > 60);
    return figure(run, 'wavetank_step_duration_seconds', { load: 'new' }, 'max');
  });
  // The list takes 12 s, of which at most 4 s have passed.
  assert.ok(early > 8 && late > 0 && late < 1, `${early} and ${late}`);
});

test('an operator exits if its caches have not synced after 2 minutes', () => {
  const exits = (lasts: string): number => {
    const faults = [RESTART, { at: '1s', kill: 'kube-apiserver/all', restartAfter: lasts }];
    const { result } = ran({ crds, operators: [{ for: 'Widget' }] }, { faults, horizon: '130s' });
    return result.metrics.events.filter(({ detail }) => detail === 'caches not synced').length;
  };
  assert.deepEqual([exits('3m'), exits('5s')], [1, 0]);
});

test('versions set the rate limit and the kind of work queue', () => {
  const rows: [Value, unknown[]][] = [
    [kueue, [300, 500, undefined]],
    [{ ...kueue, version: '0.18' }, [50, 100, undefined]],
    [{ ...kueue, version: 'v0.16.2', qps: 70 }, [70, 100, true]],
    [{ for: 'Widget', controllerRuntime: '0.20' }, [20, 30, true]],
    [{ preset: 'jobset', controllerRuntime: '0.20' }, [500, 500, true]],
  ];
  for (const [operator, expected] of rows) {
    const [one] = clusterOf({ crds, operators: [operator] }).kubernetes!.operators!;
    assert.deepEqual([one.qps, one.burst, one.hasFifoQueues], expected);
  }
  assert.throws(() => clusterOf({ operators: [{ ...kueue, version: 'new' }] }), /WT1006/);
});

test('a preset that is down refuses only what its own webhooks match', () => {
  assert.equal(OPERATOR_PRESETS.kueue.webhooks.length, 43);
  const created = (down: string): number[] => {
    const objects = [
      { kind: 'JobSet', name: 'train', replicas: 1, template: { runsFor: 'forever' } },
    ];
    const load = [
      { name: 'lose', start: '2s', kubectl: 'delete pods --all' },
      { name: 'web', start: '3s', create: { kind: 'StatefulSet', name: 'web', replicas: 1 } },
    ];
    const faults = [{ at: down ? '1s' : '19s', kill: `operator/${down || 'kueue'}`, for: '1m' }];
    const run = ran({ operators: ['jobset', kueue], objects, load }, { faults });
    const replaced = pods(run, 'train').filter(({ meta }) => meta.createdNs > 0);
    return [replaced, run.objects('statefulsets'), pods(run, 'web')].map(({ length }) => length);
  };
  assert.deepEqual(created(''), [1, 1, 1]);
  assert.deepEqual(created('jobset'), [0, 1, 1]);
  assert.deepEqual(created('kueue'), [0, 0, 0]);
});

test('etcd serves consistent lists before 3.4.31 and 3.5.13', () => {
  const load = [{ name: 'polls', requests: { verb: 'list', resource: 'pods', rate: '10/s' } }];
  const fromEtcd = ['3.4.30', '3.4.31', '3.5.12', '3.5.13', '3.5'].filter((version) => {
    const run = ran({ version: '1.34', load }, { etcd: { version, members: 1 }, horizon: '1s' });
    return (
      figure(run, 'etcd_request_duration_seconds', { operation: 'list', type: 'pods' }, 'count') > 0
    );
  });
  assert.deepEqual(fromEtcd, ['3.4.30', '3.5.12']);
});

test.run();
