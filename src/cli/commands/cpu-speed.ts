/**
 * `wavetank cpu-speed`: measures one core of this machine and prints the `cpuSpeed` of a scenario.
 * The benchmark does what a control plane does most: it decodes, encodes and compresses objects.
 */
import { gzipSync } from 'node:zlib';
import type { Command } from 'commander';
import type { Io } from '../io.ts';
import { examples, type Finish } from '../options.ts';
import type { Reply } from '../reply.ts';

/** CPU time of one round at `cpuSpeed: 1`. docs/models/machine.md says how it was calibrated. */
const REFERENCE_ROUND_US = 14_000;
const ROUNDS = 41;
const PODS = 500;

function podList(): string {
  const items = Array.from({ length: PODS }, (_, pod) => ({
    metadata: { name: `pod-${pod}`, labels: { app: `app-${pod % 50}` } },
    env: Array.from({ length: 40 }, (_, i) => ({ name: `SETTING_${i}`, value: `v-${pod * i}` })),
  }));
  return JSON.stringify({ items });
}

function roundUs(text: string): number {
  const before = process.cpuUsage();
  gzipSync(JSON.stringify(JSON.parse(text)), { level: 1 });
  const { user, system } = process.cpuUsage(before);
  return user + system;
}

/** Formats the `cpuSpeed` setting from the median CPU time of the benchmark rounds. */
export function speedReport(roundsUs: readonly number[]): string {
  const medianUs = [...roundsUs].sort((a, b) => a - b)[roundsUs.length >> 1];
  const speed = (REFERENCE_ROUND_US / medianUs).toPrecision(2);
  return (
    `# One core of this machine is ${speed} times as fast as the reference (a rough estimate).\n` +
    '# For small requests and scheduling it can be twice too high. `wavetank import` measures those.\n' +
    '# Paste this line under kubernetes.controlPlane, or into an entry of hosts:\n' +
    `cpuSpeed: ${speed}\n`
  );
}

function cpuSpeedCommand(): Reply {
  const text = podList();
  return { raw: speedReport(Array.from({ length: ROUNDS }, () => roundUs(text))) };
}

export function define(command: Command, _: Io, finish: Finish): void {
  command
    .description(
      'Measures one core for about a second and prints the cpuSpeed line of a scenario. Run it ' +
        'on the machine type of your control plane.',
    )
    .addHelpText('after', examples([['cpu-speed', 'prints a line such as cpuSpeed: 1.4']]))
    .action(() => finish(cpuSpeedCommand()));
}
