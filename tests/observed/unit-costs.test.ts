/** Idle use and the cost of watches: validation/own-cluster/unit-costs.md. */
import * as assert from 'node:assert/strict';
import { suite } from 'uvu';
import { type CauseDemand, ResidentPeak } from '../../models/machine/index.ts';
import { measuredRows } from '../support/measured.ts';
import { runFields } from '../support/reports.ts';

const test = suite('unit costs');
const DATA = '../../validation/own-cluster/data/unit-costs.csv';
const ROWS = measuredRows(new URL(DATA, import.meta.url));
const RIG = `etcd: { version: "3.4", members: 1, tls: false }
kubernetes:
  version: "1.34"
  controlPlane: { cores: 2, cpuSpeed: 0.74, supervisor: systemd }
  nodeGroups: [{ count: 0 }]`;

const sumOf = (causes: readonly CauseDemand[]): number =>
  causes.reduce((sum, { amount }) => sum + amount, 0);

function assertNear(simulated: number, measured: number, what: string): void {
  assert.ok(Math.abs(simulated / measured - 1) < 0.15, `${what}: ${simulated}, not ${measured}`);
}

test('idle components use the measured memory and CPU time', () => {
  const { demand } = runFields(`horizon: 60s\n${RIG}`);
  const idle = ROWS.filter(({ phase }) => phase === 'idle');
  assert.ok(idle.length > 0);
  for (const row of idle) {
    const { cpu, memory } = demand!.find(({ component }) => component.endsWith(row.process))!;
    const cores = Number(row.cpu_s) / Number(row.seconds);
    assertNear(sumOf(memory) / 1e6, Number(row.resident_mb), row.process);
    // The real processes had no health checks or progress notifications, so they used less.
    if (/etcd|apiserver/.test(row.process)) assert.ok(sumOf(cpu) > cores && sumOf(cpu) < 2 * cores);
    else assertNear(sumOf(cpu), cores, row.process);
  }
});

test('2,000 watchers cost the measured CPU time per event, and a connection each', () => {
  const { demand } = runFields(`horizon: 6s\n${RIG}
  objects: [{ kind: ConfigMap, size: 1200 }]
  agents: [{ name: w, kind: deployment, count: 2000, lists: [configmaps] }]
  load: [{ name: p, requests: { verb: patch, resource: configmaps, rate: 2/s } }]`);
  const { cpu, memory } = demand!.find(({ component }) => component === 'kube-apiserver')!;
  const sent = cpu.find(
    ({ cause, detail }) => cause === 'event delivery' && detail === 'configmaps',
  )!;
  assertNear(sent.amount / sent.count, 66e-6, 'CPU per event');
  // Resident memory rose from 249.5 to 348 MB.
  assertNear(sumOf(memory.filter(({ cause }) => cause === 'connections')), 98.5e6, 'connections');
});

test('a watch holds buffers in proportion to the objects that it receives', () => {
  const [small, large] = [1000, 50_000].map((size) => {
    const { demand } = runFields(`horizon: 2s\n${RIG}
  objects: [{ kind: Secret, size: ${size} }]
  agents: [{ name: w, kind: deployment, count: 900, lists: [secrets] }]`);
    return sumOf(demand!.find(({ component }) => component === 'kube-apiserver')!.memory);
  });
  // footprint.csv: the heap goal rose by 65 MB and by 537 MB.
  assertNear(large - small, 472e6, 'buffers');
});

test('freed memory stays resident for 2 min, and is released within 3 min', () => {
  const peak = new ResidentPeak();
  peak.update(0, 700);
  const resident = [0, 120, 150, 180].map((seconds) => peak.update(seconds * 1e9, 300));
  assert.deepEqual(resident, [700, 700, 500, 300]);
});

test.run();
