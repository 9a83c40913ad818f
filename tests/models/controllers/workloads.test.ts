/** DaemonSets, Jobs, CronJobs, StatefulSets, end to end. */
import * as assert from 'node:assert/strict';
import { suite } from 'uvu';
import { backoffLeft } from '../../../models/controllers/workloads/job-pods.ts';
import {
  type CronJob,
  type DaemonSet,
  type EventRecord,
  type Job,
  type KubeObject,
  type Node,
  type PersistentVolumeClaim,
  type Pod,
  type StatefulSet,
  withPodStatus,
} from '../../../spec/objects/index.ts';
import { status } from '../../support/fake-store.ts';
import { Bed } from './bed.ts';
import { node, S, template } from './objects.ts';
import { base, daemonSet, job, jobSpec, statefulSet } from './owners.ts';

const test = suite('controllers/workloads');

const change = <T extends KubeObject & { readonly spec: object }>(
  object: T,
  spec: Partial<T['spec']>,
): T => ({
  ...object,
  resourceVersion: 0,
  meta: { ...object.meta, generation: object.meta.generation + 1 },
  spec: { ...object.spec, ...spec },
});

test('a DaemonSet has one pod on every node that fits, on new ones too', () => {
  const bed = new Bed({ nodes: 6 });
  bed.to(1);
  bed.patch<Node>('nodes', 'n0', (n) => {
    const taint = { key: 'dedicated', value: '', effect: 'NoSchedule', addedNs: 0 } as const;
    return { ...n, resourceVersion: 0, spec: { ...n.spec, taints: [taint] } };
  });
  bed.to(2);
  bed.apply(daemonSet(bed));
  bed.to(20);
  assert.deepEqual(bed.readyPods.map((p) => p.nodeName).sort(), ['n1', 'n2', 'n3', 'n4', 'n5']);
  assert.equal(bed.get<DaemonSet>('daemonsets', 'default/agent')?.status.ready, 5);
  bed.apply(node(bed.uids, 'n9'));
  bed.to(40);
  assert.equal(bed.readyPods.filter((p) => p.nodeName === 'n9').length, 1);
});

test('from 1.33, a NoSchedule taint leaves the status of a DaemonSet as it is', () => {
  const desired = (version: string) => {
    const bed = new Bed({ nodes: 3, version }).to(1);
    bed.apply(daemonSet(bed));
    bed.to(20).patch<Node>('nodes', 'n0', (n) => {
      const taint = { key: 'dedicated', value: '', effect: 'NoSchedule', addedNs: 0 } as const;
      return { ...n, resourceVersion: 0, spec: { ...n.spec, taints: [taint] } };
    });
    return bed.to(25).get<DaemonSet>('daemonsets', 'default/agent')?.status.desired;
  };
  assert.deepEqual(['1.32', '1.33'].map(desired), [2, 3]);
});

test('a DaemonSet updates one node at a time', () => {
  const bed = new Bed({ nodes: 4 });
  bed.to(1);
  bed.apply(daemonSet(bed));
  bed.to(20);
  bed.patch<DaemonSet>('daemonsets', 'default/agent', (d) =>
    change(d, { template: template({ app: 'agent' }, 'h2') }),
  );
  let fewest = 4;
  for (let at = 20.1; at < 60; at += 0.1) {
    bed.to(at);
    fewest = Math.min(fewest, bed.readyPods.length);
  }
  assert.equal(fewest, 3);
  assert.ok(bed.readyPods.every((p) => p.meta.labels['controller-revision-hash'] === 'h2'));
  assert.equal(bed.readyPods.length, 4);
});

test('replaces a terminating DaemonSet pod once it reaches a terminal phase', () => {
  const bed = new Bed({ nodes: 1 }).to(1);
  bed.apply(daemonSet(bed));
  const { path } = bed.to(20).pods[0].meta;
  bed.dead.add('n0');
  bed.delete('pods', path);
  assert.equal(bed.to(22).pods.length, 1);
  bed.patch<Pod>('pods', path, (p) => withPodStatus(p, { phase: 'Succeeded', ready: false }));
  assert.equal(bed.to(24).pods.length, 2);
});

// Counts the updated pods in a rollout in which one pod is stuck Terminating on a dead node.
function rollWithDeadNode(version: string): number {
  const bed = new Bed({ nodes: 5, version });
  bed.to(1);
  bed.apply(daemonSet(bed));
  bed.to(20);
  bed.dead.add('n2');
  const lost = bed.pods.find((p) => p.nodeName === 'n2')!;
  bed.patch<Pod>('pods', lost.meta.path, (p) => withPodStatus(p, { ready: false }));
  bed.to(21);
  bed.patch<DaemonSet>('daemonsets', 'default/agent', (d) =>
    change(d, { template: template({ app: 'agent' }, 'h2') }),
  );
  bed.to(100);
  const fresh = bed.pods.filter((p) => p.meta.labels['controller-revision-hash'] === 'h2');
  assert.ok(bed.get('pods', lost.meta.path)!.meta.deletedNs > 0);
  return fresh.length;
}

