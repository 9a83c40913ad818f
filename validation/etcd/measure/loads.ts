/** Measures latency and throughput with load.go, and prints a load file for `wavetank accuracy`. */
import { readFileSync } from 'node:fs';
import { createInterface } from 'node:readline';
import { fileURLToPath } from 'node:url';
import { sum } from 'simple-statistics';
import type { RealEtcd } from '../../twin/etcd/cluster.ts';
import { cpuSecondsOf } from '../../twin/etcd/member.ts';
import { start } from './start.ts';
import { sweep } from './sweep.ts';

const CLUSTER = { members: '1', fsync: '0', distribution: 'constant', rtt: '1' };
const LOAD = { op: 'put', clients: '1', rate: '0', bytes: '256', warmup: '1.5s', window: '8s' };
const QUANTILES = { min: 0, p10: 0.1, p50: 0.5, p90: 0.9, p99: 0.99, p999: 0.999, max: 1 };

async function usage(etcd: RealEtcd, clientPid?: number) {
  const childOf = (pid?: number) => Number(readFileSync(`/proc/${pid}/task/${pid}/children`));
  const injectors = [etcd.network.process.pid, ...etcd.members.map((m) => childOf(m.process?.pid))];
  return {
    seconds: performance.now() / 1000,
    client: cpuSecondsOf(clientPid),
    etcd: etcd.cpuSeconds(),
    leader: etcd.leader.cpuSeconds(),
    injectors: sum(injectors.map(cpuSecondsOf)),
    metric: await etcd.leader.metrics(),
  };
}

function latencies(lines: readonly string[], op: string): Record<string, number> {
  const prefix = op && `${op}_`;
  const ms = lines.flatMap((line) => (line.startsWith(op) ? Number(line.slice(4)) : []));
  ms.sort((a, b) => a - b);
  const row = { [`${prefix}mean_ms`]: sum(ms) / ms.length };
  for (const [name, p] of Object.entries(QUANTILES)) {
    row[`${prefix}${name}_ms`] = ms[Math.min(ms.length - 1, Math.floor(p * ms.length))];
  }
  return row;
}

await sweep({ ...CLUSTER, ...LOAD }, async (setting, flags) => {
  const [leaderMs, followerMs = leaderMs] = setting.fsync.split('/');
  const isRandom = setting.distribution === 'exponential';
  const disk = (ms: string) => ({
    fsync: isRandom ? { exponential: { mean: `${ms}ms` } } : `${ms}ms`,
  });
  const members = Number(setting.members);
  const preload = { keys: 2000, keySize: 17, valueSize: Number(setting.bytes) };
  const overrides = { 'etcd/0': { disk: disk(leaderMs) } };
  const network = { peerRtt: `${setting.rtt}ms` };
  const fields = { etcd: { members, preload, disk: disk(followerMs), overrides }, network };
  const etcd = await start(fields, { flags });
  await etcd.leader.metrics(); // The first fetch loads much code, so it precedes the window.
  const words = Object.entries(setting).flatMap(([k, v]) => (k in LOAD ? `-${k}=${v}` : []));
  const program = fileURLToPath(new URL('measure', import.meta.url));
  // In the leader's namespace, so that requests use loopback and not the switch.
  const client = etcd.leader.spawn(program, ...words, etcd.clientUrl('etcd/leader'));
  client.stderr.pipe(process.stderr);
  client.on('close', (code) => code === 0 || process.exit(1));
  const output = createInterface(client.stdout)[Symbol.asyncIterator]();
  const edge = () => output.next().then(() => usage(etcd, client.pid));
  const [before, after] = [await edge(), await edge()];
  client.stdin.end();
  const lines: string[] = [];
  for await (const line of output) lines.push(line);
  await etcd.stop();
  const seconds = after.seconds - before.seconds;
  const cpu = (of: 'client' | 'etcd' | 'leader' | 'injectors') =>
    (100 * (after[of] - before[of])) / seconds;
  const more = (of: string, part: string) => {
    const name = `etcd_disk_${of}_duration_seconds_${part}`;
    return after.metric(name) - before.metric(name);
  };
  const mixed = setting.op === 'mix50' ? lines : [];
  return {
    experiment: isRandom ? 'exp_own' : 'own',
    version: etcd.scenario.etcd.version,
    members,
    fsync_ms_leader: leaderMs,
    fsync_ms_followers: members > 1 ? followerMs : '',
    rtt_ms: members > 1 ? setting.rtt : '',
    value_bytes: setting.bytes,
    concurrency: Number(setting.clients) || '',
    arrival_rate: Number(setting.rate) || '',
    op: setting.op,
    window_s: seconds,
    throughput_ops: lines.length / seconds,
    ...latencies(lines, ''),
    wal_fsync_count: more('wal_fsync', 'count'),
    wal_fsync_mean_ms: (1000 * more('wal_fsync', 'sum')) / more('wal_fsync', 'count'),
    backend_commits: more('backend_commit', 'count'),
    backend_commit_mean_ms:
      (1000 * more('backend_commit', 'sum')) / more('backend_commit', 'count'),
    client_cpu_pct: cpu('client'),
    etcd_cpu_pct: cpu('etcd'),
    etcd_leader_cpu_pct: cpu('leader'),
    inject_cpu_pct: cpu('injectors'),
    sys_cpu_pct: cpu('client') + cpu('etcd') + cpu('injectors'),
    ...latencies(mixed, 'put'),
    ...latencies(mixed, 'get'),
  };
});
