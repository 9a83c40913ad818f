/** Lists the benchmarks of `npm run bench`. */
import { runAnswersBench } from './answers.ts';
import {
  type ClusterBenchOptions,
  renderClusterCsv,
  renderClusterPicture,
  renderClusterTable,
  runClusterBench,
} from './cluster.ts';
import { renderCohortsCsv, renderCohortsTable, runCohortsBench } from './cohorts.ts';
import { renderCsv, renderTable, runCoreBench } from './core.ts';
import { runDrawnBench } from './drawn.ts';
import { renderEtcdCsv, renderEtcdTable, runEtcdBench } from './etcd.ts';
import { allCases, quickCases } from './fidelity/cases.ts';
import { agrees, renderFidelityCsv, renderFidelityTable, runFidelityBench } from './fidelity.ts';
import { runGateBench } from './gate.ts';
import { runImportBench } from './import.ts';
import { runInterfacesBench } from './interfaces.ts';
import { renderModulesCsv, renderModulesTable, runModulesBench } from './modules.ts';
import { renderPeerCsv, renderPeerTable, runPeerBench } from './peer.ts';
import { runRerunsBench } from './reruns.ts';
import { runScaleModelBench } from './scale-model.ts';
import { renderScalingCsv, renderScalingTable, runScalingBench } from './scaling.ts';
import { runShapesBench } from './shapes.ts';

export interface BenchResult {
  readonly table: string;
  readonly csv: string;
  readonly svg?: string;
}

/** The benchmarks by name, in the order in which they run. */
export const BENCHES: Readonly<
  Record<
    string,
    (options: ClusterBenchOptions, update: boolean) => BenchResult | Promise<BenchResult>
  >
> = {
  answers: runAnswersBench,
  drawn: runDrawnBench,
  interfaces: runInterfacesBench,
  gate: runGateBench,
  reruns: runRerunsBench,
  'scale-model': runScaleModelBench,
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
  shapes: runShapesBench,
  import: runImportBench,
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
