/** Checks put latency against closed forms for the stages that it passes through. */
import * as assert from 'node:assert/strict';
import { suite } from 'uvu';
import { quantileRank, sampleOfRank } from '../../../engine/metrics/index.ts';
import { freeCpu, MS, S, US, workload } from '../../support/scenario.ts';
import { near, type Outcome, simulate } from './bed.ts';

const test = suite('etcd/put');

/** Distinct CPU costs, so that a missing or extra stage changes the total. */
const costs = {
  ...freeCpu,
  'client.sendNs': 11 * US,
  'client.receiveNs': 13 * US,
  'etcd.grpcRequestNs': 101 * US,
  'etcd.grpcStackNs': 19 * US,
  'etcd.grpcResponseNs': 103 * US,
  'etcd.loopNs': 1011 * US,
  'etcd.loopUnsavedNs': 211 * US,
  'etcd.loopEntryNs': 53 * US,
  'etcd.messageNs': 307 * US,
  'etcd.applyNs': 503 * US,
};
/** An idle cluster with rare heartbeats and free backend commits. */
const calm = {
  version: '3.5',
  fsync: 7,
  backendFsync: 0,
  peerRtt: 3,
  clientRtt: 1,
  horizon: 6000,
  warmup: 900,
  constants: costs,
  etcd: { heartbeatIntervalNs: 20 * S, electionTimeoutNs: 200 * S },
} as const;
const oneClient = workload({ clients: 1, thinkTime: { kind: 'constant', value: 87 * MS } });
/** Request and response paths in us: client CPU, half a round trip and gRPC. */
const IN = 11 + 500 + 101;
const BACK = 103 + 500 + 13;
/**
 * CPU time in us of a Raft loop iteration (a turn) with one entry, with only a new commit index,
 * and with no WAL write. END is the work after the fsync.
 */
const TURN = 1011 + 53;
const EMPTY_TURN = 1011;
const UNSAVED_TURN = 211;
const END = 1011 / 3;
/** CPU time in us to read a peer message with and without an entry. */
const READ = 307 + 53;
const READ_EMPTY = 307;
const APPLY = 503;
/** From the leader's MsgApp to the acknowledgement of a follower with a sync of `F` us. */
const follower = (F: number): number => 3000 + READ + TURN + F + END + READ_EMPTY;

/** Asserts that every successful put took exactly `us` microseconds. */
function allTook(o: Outcome, us: number): void {
  const data = o.tally('wavetank_client_request_duration_seconds');
  assert.ok(data.total > 20);
  assert.equal(`${data.min / US} to ${data.max / US}`, `${us} to ${us}`);
}

// The leader sends before its own fsync. The follower acknowledges only after its fsync.
test('an idle put takes one follower fsync, one peer round trip and CPU time', () => {
  const o = simulate({ ...calm, workload: [oneClient] });
  allTook(o, IN + TURN + Math.max(7000 + END, follower(7000)) + EMPTY_TURN + APPLY + BACK);
});

// 3.6 acknowledges its own entry after the fsync, which takes another Raft loop iteration. It also
// pays for stack growth in the gRPC handler.
test('a single member needs one more Raft loop iteration per put in 3.6 than in 3.5', () => {
  const one = { ...calm, members: 1, workload: [oneClient] };
  allTook(simulate(one), IN + TURN + 7000 + END + APPLY + BACK);
  const cpu = 101 + 19 + TURN + END + EMPTY_TURN + APPLY + 103;
  allTook(simulate({ ...one, version: '3.6' }), 11 + 500 + cpu + 7000 + 500 + 13);
});

// etcd#14370 was fixed in 3.4.21 and 3.5.5.
test('an old single member responds before its fsync ends', () => {
  const waitsForFsync = (version: string): boolean => {
    const o = simulate({ ...calm, version, members: 1, workload: [oneClient] });
    return o.tally('wavetank_client_request_duration_seconds').min > calm.fsync * MS;
  };
  const versions = ['3.4.20', '3.4.21', '3.5.4', '3.5.5'];
  assert.deepEqual(versions.filter(waitsForFsync), ['3.4.21', '3.5.5']);
});

