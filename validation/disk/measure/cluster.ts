/**
 * Measures block writes and write latency of a real cluster around three compactions.
 *
 *   volume.sh IOPS 'npx tsx validation/disk/measure/cluster.ts BIN PORT NODES'
 *
 * It starts the load and waits for a line on standard input. Send that after 11 minutes or more,
 * when the cluster's creation has been compacted, and after the prediction is written down.
 */

import { once } from 'node:events';
import { readFileSync } from 'node:fs';
import { setTimeout as sleep } from 'node:timers/promises';
import { total } from '../../measure/readings.ts';
import { Cluster, SHAPES } from '../../own-cluster/measure/clusters.ts';
import { ControlPlane } from '../../twin/processes/control-plane.ts';

const PROBES = 100;
const PROBES_PER_SECOND = 20;
const CONFIG_MAPS = '/api/v1/namespaces/default/configmaps';
/** Each phase's first and last second, relative to the start of the compaction. */
const PHASES = { steady: [-32, -2], compacting: [-2, 28] } as const;
const RATES = { rollouts: 0.0006, jobs: 0.0015, patches: 0 };
const SHAPE = { ...SHAPES.services, deployments: 1, crds: 0, customResources: 0, rates: RATES };

const [bin, port, nodes] = process.argv.slice(2);
const plane = new ControlPlane(bin, Number(port), { etcdDirectory: `${process.env.MOUNT}/data` });
const latencies: { readonly atMs: number; readonly ms: number }[] = [];

interface Sample {
  readonly atMs: number;
  readonly compacted: number;
  readonly counters: readonly number[];
}

async function sample(): Promise<Sample> {
  const stat = readFileSync(`/sys/block/${process.env.DEVICE}/stat`, 'utf8').trim().split(/\s+/);
  const atMs = performance.now();
  const text = await plane.scrape('etcd');
  const entries = total(text, 'etcd_server_proposals_applied_total');
  const compacted = total(text, 'etcd_debugging_mvcc_compact_revision');
  return { atMs, compacted, counters: [entries, Number(stat[4]), 512 * Number(stat[6])] };
}

/** An open loop of small writes. One that fails counts as infinitely slow. */
async function startProbes(): Promise<NodeJS.Timeout> {
  const api = plane.client('admin');
  for (let i = 0; i < PROBES; i++)
    await api.create(CONFIG_MAPS, { metadata: { name: `probe-${i}` } });
  let sent = 0;
  return setInterval(async () => {
    const atMs = performance.now();
    const path = `${CONFIG_MAPS}/probe-${sent++ % PROBES}`;
    const { code } = await api.send('PATCH', path, { data: { sent: `${sent}` } });
    latencies.push({ atMs, ms: code === 200 ? performance.now() - atMs : Infinity });
  }, 1000 / PROBES_PER_SECOND);
}

function figures(from: Sample, to: Sample): (number | string)[] {
  const sorted = latencies
    .flatMap(({ atMs, ms }) => (atMs >= from.atMs && atMs < to.atMs ? ms : []))
    .sort((a, b) => a - b);
  return [
    ((to.atMs - from.atMs) / 1000).toFixed(1),
    ...to.counters.map((value, i) => value - from.counters[i]),
    ...[0.5, 0.99].map((q) => sorted[Math.floor(q * sorted.length)].toFixed(1)),
  ];
}

async function measureCompaction(): Promise<void> {
  const samples: Sample[] = [];
  const startMs = performance.now();
  for (let second = 0; second < 400; second++) {
    await sleep(startMs + 1000 * second - performance.now());
    samples.push(await sample());
    const start = second - PHASES.compacting[1] - 5;
    if (start + PHASES.steady[0] < 0 || samples[start].compacted === samples[start - 1].compacted)
      continue;
    for (const [phase, [from, to]] of Object.entries(PHASES))
      console.log([phase, ...figures(samples[start + from], samples[start + to])].join());
    return;
  }
  throw new Error('the API server did not compact');
}

try {
  await plane.start(Number(nodes));
  const cluster = new Cluster(plane, SHAPE, Number(nodes));
  await cluster.fill();
  const stopLoad = cluster.startLoad();
  const probes = await startProbes();
  console.log('phase,seconds,entries,block_writes,bytes_written,write_p50_ms,write_p99_ms');
  await once(process.stdin, 'data', { signal: AbortSignal.timeout(3_600_000) });
  for (let i = 0; i < 3; i++) await measureCompaction();
  clearInterval(probes);
  stopLoad();
} finally {
  await plane.stop();
}
process.exit(0);
