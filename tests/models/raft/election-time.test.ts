import * as assert from 'node:assert';
import { suite } from 'uvu';
import { Cluster, type Member } from './cluster.ts';

const test = suite('time to elect');

const TICK_MS = 100;
/** Pre-vote and vote on a LAN: two round trips of 0.5 ms and two fsyncs of 2 ms. */
const ROUNDS_MS = 5;
/** Campaigns that start within one vote's latency are treated as simultaneous. */
const CROSS_MS = 2.5;

interface Ticker {
  readonly member: Member;
  atMs: number;
}

/** Crashes the leader between two heartbeats and times the election. Tick phases are random. */
function electOnce(n: number, preVote: boolean, uniform: () => number) {
  const group = new Cluster({
    voters: Array.from({ length: n }, (_, i) => i + 1),
    preVote,
    checkQuorum: true,
    draw: (_, ticks) => Math.floor(uniform() * ticks),
  });
  group.member(1).raft.campaign();
  group.settle();
  const term = group.member(1).raft.term;
  const crashMs = uniform() * TICK_MS;
  group.crash(group.member(1));
  const tickers: Ticker[] = group.members
    .slice(1)
    .map((member) => ({ member, atMs: uniform() * TICK_MS }));
  for (;;) {
    const nowMs = Math.min(...tickers.map((t) => t.atMs));
    for (const ticker of tickers) {
      if (ticker.atMs >= nowMs + CROSS_MS) continue;
      ticker.member.raft.tick();
      ticker.atMs += TICK_MS;
    }
    group.settle();
    const leader = group.leader();
    if (leader) return { ms: nowMs + ROUNDS_MS - crashMs, terms: leader.raft.term - term };
  }
}

/** Median time and share of elections that took more than one term. */
function elections(n: number, preVote: boolean, runs: number) {
  let state = 12345;
  const uniform = () => {
    state = (Math.imul(state, 1664525) + 1013904223) | 0;
    return (state >>> 0) / 0x100000000;
  };
  const all = Array.from({ length: runs }, () => electOnce(n, preVote, uniform));
  const times = all.map((e) => e.ms).sort((a, b) => a - b);
  const repeated = all.filter((e) => e.terms > 1).length / runs;
  return { median: times[runs >> 1], first: times[0], repeated };
}

// The minimum of n - 1 random timeouts of 10..19 ticks has a median of 1.19 s for three members.
test('three members with pre-vote elect a leader in 1.2 s, rarely with a second term', () => {
  const { median, first, repeated } = elections(3, true, 600);
  assert.ok(median > 1130 && median < 1250, `median ${median}`);
  assert.ok(first > 800, `first ${first}`); // the shortest timeout is ten ticks
  assert.ok(repeated < 0.03, `repeated ${repeated}`);
});

test('five members elect a leader faster than three', () => {
  const { median } = elections(5, true, 400);
  assert.ok(median > 1020 && median < 1110, `median ${median}`);
});

// Without pre-vote, a member ignores a vote request during its leader lease. The candidate has
// already raised its term and must wait for another timeout.
test('without pre-vote, about 10 % of three-member elections need another term', () => {
  const { repeated } = elections(3, false, 600);
  assert.ok(repeated > 0.05 && repeated < 0.15, `repeated ${repeated}`);
});

test.run();
