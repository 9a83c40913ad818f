/** The pods with device claims that claims.ts measures, and what they cost the model's scheduler. */
import { sum } from 'simple-statistics';
import { runOf } from '../simulate-run.ts';

export const DRIVER = 'gpu.example.com';
export const NODES = 100;
export const DEVICES_PER_NODE = 8;
/** Each step adds its pods to those before it. The small ones leave nodes partly used. */
export const STEPS = [
  { devices: 8, pods: 10 },
  { devices: 1, pods: 20 },
  { devices: 8, pods: 5 },
  { devices: 4, pods: 10 },
  { devices: 6, pods: 10 },
] as const;
export const ALGORITHM = 'scheduler_scheduling_algorithm_duration_seconds';
const STEP_S = 60;

/** Seconds that the scheduler has spent: in its scheduling algorithm, and on the CPU. */
export type Spent = readonly [algorithm: number, cpu: number];

export interface ClaimsMachine {
  readonly version: string;
  readonly cores: number;
  readonly cpuSpeed: number;
}

export function msPerPod(before: Spent, after: Spent, pods: number): number[] {
  return after.map((seconds, i) => Number(((1e3 * (seconds - before[i])) / pods).toFixed(1)));
}

function spentAfter(steps: number, { version, ...controlPlane }: ClaimsMachine): Spent {
  const load = STEPS.slice(0, steps).map(({ devices, pods }, i) => ({
    name: `step-${i}`,
    start: `${1 + i * STEP_S}s`,
    rate: '20/s',
    create: {
      kind: 'Pod',
      name: `step-${i}`,
      copies: pods,
      template: { devices: { [DRIVER]: devices } },
    },
  }));
  const extended = { [DRIVER]: DEVICES_PER_NODE };
  const nodeGroups = [{ name: 'node', count: NODES, emulator: 'kwok', cpu: 64, extended }];
  const { metrics } = runOf({
    horizon: `${STEPS.length * STEP_S}s`,
    warmup: '0s',
    kubernetes: { version: version.split('.', 2).join('.'), controlPlane, nodeGroups, load },
  });
  const cycles = metrics.tallies.filter(({ name }) => name === ALGORITHM);
  const cpu = metrics.counters.filter(
    ({ name, labels }) =>
      name === 'process_cpu_seconds_total' && labels.component === 'kube-scheduler',
  );
  const cyclesNs = cycles.flatMap(({ perSegment }) =>
    perSegment.map((one) => one.sumHigh * 2 ** 32 + one.sumLow),
  );
  return [sum(cyclesNs) / 1e9, sum(cpu.flatMap(({ perSegment }) => [...perSegment]))];
}

/** `Spent` per pod of each step, in ms. All runs are equally long, so idle work cancels out. */
export function simulateClaims(machine: ClaimsMachine): number[][] {
  const spent = Array.from({ length: STEPS.length + 1 }, (_, steps) => spentAfter(steps, machine));
  return STEPS.map(({ pods }, i) => msPerPod(spent[i], spent[i + 1], pods));
}