test('a dead node holds up the rollout of a DaemonSet', () => {
  // Before 1.31, one healthy pod was replaced together with the unready one.
  assert.deepEqual(['1.30', '1.31'].map(rollWithDeadNode), [1, 0]);
});

// 600 nodes take three syncs: 250, 250 and 100 pods.
test('a DaemonSet creates at most 250 pods per sync', () => {
  const bed = new Bed({ nodes: 600, scenario: { qps: 1000, burst: 1000 } });
  bed.to(1);
  let most = 0;
  bed.apply(daemonSet(bed));
  let before = 0;
  for (let at = 1; at < 3; at += 0.001) {
    bed.to(at);
    most = Math.max(most, bed.pods.length - before);
    before = bed.pods.length;
  }
  bed.to(60);
  assert.equal(bed.pods.length, 600);
  assert.equal(new Set(bed.pods.map((p) => p.nodeName)).size, 600);
  // Slow start splits 250 pods into batches of 1, 2, 4, ... 64 and 123.
  assert.ok(most <= 128, `${most}`);
});

test('a Job reaches its completions, counts each pod once and removes pod finalizers', () => {
  const bed = new Bed();
  bed.to(1);
  bed.ends.set('work', 'Succeeded');
  bed.apply(job(bed, 'work'));
  let most = 0;
  for (let at = 1; at < 40; at += 0.5) {
    bed.to(at);
    most = Math.max(most, bed.pods.filter((p) => p.status.phase === 'Pending').length);
  }
  const status = bed.get<Job>('jobs', 'default/work')?.status;
  assert.equal(status?.finished, 'Complete');
  assert.equal(status?.succeeded, 5);
  assert.equal(status?.failed, 0);
  assert.equal(most, 2);
  assert.equal(bed.count('create pods'), 5);
  assert.ok(bed.pods.every((p) => p.meta.finalizers.length === 0));
  assert.equal(bed.count('patch pods'), 5);
});

test('an Indexed Job creates one pod per completion index', () => {
  const bed = new Bed();
  bed.to(1);
  bed.ends.set('work', 'Succeeded');
  bed.apply(job(bed, 'work', { indexed: true, completions: 7, parallelism: 3 }));
  bed.to(60);
  const label = 'batch.kubernetes.io/job-completion-index';
  const indexes = bed.pods.map((p) => p.meta.labels[label]).sort();
  assert.deepEqual(indexes, ['0', '1', '2', '3', '4', '5', '6']);
  assert.equal(bed.get<Job>('jobs', 'default/work')?.status.finished, 'Complete');
});

// The second and third pods wait 10 and 20 s. The third failure exceeds backoffLimit.
test('a failing Job backs off, and fails after its limit', () => {
  const bed = new Bed();
  bed.to(1);
  bed.ends.set('work', 'Failed');
  bed.apply(job(bed, 'work', { completions: 1, parallelism: 1, backoffLimit: 2 }));
  bed.to(8);
  assert.equal(bed.pods.length, 1);
  bed.to(25);
  assert.equal(bed.pods.length, 2);
  bed.to(100);
  const status = bed.get<Job>('jobs', 'default/work')?.status;
  assert.equal(status?.finished, 'Failed');
  assert.equal(status?.failed, 3);
});

test('a failed pod counts once for the backoff even if Job status updates fail', () => {
  const bed = new Bed();
  bed.ends.set('work', 'Failed');
  let refusals = 5;
  bed.endpoint.intercept = ({ call }) => {
    const ended = bed.pods.some((pod) => pod.status.phase === 'Failed');
    if (call.resource !== 'jobs' || call.subresource !== 'status' || !ended) return null;
    return refusals-- > 0 ? status(500, 'InternalError') : null;
  };
  bed.to(1);
  bed.apply(job(bed, 'work', { completions: 1, parallelism: 1 }));
  // The status update is retried after 1, 2, 4, 8 and 16 s. One pod failure backs off 10 s.
  bed.to(60);
  assert.equal(bed.pods.length, 2);
});

test('an OnFailure Job fails when container restarts reach backoffLimit', () => {
  const bed = new Bed();
  bed.to(1);
  const again = template({ app: 'work' }, 'h1', { restartPolicy: 'OnFailure' });
  const one = { completions: 1, parallelism: 1, backoffLimit: 3, template: again };
  bed.apply(job(bed, 'work', one));
  bed.to(5);
  const restarted = (restarts: number) =>
    bed.patch<Pod>('pods', bed.pods[0].meta.path, (p) => withPodStatus(p, { restarts }));
  const finished = () => bed.get<Job>('jobs', 'default/work')?.status.finished;
  restarted(2);
  bed.to(8);
  assert.equal(finished(), '');
  restarted(3);
  bed.to(30);
  assert.equal(finished(), 'Failed');
  assert.equal(bed.pods.length, 0);
});

