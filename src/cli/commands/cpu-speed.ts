/** `wavetank cpu-speed`: measures one core of this machine and prints a scenario's `cpuSpeed`. */
import type { Command } from 'commander';
import { benchmarkRoundsUs } from '../../sources/cpu-benchmark.ts';
import type { Io } from '../io.ts';
import { examples, type Finish } from '../options.ts';

/** CPU time of one round at `cpuSpeed: 1`. docs/models/machine.md says how it was calibrated. */
const REFERENCE_ROUND_US = 3_200;
const SAMPLES = 7;
const SAMPLE_US = 1_250_000;
/** The fastest sample over the slowest one, above which one speed describes a machine badly. */
const SPREAD_MAX = 1.3;

/** Measures this machine for about 10 s. */
export function measuredSpeedReport(): string {
  return speedReport(benchmarkRoundsUs(SAMPLES, SAMPLE_US));
}

/** Formats the `cpuSpeed` setting from the CPU time of a round in each sample. */
export function speedReport(roundsUs: readonly number[]): string {
  const speeds = roundsUs.map((us) => REFERENCE_ROUND_US / us).sort((a, b) => a - b);
  const last = speeds.length - 1;
  const [lowest, median, highest] = [0, last >> 1, last].map((i) => speeds[i].toPrecision(2));
  const warning =
    "# Warning: this machine's speed varies widely. Stop other programs and measure again.\n" +
    `# If it still varies, plan with ${lowest}.\n`;
  return (
    `# One core of this machine is ${median} times as fast as the reference.\n` +
    `# Spread: ${lowest} to ${highest} in ${speeds.length} samples.\n` +
    (speeds[last] > SPREAD_MAX * speeds[0] ? warning : '') +
    '# This is an estimate. `wavetank import` measures the components of a real cluster.\n' +
    '# Paste this line under kubernetes.controlPlane, or into an entry of hosts:\n' +
    `cpuSpeed: ${median}\n`
  );
}

export function define(command: Command, _: Io, finish: Finish): void {
  command
    .description(
      'Measures one core for about 10 s and prints the cpuSpeed line of a scenario, with its ' +
        'spread. Run it on the machine type of your control plane.',
    )
    .addHelpText('after', examples([['cpu-speed', 'prints a line such as cpuSpeed: 1.4']]))
    .action(() => finish({ raw: measuredSpeedReport() }));
}
