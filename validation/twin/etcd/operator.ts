/** Runs maintenance on real members, with the steps and the polling of the model's operator. */
import { once } from 'node:events';
import { setTimeout as sleep } from 'node:timers/promises';
import type { RealEtcd } from './cluster.ts';
import { putAll } from './grpc.ts';
import type { RealMember } from './member.ts';
import { program } from './programs.ts';

const RETRY_MS = 1000;
const POLL_MS = 50;
const RESTART_MS = 100;
/** Concurrent writes all pass etcd's quota check, so the file can exceed the quota. */
const FILL_WRITES_MAX = 16;
/** Filler sorts after all other keys. With its key, a value fills four pages. */
export const FILLER = { prefix: '~', value: Buffer.alloc(16_300), bytes: 16_384, batch: 64 };

/** Repeats a refused command. The end of the run bounds this wait and the next. */
async function insist(command: () => Promise<void>): Promise<void> {
  await command().catch(() => sleep(RETRY_MS).then(() => insist(command)));
}

/** etcd answers clients only after it has caught up with a leader. */
export async function serving(member: RealMember): Promise<void> {
  while (member.process === null || (await member.status()) === null) await sleep(POLL_MS);
}

/** Ends at a whole second, when the operator of a rolling restart would notice. */
export async function restart(member: RealMember, isGraceful: boolean): Promise<void> {
  const startMs = performance.now();
  await member.stop(isGraceful ? 'SIGTERM' : 'SIGKILL');
  await sleep(RESTART_MS);
  member.start();
  await serving(member);
  await sleep(RETRY_MS - ((performance.now() - startMs) % RETRY_MS));
}

export async function promote(etcd: RealEtcd, member: RealMember): Promise<void> {
  await etcd.leader.call('Cluster/MemberPromote', { 1: member.id });
  member.role = 'voter';
}

/** The removed member exits by itself. */
export async function remove(etcd: RealEtcd, member: RealMember): Promise<void> {
  await etcd.leader.call('Cluster/MemberRemove', { 1: member.id });
  member.role = 'none';
}

export async function replace(etcd: RealEtcd, member: RealMember, asLearner: boolean) {
  await insist(async () => (member.role === 'none' ? undefined : remove(etcd, member)));
  await insist(() => etcd.add(member, asLearner));
  await serving(member);
  if (asLearner) await insist(() => promote(etcd, member));
}

/** Returns the snapshot's path. */
export async function saveSnapshot(member: RealMember): Promise<string> {
  const path = `snapshot-${performance.now()}.db`;
  const endpoint = `--endpoints=${member.options.operatorUrl}`;
  if (member.process === null) throw new Error('the member is down');
  const child = member.spawn(program('etcdctl'), endpoint, 'snapshot', 'save', path);
  const [code] = await once(child, 'exit');
  if (code !== 0) throw new Error('the snapshot failed');
  return path;
}

/** Returns when the serving members have the filler. It stops after a refused write. */
export async function fillQuota(etcd: RealEtcd, fraction: number, isSuperseded: boolean) {
  const { leader, scenario } = etcd;
  const { prefix, value, bytes, batch } = FILLER;
  const inUseBytes = (await leader.status())?.inUseBytes ?? Infinity;
  const count = Math.ceil((fraction * scenario.etcd.quotaBackendBytes - inUseBytes) / bytes);
  const writes: Promise<unknown>[] = [];
  for (let i = 0; i < count && !(await writes.at(-FILL_WRITES_MAX)); i += batch) {
    const keys = Array.from({ length: Math.min(batch, count - i) }, (_, k) => `${prefix}${i + k}`);
    writes.push(leader.call('KV/Txn', putAll(keys, value)).then(() => false, Boolean));
    await sleep(1);
  }
  await Promise.all(writes);
  if (isSuperseded) await leader.call('KV/DeleteRange', { 1: prefix, 2: '\0' });
  await Promise.allSettled(etcd.resolve().map((one) => one.call('KV/Range', { 1: '-' }, RETRY_MS)));
}

export async function disarm({ leader }: RealEtcd): Promise<void> {
  const deactivate = 2;
  for (const { integers } of (await leader.call('Maintenance/Alarm')).list(2)) {
    await leader.call('Maintenance/Alarm', { 1: deactivate, 2: integers[1], 3: integers[2] });
  }
}