test('one slow follower does not delay puts to the leader', () => {
  const o = simulate({ ...calm, fsyncOf: { 'etcd/2': 60 }, workload: [oneClient] });
  allTook(o, IN + TURN + follower(7000) + EMPTY_TURN + APPLY + BACK);
});

// Committed entries are delivered in the next Ready, which waits for the leader's own fsync. This
// holds whether the leader acknowledges itself on append or after the fsync.
test('a slow leader delays every put, even with fast followers', () => {
  const o = simulate({ ...calm, fsyncOf: { 'etcd/0': 40 }, workload: [oneClient] });
  allTook(o, IN + TURN + 40_000 + END + EMPTY_TURN + APPLY + BACK);
});

// One hop forwards the proposal, and one returns the commit index.
test('a put through a follower adds two hops and two Raft loop iterations', () => {
  const o = simulate({ ...calm, workload: [{ ...oneClient, target: 'etcd/1' }] });
  const forward = UNSAVED_TURN + 1500 + READ;
  const commitIndex = EMPTY_TURN + 1500 + READ_EMPTY;
  const quorum = TURN + follower(7000);
  allTook(o, IN + forward + quorum + commitIndex + EMPTY_TURN + APPLY + BACK);
});

// With fsync time F, a put waits F/2 for the next Ready, F for its fsync, F/2 for a follower and
// F/2 for the Ready that commits it: 2.5 F. An idle follower fsyncs a batch's first message alone,
// which adds up to F. Batching makes this independent of the rate.
test('put latency stays near 2.5 to 3.5 fsyncs from 500 to 10,000 puts per second', () => {
  const F = 10;
  const means = [500, 1000, 2000, 5000, 10_000].map((ratePerSecond) => {
    const o = simulate({
      fsync: { kind: 'uniform', min: 0.8 * F * MS, max: 1.2 * F * MS },
      backendFsync: 0,
      peerRtt: 0.5,
      constants: freeCpu,
      workload: [workload({ ratePerSecond })],
      horizon: 5000,
      warmup: 1500,
    });
    near(o.throughput(), ratePerSecond, 0.05);
    return o.latency().mean;
  });
  for (const mean of means) assert.ok(mean > 2.3 * F && mean < 3.7 * F, `means ${means}`);
  near(means[4], means[2], 0.05);
});

// At 2000 puts per second, 20 arrive during a 10 ms fsync.
test('a WAL batch holds all entries that arrived during the previous fsync', () => {
  const o = simulate({
    fsync: 10,
    backendFsync: 0,
    constants: freeCpu,
    workload: [workload({ ratePerSecond: 2000 })],
    horizon: 5000,
    warmup: 1500,
  });
  const batches = o.tally('wavetank_etcd_wal_batch_entries', { member: 'etcd/0' });
  const entries = batches.sumHigh * 2 ** 32 + batches.sumLow;
  near(entries / batches.total, 20, 0.02);
  near(batches.total, 3.5 / 0.01, 0.02);
});

// 20 proposals queue during the follower's 10 ms fsync and are then forwarded one per message. The
// idle leader fsyncs the first alone (or a few, depending on Go's select), then the rest.
test('an idle leader fsyncs the first of many forwarded proposals separately', () => {
  const o = simulate({
    fsync: 0.1,
    fsyncOf: { 'etcd/1': 10 },
    backendFsync: 0,
    constants: freeCpu,
    workload: [workload({ ratePerSecond: 2000, target: 'etcd/1' })],
    horizon: 5000,
    warmup: 1500,
  });
  const batches = o.tally('wavetank_etcd_wal_batch_entries', { member: 'etcd/0' });
  const entries = (p: number): number => sampleOfRank(batches, quantileRank(batches.total, p));
  // Half of the batches are proposals that arrived with no fsync running. Half of the rest are the
  // first proposals of a burst.
  assert.ok(entries(0.7) <= 3, `${entries(0.7)}`);
  assert.ok(entries(0.9) >= 20, `${entries(0.9)}`);
});

