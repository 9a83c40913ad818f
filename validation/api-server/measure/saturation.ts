/**
 * Measures small requests beside clients that keep listing 2.7 MB of custom resources.
 *
 *   npx tsx validation/api-server/measure/saturation.ts BIN DIRECTORY [SECONDS [SETUP]]
 *
 * Needs two cores. The quota needs the right to create a group under /sys/fs/cgroup/cpu.
 */
import { execFileSync } from 'node:child_process';
import { mkdirSync, mkdtempSync, readFileSync, rmdirSync, rmSync, writeFileSync } from 'node:fs';
import { connect } from 'node:http2';
import { loadavg } from 'node:os';
import { setTimeout as sleep } from 'node:timers/promises';
import { mean, quantile } from 'simple-statistics';
import { record } from '../../operators/measure/rig.ts';
import type { Api } from '../../own-cluster/measure/api.ts';
import { ControlPlane, until } from '../../own-cluster/measure/control-plane.ts';
import { cpuSpeed } from '../../own-cluster/measure/cpu-speed.ts';

const [bin, directory, seconds = '12', only] = process.argv.slice(2);
const PORT = Number(process.env.PORT ?? 23_443);
const THINGS = '/apis/example.com/v1/namespaces/default/things';
const MAPS = '/api/v1/namespaces/default/configmaps';
const GROUP = `/sys/fs/cgroup/cpu/wavetank-${process.pid}`;
const PROBES_PER_S = 5;
const SETUPS = [
  { processors: 1, quota: 0, listers: [0, 1, 2, 3] },
  { processors: 2, quota: 0, listers: [1, 2, 4] },
  { processors: 2, quota: 1, listers: [1, 3] },
];

let created = 0;
const PROBES: Readonly<Record<string, (api: Api) => ReturnType<Api['send']>>> = {
  'cached get': (api) => api.send('GET', `${MAPS}/small?resourceVersion=0`),
  get: (api) => api.send('GET', `${MAPS}/small`),
  create: (api) => api.send('POST', MAPS, { metadata: { name: `map-${created++}` } }),
};

async function fill(api: Api): Promise<void> {
  const openAPIV3Schema = { type: 'object', 'x-kubernetes-preserve-unknown-fields': true };
  const versions = [{ name: 'v1', served: true, storage: true, schema: { openAPIV3Schema } }];
  const names = { plural: 'things', kind: 'Thing' };
  await api.create('/apis/apiextensions.k8s.io/v1/customresourcedefinitions', {
    metadata: { name: 'things.example.com' },
    spec: { group: 'example.com', scope: 'Namespaced', names, versions },
  });
  await until('the CRD', async () => (await api.send('GET', THINGS)).code === 200);
  for (let i = 0; i < 500; i++) {
    const items = Array.from({ length: 90 }, (_, j) => ({
      name: `item-${j}`,
      value: `value-${i * j}`.padEnd(20, 'x'),
      port: j,
    }));
    const metadata = { name: `thing-${i}` };
    await api.create(THINGS, {
      apiVersion: 'example.com/v1',
      kind: 'Thing',
      metadata,
      spec: { items },
    });
  }
  await api.create(MAPS, { metadata: { name: 'small' } });
  await api.create('/apis/rbac.authorization.k8s.io/v1/clusterrolebindings', {
    metadata: { name: 'users' },
    roleRef: { kind: 'ClusterRole', name: 'cluster-admin' },
    subjects: ['operator', 'viewer'].map((name) => ({ kind: 'User', name })),
  });
}

/** Lists with gzip in a closed loop, and returns the number of lists. */
async function keepListing(plane: ControlPlane, endMs: number): Promise<number> {
  const { server, certificate, token } = plane.access('viewer');
  // A large window, as in client-go, so that the server never waits for the client.
  const settings = { initialWindowSize: 1 << 22 };
  const session = connect(server, { ca: readFileSync(certificate), settings });
  session.on('connect', () => session.setLocalWindowSize(1 << 30));
  const headers = { authorization: `Bearer ${token}`, 'accept-encoding': 'gzip' };
  let lists = 0;
  for (; performance.now() < endMs; lists++) {
    const stream = session.request({ ':path': `${THINGS}?resourceVersion=0`, ...headers });
    await new Promise((resolve, reject) =>
      stream.on('close', resolve).on('error', reject).resume(),
    );
  }
  session.close();
  return lists;
}

/** Sends at random times, and returns the latencies in ms. */
async function probe(api: Api, name: string, endMs: number): Promise<number[]> {
  const calls: Promise<number>[] = [];
  for (;;) {
    await sleep((-Math.log(1 - Math.random()) * 1000) / PROBES_PER_S);
    const sentMs = performance.now();
    if (sentMs >= endMs) return Promise.all(calls);
    const call = PROBES[name](api).then(({ code }) => {
      if (code < 200 || code >= 300) throw new Error(`${name}: ${code}`);
      return performance.now() - sentMs;
    });
    calls.push(call);
  }
}

async function step(plane: ControlPlane, listers: number, label: object): Promise<void> {
  const before = await cpuSpeed();
  const [startMs, startCpu] = [performance.now(), plane.cpuSeconds('apiserver')];
  const endMs = startMs + 1000 * Number(seconds);
  const listing = Array.from({ length: listers }, () => keepListing(plane, endMs));
  const names = Object.keys(PROBES);
  const probing = names.map((name) => probe(plane.client('operator'), name, endMs));
  const lists = (await Promise.all(listing)).reduce((sum, count) => sum + count, 0);
  const cpuMs = 1000 * (plane.cpuSeconds('apiserver') - startCpu);
  const use =
    listers === 0
      ? {}
      : { server_cores: cpuMs / (performance.now() - startMs), cpu_ms_per_list: cpuMs / lists };
  const latencies = await Promise.all(probing);
  const machine = {
    speed_before: before,
    speed_after: await cpuSpeed(),
    load_average: loadavg()[0],
  };
  for (const [i, ms] of latencies.entries()) {
    record(directory, 'saturation', {
      ...label,
      listers,
      request: names[i],
      requests: ms.length,
      mean_ms: mean(ms),
      p90_ms: quantile(ms, 0.9),
      server_cores: '',
      cpu_ms_per_list: '',
      ...use,
      ...machine,
    });
  }
}

for (const [i, { processors, quota, listers }] of SETUPS.entries()) {
  if (only !== undefined && Number(only) !== i) continue;
  const etcdDirectory = mkdtempSync('/dev/shm/wavetank-etcd-');
  const cores = processors === 1 ? '0' : '0,1';
  const apiServerCommand = ['taskset', '-c', cores, 'env', 'GOGC=800', `GOMAXPROCS=${processors}`];
  const plane = new ControlPlane(bin, PORT, { apiServerCommand, etcdDirectory });
  if (quota > 0) mkdirSync(GROUP);
  try {
    await plane.startApiServer(0);
    await fill(plane.client('admin'));
    for (const pid of [plane.pid('etcd'), process.pid])
      execFileSync('taskset', ['-apc', processors === 1 ? '1' : '0,1', `${pid}`]);
    if (quota > 0) {
      writeFileSync(`${GROUP}/cpu.cfs_quota_us`, `${quota * 100_000}`);
      writeFileSync(`${GROUP}/cgroup.procs`, `${plane.pid('apiserver')}`);
    }
    for (const count of listers) await step(plane, count, { processors, quota_cores: quota || '' });
  } finally {
    await plane.stop();
    rmSync(etcdDirectory, { recursive: true });
    if (quota > 0) rmdirSync(GROUP);
  }
}
