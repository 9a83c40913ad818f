/**
 * Speed of the simulator itself: `npm run bench -- [BENCH]... [--quick]`, `--help` for the rest.
 * Each bench prints its table and writes results/bench/BENCH.csv as soon as it is done. Machines
 * differ: read the ratios, and compare absolute figures only with those of the same machine.
 */
import { mkdirSync, writeFileSync } from 'node:fs';
import { cpus } from 'node:os';
import { join } from 'node:path';
import { fileURLToPath } from 'node:url';
import { Argument, Command } from 'commander';
import { EXIT } from '../src/cli/exit-codes.ts';
import {
  type ClusterBenchOptions,
  openbFiles,
  renderClusterCsv,
  renderClusterPicture,
  renderClusterTable,
  runClusterBench,
} from './cluster.ts';
import { renderCohortsCsv, renderCohortsTable, runCohortsBench } from './cohorts.ts';
import { renderCsv, renderTable, runCoreBench } from './core.ts';
import { renderEtcdCsv, renderEtcdTable, runEtcdBench } from './etcd.ts';
import { allCases, quickCases } from './fidelity/cases.ts';
import { agrees, renderFidelityCsv, renderFidelityTable, runFidelityBench } from './fidelity.ts';
import { renderModulesCsv, renderModulesTable, runModulesBench } from './modules.ts';
import { renderPeerCsv, renderPeerTable, runPeerBench } from './peer.ts';
import { renderScalingCsv, renderScalingTable, runScalingBench } from './scaling.ts';

interface Answer {
  readonly table: string;
  readonly csv: string;
  readonly svg?: string;
}

/** In the order in which they run. */
const BENCHES: Readonly<Record<string, (options: ClusterBenchOptions) => Answer>> = {
  etcd: (options) => {
    const rows = runEtcdBench(options);
    return { table: renderEtcdTable(rows), csv: renderEtcdCsv(rows) };
  },
  cluster: (options) => {
    const rows = runClusterBench(options);
    return {
      table: renderClusterTable(rows),
      csv: renderClusterCsv(rows),
      svg: renderClusterPicture(rows),
    };
  },
  cohorts: (options) => {
    const rows = runCohortsBench(options);
    return { table: renderCohortsTable(rows), csv: renderCohortsCsv(rows) };
  },
  fidelity: ({ quick }) => {
    const rows = runFidelityBench(quick ? quickCases() : allCases());
    // Unlike speed, these figures are the same on every machine, so a miss fails the command.
    if (!rows.every(agrees)) process.exitCode = 1;
    return { table: renderFidelityTable(rows), csv: renderFidelityCsv(rows) };
  },
  scaling: (options) => {
    const rows = runScalingBench(options);
    return { table: renderScalingTable(rows), csv: renderScalingCsv(rows) };
  },
  peer: (options) => {
    const rows = runPeerBench(options);
    return { table: renderPeerTable(rows), csv: renderPeerCsv(rows) };
  },
  core: (options) => {
    const rows = runCoreBench(options);
    return { table: renderTable(rows), csv: renderCsv(rows) };
  },
  modules: (options) => {
    const rows = runModulesBench(options);
    return { table: renderModulesTable(rows), csv: renderModulesCsv(rows) };
  },
};

function runBenches(names: readonly string[], options: ClusterBenchOptions): void {
  const folder = fileURLToPath(new URL('../results/bench/', import.meta.url));
  mkdirSync(folder, { recursive: true });
  console.log(`node ${process.version}, ${cpus()[0]?.model ?? 'unknown processor'}`);
  for (const [name, bench] of Object.entries(BENCHES)) {
    if (names.length > 0 && !names.includes(name)) continue;
    const { table, csv, svg } = bench(options);
    console.log(`\n${table}`);
    writeFileSync(join(folder, `${name}.csv`), csv);
    if (svg !== undefined) writeFileSync(join(folder, `${name}.svg`), svg);
  }
}

const program = new Command('npm run bench --')
  .description(
    'Speed of the simulator itself: tables, and results/bench/*.csv. All of it takes an ' +
      'hour of one core, with --quick about two minutes.',
  )
  .addArgument(
    new Argument(
      '[bench...]',
      'the etcd model, a cluster, accuracy of its cohorts, auto against exact fidelity, growth ' +
        'with cluster size, another simulator, the event core, CPU time by module',
    ).choices(Object.keys(BENCHES)),
  )
  .option('--quick', 'fewer and smaller cases', false)
  .option('--nodes <file>', 'cluster: nodes of the trace openb (alibaba/clusterdata)')
  .option('--trace <file>', 'cluster: its pods; or WAVETANK_OPENB names the folder of both')
  .exitOverride(({ exitCode }) => process.exit(exitCode === 0 ? EXIT.good : EXIT.usage))
  .action((names: string[], given: { quick: boolean; nodes?: string; trace?: string }) => {
    const files = openbFiles({ nodes: given.nodes, pods: given.trace }, process.env.WAVETANK_OPENB);
    if (typeof files === 'string') program.error(`error: ${files}`);
    else runBenches(names, { quick: given.quick, trace: files });
  });
program.parse();
