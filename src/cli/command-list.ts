/**
 * Lists the commands in the order of `wavetank help --all`. Each has one file in commands/ with its
 * flags and its code. Only the file of the command that is called is loaded.
 */
import type { Command } from 'commander';
import type { Finish } from './flags/options.ts';
import type { CommandIo } from './terminal/io.ts';

export interface ListedCommand {
  readonly name: string;
  readonly summary: string;
  /** `wavetank --help` shows only these commands. */
  readonly isCommon?: true;
  readonly load: () => Promise<{ define(command: Command, io: CommandIo, finish: Finish): void }>;
}

export const COMMAND_GROUPS: Readonly<Record<string, readonly ListedCommand[]>> = {
  'Get started:': [
    {
      name: 'init',
      isCommon: true,
      summary: 'Write a commented starter scenario',
      load: () => import('./commands/init.ts'),
    },
    {
      name: 'validate',
      isCommon: true,
      summary: 'Check scenario files for errors without running them',
      load: () => import('./commands/validate.ts'),
    },
    {
      name: 'run',
      isCommon: true,
      summary: 'Simulate a scenario, an experiment or a benchmark file',
      load: () => import('./commands/run.ts'),
    },
    {
      name: 'web',
      isCommon: true,
      summary: 'Size a control plane or try what-ifs in a browser',
      load: () => import('./commands/web.ts'),
    },
  ],
  'Plan capacity:': [
    {
      name: 'capacity',
      isCommon: true,
      summary: 'Find how far a cluster can grow, and its bottleneck',
      load: () => import('./commands/capacity.ts'),
    },
    {
      name: 'size',
      isCommon: true,
      summary: 'Find the smallest control-plane hosts for a cluster',
      load: () => import('./commands/size.ts'),
    },
  ],
  'Compare and test designs:': [
    {
      name: 'compare',
      isCommon: true,
      summary: 'Measure the effect of a change, with confidence intervals',
      load: () => import('./commands/compare.ts'),
    },
    {
      name: 'sweep',
      isCommon: true,
      summary: 'Simulate combinations of parameter values',
      load: () => import('./commands/sweep.ts'),
    },
    {
      name: 'advise',
      summary: 'Rank configuration changes by how much they improve the SLOs',
      load: () => import('./commands/advise.ts'),
    },
    {
      name: 'review',
      isCommon: true,
      summary: 'Check an upgrade, the loss of a host or zone, and other faults',
      load: () => import('./commands/review.ts'),
    },
  ],
  'Use data from a real cluster:': [
    {
      name: 'import',
      isCommon: true,
      summary: 'Build a scenario from a live cluster, dumps or metrics',
      load: () => import('./commands/import.ts'),
    },
    {
      name: 'calibrate',
      isCommon: true,
      summary: 'Build a disk profile or a scenario from measurements',
      load: () => import('./commands/calibrate.ts'),
    },
    {
      name: 'replay',
      summary: 'Replay a pod trace or an audit log on a simulated cluster',
      load: () => import('./commands/replay.ts'),
    },
    {
      name: 'compare-cluster',
      summary: "Compare a simulation with a real cluster's metrics",
      load: () => import('./commands/compare-cluster.ts'),
    },
    {
      name: 'postmortem',
      summary: "Find the faults that best explain an incident's metrics",
      load: () => import('./commands/postmortem.ts'),
    },
  ],
  'Work with results:': [
    {
      name: 'gate',
      isCommon: true,
      summary: 'Fail CI if a change harms the control plane',
      load: () => import('./commands/gate.ts'),
    },
    {
      name: 'report',
      isCommon: true,
      summary: 'Write an HTML report from a result directory',
      load: () => import('./commands/report.ts'),
    },
    {
      name: 'export',
      summary: 'Export results as OpenMetrics, Perfetto, Parquet or images',
      load: () => import('./commands/export.ts'),
    },
    {
      name: 'explain-pod',
      summary: "Explain a pod's placement, or why it is Pending",
      load: () => import('./commands/explain-pod.ts'),
    },
  ],
  'Run on many machines:': [
    {
      name: 'worker',
      summary: 'Run simulations from a Redis queue',
      load: () => import('./commands/worker.ts'),
    },
    {
      name: 'merge',
      summary: 'Join the shards of a sweep',
      load: () => import('./commands/merge.ts'),
    },
  ],
  'Reference:': [
    {
      name: 'explain',
      isCommon: true,
      summary: 'Find a field or flag, and describe it or an error code',
      load: () => import('./commands/explain.ts'),
    },
    {
      name: 'list',
      isCommon: true,
      summary: 'List experiments, examples, disk profiles, faults and metrics',
      load: () => import('./commands/list.ts'),
    },
    {
      name: 'schema',
      summary: 'Print the JSON Schema of scenario files',
      load: () => import('./commands/schema.ts'),
    },
    {
      name: 'cpu-speed',
      summary: 'Measure the CPU speed of this machine for a scenario',
      load: () => import('./commands/cpu-speed.ts'),
    },
    {
      name: 'accuracy',
      summary: 'Compare the etcd model with measurements of a real etcd',
      load: () => import('./commands/accuracy.ts'),
    },
  ],
};
