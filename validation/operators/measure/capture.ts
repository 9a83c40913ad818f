/** Saves scrapes of a running cluster at intervals, and its dump. Records its steady use. */

import { mkdirSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { setTimeout as sleep } from 'node:timers/promises';
import { gzipSync } from 'node:zlib';
import { dumpOf, total } from '../../measure/readings.ts';
import { PROCESSES } from '../../twin/processes/control-plane.ts';
import { MIB, type Rig, record } from './rig.ts';

const KINDS =
  'nodes,ns,pods,deploy,rs,ds,jobs,svc,cm,secrets,leases,crds,kustomizations,httproutes,prometheusrules';
const INTERVAL_S = 40;

/** Writes `moment-N/COMPONENT.txt.gz` for each of `intervals` + 1 moments, 40 s apart. */
export async function capture(
  rig: Rig,
  directory: string,
  intervals: number,
  cluster: object,
): Promise<void> {
  const speedBefore = await rig.cpuSpeed();
  const moments: { texts: string[]; cpu: number }[] = [];
  const resident: number[] = [];
  const timer = setInterval(() => resident.push(rig.memory('VmRSS')), 500);
  for (let moment = 0; moment <= intervals; moment++) {
    const cpu = rig.plane.cpuSeconds('apiserver');
    const [texts] = await Promise.all([
      Promise.all(PROCESSES.map((name) => rig.plane.scrape(name))),
      sleep(moment < intervals ? INTERVAL_S * 1000 : 0),
    ]);
    moments.push({ texts, cpu });
  }
  clearInterval(timer);
  for (const [moment, { texts }] of moments.entries()) {
    mkdirSync(join(directory, `moment-${moment}`), { recursive: true });
    for (const [i, name] of PROCESSES.entries()) {
      writeFileSync(join(directory, `moment-${moment}`, `${name}.txt.gz`), gzipSync(texts[i]));
    }
  }
  const [first, last] = [moments[0], moments[intervals]];
  const seconds = intervals * INTERVAL_S;
  const rate = (process: number, name: string): number =>
    (total(last.texts[process], name) - total(first.texts[process], name)) / seconds;
  record(directory, 'steady', {
    ...cluster,
    cpu_cores: (last.cpu - first.cpu) / seconds,
    resident_min_mib: Math.min(...resident),
    resident_max_mib: Math.max(...resident),
    heap_goal_mib: total(last.texts[0], 'go_memstats_next_gc_bytes') / MIB,
    allocated_mib_per_s: rate(0, 'go_memstats_alloc_bytes_total') / MIB,
    proposals_per_s: rate(3, 'etcd_server_proposals_committed_total'),
    watch_events_per_s: rate(0, 'apiserver_watch_events_total'),
    speed_before: speedBefore,
    speed_after: await rig.cpuSpeed(),
  });
}

export async function dump(rig: Rig, directory: string): Promise<void> {
  writeFileSync(join(directory, 'dump.json.gz'), gzipSync(await dumpOf(rig.plane, rig.bin, KINDS)));
}
