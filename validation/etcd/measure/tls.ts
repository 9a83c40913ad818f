/**
 * Measures the CPU time that TLS costs etcd, on Linux. Two clusters run side by side, one with TLS
 * and one without, and take each load in turns. Prints the medians of the turns.
 *
 * Usage, in a directory with the keys of validation/api-server/measure/serve.sh:
 *     npx tsx tls.ts /usr/bin/etcd > tls.csv
 */
import { type ChildProcess, spawn } from 'node:child_process';
import { once } from 'node:events';
import { mkdtempSync, readdirSync, readFileSync, rmSync } from 'node:fs';
import { type ClientHttp2Session, connect } from 'node:http2';
import { setTimeout as sleep } from 'node:timers/promises';
import { call, field, frame, open } from './grpc.ts';

/** The link that uses TLS. `client` runs one member; `peer` runs three, with plaintext clients. */
type Link = 'client' | 'peer';
type Load = readonly [op: string, valueBytes: number, clients: number, requests: number];
interface Cluster {
  readonly members: readonly ChildProcess[];
  readonly url: string;
  readonly session: ClientHttp2Session;
}

const PUTS: readonly Load[] = [
  ['put', 256, 1, 200],
  ['put', 256, 16, 640],
  ['put', 8000, 16, 320],
  ['put', 200_000, 4, 32],
];
/** Puts whose events go to `WATCH_STREAMS` streams. The streams stay open, so it comes last. */
const WATCHED: Load = ['watched-put', 256, 1, 60];
const WATCH_STREAMS = 10;
const LOADS: Record<Link, readonly Load[]> = {
  client: [
    ['get', 256, 16, 640],
    ['get', 500_000, 4, 64],
    ['connect', 256, 1, 10],
    ...PUTS,
    WATCHED,
  ],
  peer: PUTS,
};
const TURNS = 9;
const [cert, key, ca] = ['admin.crt', 'admin.key', 'ca.crt'].map((f) => readFileSync(`pki/${f}`));
const dir = mkdtempSync('/dev/shm/tls-');
process.once('exit', () => rmSync(dir, { recursive: true }));

function dial(url: string): ClientHttp2Session {
  const settings = { initialWindowSize: 1 << 24 };
  const session = connect(url, { cert, key, ca, settings, maxSessionMemory: 1000 });
  return session.on('error', () => {}).on('connect', () => session.setLocalWindowSize(1 << 26));
}

async function start(link: Link, tls: boolean): Promise<Cluster> {
  const url = (of: Link, i: number) =>
    `http${tls && of === link ? 's' : ''}://127.0.0.1:${(tls ? 24100 : 24200) + (of === 'peer' ? 10 : 0) + i}`;
  const ids = link === 'peer' ? [0, 1, 2] : [0];
  const keys = ['cert-file=pki/server.crt', 'key-file=pki/server.key'];
  keys.push('trusted-ca-file=pki/ca.crt', 'client-cert-auth');
  const members = ids.map((i) => {
    const flags = [
      `--name=m${i}`,
      `--data-dir=${dir}/${link}-${tls}-${i}`,
      `--initial-cluster=${ids.map((j) => `m${j}=${url('peer', j)}`).join(',')}`,
      `--initial-advertise-peer-urls=${url('peer', i)}`,
      `--listen-peer-urls=${url('peer', i)}`,
      `--listen-client-urls=${url('client', i)}`,
      `--advertise-client-urls=${url('client', i)}`,
      // The first member becomes the leader.
      `--election-timeout=${i === 0 ? 1000 : 20_000}`,
      ...(tls ? keys.map((flag) => `--${link === 'peer' ? 'peer-' : ''}${flag}`) : []),
    ];
    const etcd = spawn(process.argv[2], flags, { stdio: 'ignore' });
    process.once('exit', () => etcd.kill('SIGKILL'));
    return etcd;
  });
  while (members[0].exitCode === null) {
    await sleep(200);
    const session = dial(url('client', 0));
    try {
      await call(session, 'KV/Range', field(1, Buffer.from('none')));
      return { members, url: url('client', 0), session };
    } catch {
      session.destroy();
    }
  }
  throw new Error('etcd exited at start');
}

/** Returns the CPU time of all threads of all members. */
function cpuNs({ members }: Cluster): number {
  const threads = members.flatMap(({ pid }) =>
    readdirSync(`/proc/${pid}/task`).map((id) => `/proc/${pid}/task/${id}/schedstat`),
  );
  return threads.reduce((sum, file) => sum + Number.parseInt(readFileSync(file, 'utf8'), 10), 0);
}

/** CPU time per request, in microseconds. */
async function turn(cluster: Cluster, [op, bytes, clients, requests]: Load): Promise<number> {
  const get = field(1, Buffer.from('key'));
  const put = Buffer.concat([get, field(2, Buffer.alloc(bytes, 'v'))]);
  await call(cluster.session, 'KV/Put', put);
  // Wait for the backend commit before reads, which would otherwise copy uncommitted writes.
  const isPut = op.endsWith('put');
  if (!isPut) await sleep(150);
  const client = async (): Promise<void> => {
    for (let i = 0; i < requests / clients; i++) {
      const session = op === 'connect' ? dial(cluster.url) : cluster.session;
      await call(session, isPut ? 'KV/Put' : 'KV/Range', isPut ? put : get);
      if (op === 'connect') session.destroy();
    }
  };
  const before = cpuNs(cluster);
  await Promise.all(Array.from({ length: clients }, client));
  return (cpuNs(cluster) - before) / requests / 1000;
}

async function watch({ session }: Cluster): Promise<void> {
  for (let i = 0; i < WATCH_STREAMS; i++) {
    const stream = open(session, 'Watch/Watch').on('error', () => {});
    stream.write(frame(field(1, field(1, Buffer.from('key')))));
    await once(stream, 'data');
  }
}

const median = (values: number[]) => Math.round(values.sort((a, b) => a - b)[values.length >> 1]);

console.log('link,op,value_bytes,clients,plain_us,tls_us,extra_us');
for (const link of ['client', 'peer'] as const) {
  const clusters = [await start(link, false), await start(link, true)];
  for (const load of LOADS[link]) {
    if (load === WATCHED) await Promise.all(clusters.map(watch));
    const [plain, tls]: number[][] = [[], []];
    for (let i = 0; i < TURNS; i++) {
      plain.push(await turn(clusters[0], load));
      tls.push(await turn(clusters[1], load));
    }
    const extra = tls.map((us, i) => us - plain[i]);
    console.log([link, ...load.slice(0, 3), ...[plain, tls, extra].map(median)].join(','));
  }
  for (const { session } of clusters) session.destroy();
  const members = clusters.flatMap((cluster) => cluster.members);
  await Promise.all(members.map((etcd) => etcd.kill('SIGKILL') && once(etcd, 'exit')));
}