test('the back-off of a Job doubles from 10 s to 10 min', () => {
  assert.equal(backoffLeft(0, 0, 0), 0);
  assert.equal(backoffLeft(1, 0, 4 * S), 6 * S);
  assert.equal(backoffLeft(3, 0, 0), 40 * S);
  assert.equal(backoffLeft(50, 0, 0), 600 * S);
});

test('a finished Job is deleted after its time to live, with its pods', () => {
  const bed = new Bed();
  bed.to(1);
  bed.ends.set('work', 'Succeeded');
  bed.apply(job(bed, 'work', { ttlAfterFinishedNs: 30 * S }));
  bed.to(30);
  assert.notEqual(bed.get('jobs', 'default/work'), undefined);
  bed.to(90);
  assert.equal(bed.get('jobs', 'default/work'), undefined);
  assert.equal(bed.pods.length, 0);
});

// Builds a CronJob that runs every 60 s and keeps three successful Jobs.
function cronJob(bed: Bed, concurrencyPolicy: CronJob['spec']['concurrencyPolicy']): CronJob {
  return {
    ...base(bed, 'tick'),
    resource: 'cronjobs',
    spec: {
      everyNs: 60 * S,
      phaseNs: 0,
      concurrencyPolicy,
      suspend: false,
      job: jobSpec('tick', { completions: 1, parallelism: 1 }),
      successfulJobsHistoryLimit: 3,
      failedJobsHistoryLimit: 1,
    },
    status: { lastScheduleNs: Number.NaN, active: 0 },
  };
}

test('a CronJob creates one Job per minute and keeps three successful Jobs', () => {
  const bed = new Bed();
  bed.to(1);
  bed.ends.set('tick', 'Succeeded');
  bed.apply(cronJob(bed, 'Allow'));
  bed.to(59);
  assert.equal(bed.all('jobs').length, 0);
  bed.to(65);
  assert.equal(bed.all('jobs').length, 1);
  bed.to(330);
  assert.equal(bed.count('create jobs'), 5);
  assert.equal(bed.all('jobs').length, 3);
  assert.equal(bed.get<CronJob>('cronjobs', 'default/tick')?.status.lastScheduleNs, 300 * S);
});

test('a CronJob keeps its new Job after a lost status update', () => {
  for (const policy of ['Replace', 'Forbid'] as const) {
    const bed = new Bed();
    bed.to(1);
    const cron = cronJob(bed, policy);
    bed.apply(cron);
    bed.to(65);
    bed.patch<CronJob>('cronjobs', 'default/tick', (now) => ({ ...now, status: cron.status }));
    bed.to(70);
    assert.equal(bed.count('delete jobs'), 0);
    const { status } = bed.get<CronJob>('cronjobs', 'default/tick') ?? {};
    assert.deepEqual(status, { lastScheduleNs: 60 * S, active: 1 });
  }
});

test('a StatefulSet starts its pods one after the other, and each has its claim', () => {
  const bed = new Bed();
  bed.to(1);
  bed.apply(statefulSet(bed));
  const names = new Set<string>();
  for (let at = 1; at < 30; at += 0.25) {
    bed.to(at);
    for (const pod of bed.pods) {
      const ordinal = Number(pod.meta.name.slice(3));
      // All pods with a lower ordinal are ready.
      const before = bed.readyPods.filter((p) => Number(p.meta.name.slice(3)) < ordinal);
      assert.equal(before.length, ordinal);
      names.add(pod.meta.name);
    }
  }
  assert.deepEqual([...names], ['db-0', 'db-1', 'db-2']);
  const claims = bed.all<PersistentVolumeClaim>('persistentvolumeclaims').map((c) => c.meta.name);
  assert.deepEqual(claims, ['data-db-0', 'data-db-1', 'data-db-2']);
});

test('a Parallel StatefulSet starts all at once; scaling down takes the highest first', () => {
  const bed = new Bed();
  bed.to(1);
  bed.apply(statefulSet(bed, { podManagementPolicy: 'Parallel', replicas: 5 }));
  bed.to(1.5);
  assert.equal(bed.pods.length, 5);
  bed.to(10);
  bed.patch<StatefulSet>('statefulsets', 'default/db', (s) => change(s, { replicas: 2 }));
  bed.to(30);
  assert.deepEqual(bed.pods.map((p) => p.meta.name).sort(), ['db-0', 'db-1']);
});

