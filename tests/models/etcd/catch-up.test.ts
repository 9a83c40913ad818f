/**
 * Tests returning members: what they replay and receive, and that nothing is lost or duplicated.
 */
import * as assert from 'node:assert/strict';
import { suite } from 'uvu';
import { S, workload } from '../../support/scenario.ts';
import { type Bed, type ClusterOptionsOrScenario, near, open } from './bed.ts';

const test = suite('etcd/catch-up');

/** Puts at a steady rate for as long as it takes to write `entries` from 1 s on. */
function puts(entries: number, ratePerSecond = 2000) {
  const stopNs = S + (entries / ratePerSecond) * S + 1;
  return workload({ ratePerSecond, arrivals: 'constant', stopNs });
}

/** Asserts that all members have the same applied index, commit index and log. */
function assertConverged(bed: Bed): void {
  const { members } = bed.etcd;
  const [first] = members;
  for (const member of members) {
    assert.equal(member.applier.appliedIndex, first.applier.appliedIndex, member.name);
    assert.equal(member.raft.committed, first.raft.committed);
    const from = Math.max(member.raft.log.firstIndex, first.raft.log.firstIndex);
    for (let index = from; index <= first.raft.committed; index++) {
      assert.equal(member.raft.log.proposal(index), first.raft.log.proposal(index));
    }
  }
}

/** Counts the snapshots sent to a follower that restarts after missing `entries` entries. */
function snapshotsAfter(entries: number, options: ClusterOptionsOrScenario): number {
  const bed = open({ ...options, workload: [puts(entries)], horizon: 60_000 });
  bed.to(900);
  bed.etcd.kill(2, false);
  const back = 1000 + entries / 2 + 500;
  bed.to(back);
  const behind = bed.leader().raft.committed - bed.member(2).raft.log.lastIndex;
  near(behind, entries, 0.001);
  bed.etcd.boot(2);
  const { applier } = bed.member(2);
  const goal = bed.leader().raft.committed;
  bed.until(() => applier.appliedIndex >= goal, 'caught up');
  bed.to(bed.now() + 2000);
  assertConverged(bed);
  const o = bed.end();
  return o.tally('etcd_network_snapshot_send_total_duration_seconds').total;
}

// Every 100 entries, 3.6 truncates the in-memory log to the last 5000.
test('in 3.6, a follower needs a snapshot at 5200 entries behind but not at 4800', () => {
  assert.deepEqual(
    [5200, 4800].map((n) => snapshotsAfter(n, { version: '3.6' })),
    [1, 0],
  );
});

// 3.5 truncates the log to 5000 entries only at a snapshot, every 100,000 entries by default.
test('in 3.5, a follower catches up from the log unless a snapshot truncated it', () => {
  const early = { version: '3.5', etcd: { snapshotCount: 10_000 } };
  assert.equal(snapshotsAfter(5200, { version: '3.5' }), 0);
  assert.equal(snapshotsAfter(9000, early), 0);
  assert.equal(snapshotsAfter(16_000, early), 1);
});

// The others write more entries than the ring of proposals holds.
test('a follower catches up after 140,000 entries, whatever its log held', () => {
  const bed = open({ version: '3.6', workload: [puts(140_000, 5000)], horizon: 60_000 });
  bed.to(1250);
  bed.etcd.kill(2, false);
  bed.to(30_000);
  const { proposals } = bed.etcd.shared;
  const { log } = bed.member(2).raft;
  assert.equal(proposals.ifKept(log.proposal(log.lastIndex)), 0);
  bed.etcd.boot(2);
  bed.to(40_000);
  assertConverged(bed);
  assert.equal(bed.end().tally('etcd_network_snapshot_send_total_duration_seconds').total, 1);
});

/** Restarts a follower that missed 6000 entries and needs a 200 MB snapshot. */
function farBehind(bandwidthBytesPerSecond = 25e6, disk: { fsync?: number } = {}): Bed {
  const bed = open({
    version: '3.6',
    etcd: { preloadKeys: 200e6 / 10_240, preloadKeyBytes: 80, preloadValueBytes: 8192 },
    network: { bandwidthBytesPerSecond },
    ...disk,
    workload: [puts(6000)],
    horizon: 60_000,
  });
  bed.to(900);
  bed.etcd.kill(2, false);
  bed.to(5000);
  bed.etcd.boot(2);
  bed.until(() => bed.member(2).isListening, 'it listens');
  return bed;
}