// a = 0.2 ms: 500 entries in the 100 ms between two commits; then the commit stops the worker for
// two syncs of the backend's disk, D = 20 ms. X <= (100 / a) / (100 + D) = 500 puts each 120 ms.
test('the apply worker and the commits of the backend bound the throughput', () => {
  const o = simulate({
    version: '3.5',
    fsync: 0.1,
    backendFsync: 10,
    constants: { ...freeCpu, 'etcd.applyNs': 200 * US },
    workload: [workload({ clients: 300 })],
    horizon: 8000,
    warmup: 2000,
  });
  near(o.throughput(), 500 / 0.12, 0.01);
  // Little's law for 300 closed-loop clients.
  near(o.latency().mean, 300 / (500 / 120), 0.02);
});

const busy = {
  fsync: { kind: 'lognormal', mean: 2 * MS, p99: 6 * MS } as const,
  backendFsync: 3,
  clientRtt: 0.5,
  cores: 4,
  workload: [workload({ ratePerSecond: 900 })],
  horizon: 21_000,
  warmup: 1000,
};

test('disk utilization equals the fsync rate times the fsync duration', () => {
  const o = simulate({ ...busy, disk: { queueDepth: 1 } });
  const disk = o.result.metrics.resources.find((r) => r.name === 'etcd/0/disk/disk');
  assert.ok(disk !== undefined, o.result.metrics.resources.map((r) => r.name).join());
  const syncs = o.tally('etcd_disk_wal_fsync_duration_seconds', { member: 'etcd/0' });
  const seconds = (syncs.sumHigh * 2 ** 32 + syncs.sumLow) / S;
  assert.ok(disk.utilization > 0.5 && disk.utilization < 1);
  near(disk.utilization, seconds / 20, 0.001);
  near(disk.arrivals, syncs.total, 0.001);
});

test('requests in flight equal throughput times latency', () => {
  const o = simulate(busy);
  const level = o.result.metrics.levels.find(
    (l) => l.name === 'wavetank_client_requests_in_flight',
  );
  assert.ok(level !== undefined);
  const inFlight = level.perSegment.reduce((sum, s) => sum + s.integral, 0) / (20 * S);
  near(inFlight, o.throughput() * (o.latency().mean / 1000), 0.005);
});

// 32 responses of 100 us share one core with the apply worker. If they ran between the entries of a
// batch, each apply would take 100 us longer.
test('the apply worker finishes a batch before its responses are sent', () => {
  const o = simulate({
    members: 1,
    cores: 1,
    fsync: 1,
    backendFsync: 0,
    constants: { ...freeCpu, 'etcd.applyNs': 10 * US, 'etcd.grpcResponseNs': 100 * US },
    workload: [workload({ clients: 32 })],
    horizon: 2000,
    warmup: 1000,
  });
  const applies = o.tally('etcd_server_apply_duration_seconds');
  const mean = (applies.sumHigh * 2 ** 32 + applies.sumLow) / applies.total;
  assert.ok(applies.total > 1000 && mean < 30 * US, `${applies.total} of ${mean} ns`);
});

test('the stages of a put add up to its latency', () => {
  const o = simulate(busy);
  const stages = o.result.metrics.tallies.filter(
    (t) => t.name === 'wavetank_request_stage_duration_seconds' && t.labels.op === 'put',
  );
  const total = stages.reduce(
    (sum, t) => sum + t.perSegment.reduce((n, h) => n + h.sumHigh * 2 ** 32 + h.sumLow, 0),
    0,
  );
  near(total / MS, o.latency().mean * o.latency().count, 1e-9);
});

test.run();