test('a StatefulSet updates from the highest ordinal and keeps its PVCs and pod names', () => {
  const bed = new Bed();
  bed.to(1);
  bed.apply(statefulSet(bed));
  bed.to(30);
  bed.patch<StatefulSet>('statefulsets', 'default/db', (s) =>
    change(s, { template: template({ app: 'db' }, 'h2') }),
  );
  const order: string[] = [];
  for (let at = 30; at < 90; at += 0.25) {
    bed.to(at);
    for (const pod of bed.pods) {
      const fresh = pod.meta.labels['controller-revision-hash'] === 'h2';
      if (fresh && !order.includes(pod.meta.name)) order.push(pod.meta.name);
    }
  }
  assert.deepEqual(order, ['db-2', 'db-1', 'db-0']);
  assert.equal(bed.all('persistentvolumeclaims').length, 3);
});

test('a Job creates new pods before it removes finalizers from finished pods', () => {
  const bed = new Bed();
  bed.ends.set('work', 'Succeeded');
  bed.to(1).apply(job(bed, 'work', { completions: 4 }));
  const writes = bed.to(30).writes();
  assert.ok(writes.lastIndexOf('create pods') < writes.indexOf('patch pods'), writes.join());
});

test('the deadline of a Job counts from when its controller first sees it', () => {
  const bed = new Bed();
  const { meta, ...late } = job(bed, 'work', { activeDeadlineNs: 20 * S });
  bed.to(100).apply({ ...late, meta });
  const finished = (at: number) => bed.to(at).get<Job>('jobs', meta.path)?.status.finished;
  assert.deepEqual([119, 125].map(finished), ['', 'Failed']);
});

test('from 1.31 a Job is not finished while a pod of it hangs on a dead node', () => {
  const finished = (version: string) => {
    const bed = new Bed({ version });
    bed.to(1).apply(job(bed, 'work', { completions: 1, parallelism: 1 }));
    const [lost] = bed.to(5).pods;
    bed.dead.add(lost.nodeName);
    bed.ends.set('work', 'Succeeded');
    bed.delete('pods', lost.meta.path);
    const at = (seconds: number) => bed.to(seconds).get<Job>('jobs', 'default/work')?.status;
    const before = at(40);
    bed.delete('pods', lost.meta.path, { graceNs: 0 });
    return [before?.succeeded, before?.finished, at(45)?.finished];
  };
  assert.deepEqual(finished('1.30'), [1, 'Complete', 'Complete']);
  assert.deepEqual(finished('1.31'), [1, '', 'Complete']);
});

test('orphaned Job pods lose the tracking finalizer', () => {
  const bed = new Bed();
  bed.to(1).apply(job(bed, 'work'));
  bed.to(5).delete('jobs', 'default/work', { propagation: 'Orphan' });
  assert.deepEqual(
    bed.to(10).pods.map(({ meta }) => meta.finalizers),
    [[], []],
  );
});

test('the Event of a failed Job gives the reason', () => {
  const reasons = (spec: Partial<Job['spec']>) => {
    const bed = new Bed();
    if (spec.backoffLimit === 0) bed.ends.set('work', 'Failed');
    bed.to(1).apply(job(bed, 'work', spec));
    const events = bed.to(30).all<EventRecord>('events');
    return events.map(({ reason }) => reason).filter((reason) => reason.endsWith('Exceeded'));
  };
  assert.deepEqual(reasons({ backoffLimit: 0 }), ['BackoffLimitExceeded']);
  // The two deleted pods count as failed and exceed backoffLimit, but the deadline came first.
  assert.deepEqual(reasons({ backoffLimit: 1, activeDeadlineNs: 5 * S }), ['DeadlineExceeded']);
});

// Pod GC runs every 20 s, and a node must be missing for 40 s.
test('a DaemonSet leaves its pod on a deleted node to the pod garbage collector', () => {
  const bed = new Bed().to(1);
  bed.apply(daemonSet(bed));
  bed.to(10).dead.add('n1');
  bed.delete('nodes', 'n1');
  assert.equal(bed.to(50).count('delete pods'), 0);
  assert.deepEqual([bed.to(90).count('delete pods'), bed.pods.length], [1, 2]);
});

test('a DaemonSet tries its status update twice even if pod creation fails', () => {
  const bed = new Bed().to(1);
  bed.endpoint.intercept = ({ call }) =>
    call.verb === 'create' || call.subresource === 'status' ? status(500, 'InternalError') : null;
  bed.apply(daemonSet(bed));
  const writes = bed
    .to(2)
    .writes()
    .filter((write) => !write.endsWith('events'));
  const sync = ['create pods', 'update daemonsets/status', 'update daemonsets/status'];
  assert.deepEqual(writes.slice(0, 6), [...sync, ...sync]);
});

test.run();