/** The key index takes 0.8 us per revision and 5.5 us per key. */
function indexMs({ etcd }: Bed): number {
  return (0.8 * etcd.shared.keys.revisions + 5.5 * etcd.shared.keys.liveKeys) / 1000;
}

// The snapshot is read while it is sent. It is then fsynced, opened at 1 GB/s and indexed.
test('snapshot transfer and install times follow from the snapshot size', () => {
  const bytes = 200 * 1e6;
  const bed = farBehind(125e6, { fsync: 1 });
  const from = bed.now();
  bed.until(() => bed.member(2).raft.log.offset > 5000, 'raft took the snapshot');
  const readAndSent = bed.now() - from;
  near(readAndSent, (1000 * bytes) / 125e6, 0.1);
  bed.until(() => bed.member(2).applier.appliedIndex > 5000, 'installed');
  near(bed.now() - from - readAndSent, bytes / 1e6 + indexMs(bed), 0.1);
  near(bed.member(2).backend.fileBytes, bytes, 0.05);
  bed.to(bed.now() + 1000);
  assertConverged(bed);
});

test('a snapshot copies the database file of the leader, including free pages', () => {
  const bed = open({ version: '3.6', workload: [puts(6000)], horizon: 60_000 });
  bed.to(900);
  bed.etcd.kill(2, false);
  bed.to(5000);
  const { backend } = bed.leader();
  backend.grow(100e6);
  backend.free(100e6);
  bed.etcd.boot(2);
  bed.until(() => bed.member(2).raft.log.offset > 5000, 'raft took the snapshot');
  const takenAt = bed.now();
  bed.until(() => bed.member(2).applier.appliedIndex > 5000, 'installed');
  // The file is opened at 1 GB/s, as at startup.
  near(bed.now() - takenAt, backend.fileBytes / 1e6 + indexMs(bed), 0.05);
  assert.equal(bed.member(2).backend.fileBytes, backend.fileBytes);
  assert.equal(bed.member(2).backend.freeBytes, 100e6);
});

// The follower misses 4.5 s x 1500/s = 6750 entries. Entries that arrive during the install must be
// applied even if the load stops then. Entries queued behind the 4 s defragmentation are no longer
// in the log.
test('a follower applies all entries after it installs a snapshot under load', () => {
  for (const defrag of [false, true]) {
    const bed = open({
      version: '3.6',
      etcd: { preloadKeys: 100_000, preloadKeyBytes: 80, preloadValueBytes: 8192 },
      workload: [puts(21_000, 1500)],
      horizon: 30_000,
      constants: defrag ? {} : { 'etcd.bootReadBytesPerSecond': 1e8 },
    });
    bed.to(3000);
    if (defrag) bed.member(2).maintenance.defrag();
    bed.to(3500);
    const { network } = bed.etcd.shared;
    const cut = network.isolate(network.host('etcd/2'));
    bed.to(8000);
    network.heal(cut);
    bed.to(29_000);
    assert.ok(bed.member(2).raft.log.offset > 5000, 'a snapshot was received');
    assertConverged(bed);
  }
});

// What was applied up to the last commit of the backend is in the file; the rest is replayed.
test('a restarted member replays only the entries after its last backend commit', () => {
  const bed = open({ workload: [puts(4000, 1000)], horizon: 30_000 });
  bed.to(3050);
  const member = bed.member(2);
  const inFile = member.backend.committedIndex;
  const applied = member.applier.appliedIndex;
  assert.ok(inFile > 1800 && inFile < applied, `${inFile} of ${applied}`);
  bed.etcd.kill(2, false);
  bed.etcd.boot(2);
  bed.until(() => member.isListening, 'it listens');
  assert.equal(member.applier.appliedIndex, inFile);
  bed.to(9000);
  assertConverged(bed);
  // Each put creates exactly one revision.
  assert.equal(bed.etcd.shared.keys.revision, 1 + 4000);
  const o = bed.end();
  const total = o.counter('etcd_server_proposals_applied_total', { member: 'etcd/2' });
  const others = o.counter('etcd_server_proposals_applied_total', { member: 'etcd/1' });
  assert.equal(total - others, applied - inFile);
});

