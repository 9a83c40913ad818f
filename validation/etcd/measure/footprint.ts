/**
 * Measures the memory and the restart CPU time of one etcd member under a list of loads, on Linux.
 * Optional arguments: the first and the last load.
 */
import { readFileSync, statSync } from 'node:fs';
import type { ClientHttp2Session } from 'node:http2';
import { setTimeout as sleep } from 'node:timers/promises';
import { call, dial, frame, open, putAll } from '../../twin/etcd/grpc.ts';
import { cpuSecondsOf } from '../../twin/etcd/member.ts';
import { serving } from '../../twin/etcd/operator.ts';
import { start } from './start.ts';

const HEADER =
  'set,keys,versions,key_bytes,value_bytes,puts_per_txn,snapshot_count,range_clients,watch_streams,' +
  'watchers,peak_anon_bytes,db_bytes,restart_cpu_s,restart_anon_bytes';
/** The first ten columns. `fit` rows set the model's constants; `check` rows only test them. */
const LOADS: readonly (readonly [string, ...number[]])[] = [
  ['fit', 1, 1, 32, 8, 1, 100_000, 0, 0, 0],
  ['fit', 600_000, 1, 32, 8, 100, 100, 0, 0, 0],
  ['fit', 1000, 600, 32, 8, 100, 100, 0, 0, 0],
  ['fit', 1, 300, 32, 1_000_000, 1, 100_000, 0, 0, 0],
  ['fit', 100, 300, 32, 256, 1, 100_000, 0, 0, 0],
  ['fit', 5000, 1, 32, 10_000, 1, 100_000, 8, 0, 0],
  ['fit', 1, 1, 32, 8, 1, 100_000, 0, 4000, 4000],
  ['fit', 1, 1, 32, 8, 1, 100_000, 0, 10, 50_000],
  ['check', 150_000, 1, 32, 200, 100, 100, 0, 0, 0],
  ['check', 60_000, 1, 128, 1000, 50, 100_000, 0, 0, 0],
  ['check', 50_000, 4, 64, 100, 100, 100_000, 0, 0, 0],
  ['check', 10, 200, 32, 100_000, 1, 100_000, 0, 0, 0],
  ['check', 4, 150, 32, 1_048_576, 1, 100_000, 0, 0, 0],
  ['check', 2000, 10, 64, 8000, 1, 100_000, 0, 0, 0],
  ['check', 2000, 10, 64, 8000, 1, 1000, 0, 0, 0],
  ['check', 10_000, 1, 64, 4000, 1, 100_000, 4, 0, 0],
  ['check', 1000, 1, 64, 30_000, 1, 100_000, 16, 0, 0],
  ['check', 5000, 2, 64, 2000, 1, 100_000, 0, 2000, 20_000],
];
const WRITERS = 8;
const RANGES_PER_CLIENT = 3;

/** Memory that the kernel cannot reclaim; the mapped database file is not part of it. */
function anonBytes(pid?: number): number {
  return 1024 * Number(/RssAnon:\s+(\d+)/.exec(readFileSync(`/proc/${pid}/status`, 'utf8'))?.[1]);
}

/** Keys are written in scattered order, as in a real store. */
async function write(session: ClientHttp2Session, load: readonly number[]): Promise<void> {
  const [keys, versions, keyBytes, valueBytes, perTxn] = load;
  const value = Buffer.alloc(valueBytes, 'v');
  const name = (i: number) => `/k/${(Math.imul(i % keys, 2654435761) >>> 0).toString(16)}/`;
  let next = 0;
  const writer = async (): Promise<void> => {
    while (next < keys * versions) {
      const names = Array.from({ length: perTxn }, () => name(next++).padEnd(keyBytes, 'x'));
      if (perTxn === 1) await call(session, 'KV/Put', { 1: names[0], 2: value });
      else await call(session, 'KV/Txn', putAll(names, value));
    }
  };
  await Promise.all(Array.from({ length: WRITERS }, writer));
}

async function readAll(session: ClientHttp2Session): Promise<void> {
  for (let i = 0; i < RANGES_PER_CLIENT; i++)
    await call(session, 'KV/Range', { 1: '/k/', 2: '/k0' });
}

/** Opens a stream of idle watchers and waits until etcd has confirmed each. */
function watch(session: ClientHttp2Session, id: number, watchers: number): Promise<void> {
  return new Promise((resolve) => {
    let left = watchers;
    const stream = open(session, 'Watch/Watch', () => --left === 0 && resolve());
    const create = (i: number): Buffer => frame({ 1: { 1: `/w/${id}/${i}` } });
    stream.write(Buffer.concat(Array.from({ length: watchers }, (_, i) => create(i))));
  });
}

async function measure(load: readonly number[]): Promise<number[]> {
  const [snapshots, rangeClients, streams, watchers] = load.slice(5);
  const flags = [`--snapshot-count=${snapshots}`, '--quota-backend-bytes=8000000000'];
  const etcd = await start({ etcd: { members: 1 } }, { flags });
  const member = etcd.leader;
  const session = dial(member.options.operatorUrl);
  let peak = 0;
  const sampler = setInterval(() => {
    peak = Math.max(peak, anonBytes(member.process?.pid));
  }, 20);
  for (let i = 0; i < streams; i++) await watch(session, i, watchers / streams);
  await write(session, load);
  await Promise.all(Array.from({ length: rangeClients }, () => readAll(session)));
  await sleep(300);
  clearInterval(sampler);
  await member.stop();
  const dbBytes = statSync(`${member.directory}/data/member/snap/db`).size;
  member.start();
  await serving(member);
  const pid = member.process?.pid;
  const row = [peak, dbBytes, Number(cpuSecondsOf(pid).toFixed(2)), anonBytes(pid)];
  await etcd.stop();
  return row;
}

console.log(HEADER);
const [first = 1, last = LOADS.length] = process.argv.slice(2).map(Number);
for (const [set, ...load] of LOADS.slice(first - 1, last)) {
  console.log([set, ...load, ...(await measure(load))].join(','));
}
