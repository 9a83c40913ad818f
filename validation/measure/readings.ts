/** Reads the metrics, the CPU time, the memory and the objects of a real control plane. */
import { execFile } from 'node:child_process';
import { readFileSync } from 'node:fs';
import { promisify } from 'node:util';
import { cpuSecondsOf } from '../twin/etcd/member.ts';
import type { ControlPlane } from '../twin/processes/control-plane.ts';

/** The sum over all series of a metric. `name` is a regular expression. */
export function total(scrape: string, name: string): number {
  const series = [...scrape.matchAll(new RegExp(`^${name}(?:\\{.*\\})? (\\S+)`, 'gm'))];
  return series.reduce((sum, [, value]) => sum + Number(value), 0);
}

/** Returns a function for the CPU seconds from now on: API server, etcd, this client, scheduler. */
export function cpuMeter(plane: ControlPlane): () => number[] {
  const pids = [plane.pid('apiserver'), plane.pid('etcd'), process.pid, plane.pid('scheduler')];
  const read = () => pids.map(cpuSecondsOf);
  const before = read();
  return () => read().map((seconds, i) => seconds - before[i]);
}

/** The API server's resident memory now (VmRSS) or at its peak (VmHWM). */
export function residentBytes(plane: ControlPlane, field: 'VmRSS' | 'VmHWM'): number {
  const status = readFileSync(`/proc/${plane.pid('apiserver')}/status`, 'utf8');
  return 1024 * Number(new RegExp(`${field}:\\s+(\\d+)`).exec(status)?.[1]);
}

/** The API server's memory in MB after two collections, which also empty Go's object pools. */
export async function liveMemory(plane: ControlPlane): Promise<{ heap: number; stacks: number }> {
  const api = plane.client('admin');
  for (const _ of [0, 1]) await api.skim('/debug/pprof/heap?gc=1');
  api.close();
  const scrape = await plane.scrape('apiserver');
  const megabytes = (name: string) => total(scrape, `go_memstats_${name}_bytes`) / 1e6;
  return { heap: megabytes('heap_alloc'), stacks: megabytes('stack_inuse') };
}

/** What kubectl prints for these kinds, without indentation. */
export async function dumpOf(plane: ControlPlane, bin: string, kinds: string): Promise<string> {
  const kubeconfig = `--kubeconfig=${plane.kubeconfig('admin')}`;
  const words = [kubeconfig, 'get', kinds, '-A', '-ojson', '--show-managed-fields'];
  const { stdout } = await promisify(execFile)(`${bin}/kubectl`, words, { maxBuffer: 500e6 });
  return JSON.stringify(JSON.parse(stdout));
}