// All members are killed under load. Two of them have fsynced every acknowledged put.
test('acknowledged writes survive a crash of all members', () => {
  const bed = open({
    fsync: 3,
    workload: [workload({ clients: 50, stopNs: 6 * S, retries: 40, retryBackoffNs: 100e6 })],
    horizon: 30_000,
  });
  bed.to(2500);
  const acknowledged = Math.max(...bed.etcd.members.map((m) => m.applier.appliedIndex));
  const proposals = new Map<number, number>();
  const { log } = bed.leader().raft;
  for (let i = log.firstIndex; i <= acknowledged; i++) proposals.set(i, log.proposal(i));
  for (const member of bed.etcd.members) bed.etcd.kill(member.index, false);
  bed.to(4000);
  for (const member of bed.etcd.members) bed.etcd.boot(member.index);
  bed.to(12_000);
  assertConverged(bed);
  for (const member of bed.etcd.members) {
    assert.ok(member.applier.appliedIndex > acknowledged);
    for (const [index, proposal] of proposals) {
      if (index < member.raft.log.firstIndex) continue;
      assert.equal(member.raft.log.proposal(index), proposal);
    }
  }
  assert.equal(bed.end().outcomes().reset, undefined);
});

// A follower exits when it cannot write its WAL.
test('a member exits on a full disk and can restart once space is free', () => {
  const bed = open({ workload: [puts(10_000, 1000)], horizon: 30_000 });
  bed.to(2000);
  bed.member(2).walDisk.full(true);
  bed.to(2500);
  assert.equal(bed.member(2).isUp, false);
  bed.etcd.boot(2);
  bed.to(4000);
  assert.equal(bed.member(2).isUp, false);
  bed.member(2).walDisk.full(false);
  bed.etcd.boot(2);
  bed.to(15_000);
  assertConverged(bed);
});

// The transfer ends when the receiver has stored the snapshot. The leader keeps its log 30 s more.
test('a slow snapshot transfer is not repeated', () => {
  const bed = farBehind();
  bed.until(() => bed.member(2).raft.log.offset > 5000, 'raft took the snapshot');
  const takenAt = bed.now();
  bed.until(() => bed.leader().maintenance.sendingSnapshots === 0, 'the log is let go');
  assert.equal(Math.round(bed.now() - takenAt), 30_000);
  assert.equal(bed.end().tally('etcd_network_snapshot_send_total_duration_seconds').total, 1);
});

test('if the receiver crashes, the leader releases its log and resends the snapshot', () => {
  const bed = farBehind();
  bed.to(9000);
  assert.equal(bed.leader().maintenance.sendingSnapshots, 1);
  bed.etcd.kill(2, false);
  assert.equal(bed.leader().maintenance.sendingSnapshots, 0);
  bed.to(20_000);
  bed.etcd.boot(2);
  bed.to(40_000);
  assertConverged(bed);
});

// The port is open, but the member serves only after its publish entry is applied. Pending dials
// are polled every 50 ms.
test('a starting member serves no clients until it has caught up', () => {
  const bed = farBehind();
  const [port] = bed.etcd.ports.values();
  bed.until(() => port.isConnected(2) || bed.member(2).applier.appliedIndex > 6000, 'caught up');
  assert.equal(port.isConnected(2), false);
  bed.to(bed.now() + 50);
  assert.equal(port.isConnected(2), true);
});

test('a starting member serves no clients without a quorum', () => {
  const bed = open({ workload: [puts(100)], horizon: 30_000 });
  const [port] = bed.etcd.ports.values();
  bed.to(2000);
  for (const index of [0, 1, 2]) bed.etcd.kill(index, false);
  bed.etcd.boot(1);
  bed.to(15_000);
  assert.equal(port.isConnected(1), false);
  bed.etcd.boot(0);
  bed.until(() => bed.member(1).raft.lead !== 0, 'a leader');
  bed.to(bed.now() + 60);
  assert.equal(port.isConnected(1), true);
});

test.run();
