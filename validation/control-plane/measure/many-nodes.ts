/**
 * Profiles kube-scheduler while it binds plain pods, at growing numbers of nodes. It prints the
 * mean time of the scheduling algorithm, and writes one CPU profile per step into DIRECTORY.
 *
 *   taskset -c 1 npx tsx validation/control-plane/measure/many-nodes.ts BIN DIRECTORY NODES...
 */

import { execFile, execFileSync } from 'node:child_process';
import { setTimeout as sleep } from 'node:timers/promises';
import { promisify } from 'node:util';
import { inParallel } from '../../measure/objects.ts';
import { total } from '../../measure/readings.ts';
import { ControlPlane } from '../../twin/processes/control-plane.ts';

const PORT = 29200;
const PODS = 1500;
const ROOM = { cpu: '32', memory: '256Gi', pods: '110' };
const ALGORITHM = 'scheduler_scheduling_algorithm_duration_seconds';
const [bin, directory, ...sizes] = process.argv.slice(2);
const plane = new ControlPlane(bin, PORT, {
  featureGates: 'WatchList=false',
  apiServerFlags: '--disable-admission-plugins=TaintNodesByCondition,ServiceAccount',
});

async function create(path: string, count: number, fields: object): Promise<void> {
  const api = plane.client('admin');
  const object = () => ({ metadata: { name: crypto.randomUUID() }, ...fields });
  await inParallel(count, 16, () => api.create(path, object()));
}

async function totals(): Promise<number[]> {
  const text = await plane.scrape('scheduler');
  return ['sum', 'count'].map((part) => total(text, `${ALGORITHM}_${part}`));
}

try {
  await plane.startApiServer(0);
  plane.startScheduler(10_000, 10_000, '--authorization-always-allow-paths=/debug/*');
  await sleep(3000);
  execFileSync('taskset', ['-apc', '0', `${plane.pid('scheduler')}`]);
  console.log('nodes,pods,algorithm_ms');
  for (const [i, nodes] of sizes.entries()) {
    await create('/api/v1/nodes', Number(nodes) - Number(sizes[i - 1] ?? 0), {
      status: { capacity: ROOM },
    });
    const before = await totals();
    const url = `https://127.0.0.1:${PORT + 2}/debug/pprof/profile?seconds=10`;
    const flags = [
      '--cacert',
      plane.access('admin').certificate,
      '-o',
      `${directory}/${nodes}.pprof`,
    ];
    const containers = [{ name: 'app', image: 'app', resources: { requests: { cpu: '100m' } } }];
    await Promise.all([
      promisify(execFile)('curl', [...flags, url]),
      create('/api/v1/namespaces/default/pods', PODS, { spec: { containers } }),
    ]);
    const [seconds, pods] = (await totals()).map((value, part) => value - before[part]);
    console.log([nodes, pods, ((1000 * seconds) / pods).toFixed(2)].join());
  }
} finally {
  await plane.stop();
}
process.exit(0);
