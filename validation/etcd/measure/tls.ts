/**
 * Measures the CPU time that TLS costs etcd, on Linux. Two clusters run side by side, one with TLS
 * and one without, and take each load in turns. Prints the medians of the turns.
 */
import type { ClientHttp2Session } from 'node:http2';
import { setTimeout as sleep } from 'node:timers/promises';
import type { RealEtcd } from '../../twin/etcd/cluster.ts';
import { call, dial, frame, open } from '../../twin/etcd/grpc.ts';
import { start } from './start.ts';

/** The link that uses TLS. `client` runs one member; `peer` runs three, with plaintext clients. */
type Link = 'client' | 'peer';
type Load = readonly [op: string, valueBytes: number, clients: number, requests: number];
interface Cluster {
  readonly etcd: RealEtcd;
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

async function clusterOf(link: Link, tls: Link[]): Promise<Cluster> {
  const etcd = await start({ etcd: { members: link === 'peer' ? 3 : 1 } }, { tls });
  return { etcd, session: dial(etcd.clientUrl('etcd/0')) };
}

/** CPU time per request, in microseconds. */
async function turn(cluster: Cluster, [op, bytes, clients, requests]: Load): Promise<number> {
  const get = { 1: 'key' };
  const put = { ...get, 2: Buffer.alloc(bytes, 'v') };
  await call(cluster.session, 'KV/Put', put);
  // Wait for the backend commit before reads, which would otherwise copy uncommitted writes.
  const isPut = op.endsWith('put');
  if (!isPut) await sleep(150);
  const client = async (): Promise<void> => {
    for (let i = 0; i < requests / clients; i++) {
      const session = op === 'connect' ? dial(cluster.etcd.clientUrl('etcd/0')) : cluster.session;
      await call(session, isPut ? 'KV/Put' : 'KV/Range', isPut ? put : get);
      if (op === 'connect') session.destroy();
    }
  };
  const before = cluster.etcd.cpuSeconds();
  await Promise.all(Array.from({ length: clients }, client));
  return (cluster.etcd.cpuSeconds() - before) * (1e6 / requests);
}

async function watch({ session }: Cluster): Promise<void> {
  for (let i = 0; i < WATCH_STREAMS; i++) {
    await new Promise((done) =>
      open(session, 'Watch/Watch', done).write(frame({ 1: { 1: 'key' } })),
    );
  }
}

const median = (values: number[]) => Math.round(values.sort((a, b) => a - b)[values.length >> 1]);

console.log('link,op,value_bytes,clients,plain_us,tls_us,extra_us');
for (const link of ['client', 'peer'] as const) {
  const clusters = [await clusterOf(link, []), await clusterOf(link, [link])];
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
  for (const { etcd } of clusters) await etcd.stop();
}
process.exit();
