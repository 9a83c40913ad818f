/** Keeps the long fsyncs of each member, because one slow disk changes the elections per day. */
import { measuredTailNode } from '../../scenario/fields/measured-tail.ts';
import { measuredTailFrom } from '../disk/measured-tail.ts';
import type { Draft } from './draft.ts';
import type { Match, Questions } from './questions.ts';
import { instanceOf } from './series.ts';

const FSYNC = 'etcd_disk_wal_fsync_duration_seconds';
const LEADER_CHANGES = 'etcd_server_leader_changes_seen_total';

function tailOf(ask: Questions, instance: string) {
  const match: Match = (labels) => instanceOf(labels) === instance;
  const fsyncs = ask.histogram(FSYNC, match);
  const [count] = ask.series(`${FSYNC}_count`, match);
  if (fsyncs === null || count === undefined) return [];
  // A counter that starts at 0 also counts the first leader.
  const [leaderChanges] = ask
    .series(LEADER_CHANGES, match)
    .map((one) => Math.max(0, ask.increase(one) - Number(one.values[0] === 0)));
  const { measuredTail } = measuredTailFrom(fsyncs, {
    seconds: ask.secondsOf(count),
    leaderChanges,
  });
  return measuredTail === undefined ? [] : [measuredTailNode(measuredTail)];
}

/** A member without metrics gets the tail of the first. */
export function addTails(draft: Draft, ask: Questions): void {
  const [first, ...others] = ask.instances(`${FSYNC}_count`).flatMap((one) => tailOf(ask, one));
  if (first === undefined) return;
  const text = 'The long fsyncs of one member, for the estimate of elections per day.';
  draft.put('etcd.walDisk.measuredTail', first, text);
  for (const [i, tail] of others.slice(0, Number(draft.get('etcd.members')) - 1).entries())
    draft.put(`etcd.overrides.etcd/${i + 1}.walDisk.measuredTail`, tail, text);
}
