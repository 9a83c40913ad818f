/** `wavetank size`: the smallest control-plane hosts that pass with one host down. */

import { UserError } from '../../host/index.ts';
import { type ReportFormat, renderReport, sizeFile, sizeReport } from '../../output/index.ts';
import { initTemplate } from '../../scenario/index.ts';
import { findSize } from '../../study/index.ts';
import { quoteCommand } from '../errors.ts';
import { EXIT } from '../exit-codes.ts';
import type { Io } from '../io.ts';
import { writeOwnFiles } from '../own-files.ts';
import { type StudyOptions, scenarioReader, studyIn } from '../workbench/study.ts';

export interface SizeCommandOptions extends StudyOptions {
  /** Percent. */
  readonly headroom: number;
  /** In place of a file: a production cluster of this many nodes. */
  readonly nodes?: number;
  readonly details: boolean;
  readonly set: readonly string[];
  readonly seeds?: number;
  readonly seedsMax: number;
  readonly seed?: string;
  readonly output: ReportFormat;
}

const EXITS = { good: EXIT.good, bad: EXIT.thresholdFailed, undecided: EXIT.inconclusive };

/** The capacity template of `init`, at the given number of nodes. */
function productionOf(nodes: number) {
  const set = [`metadata.name=${nodes} nodes`, `kubernetes.nodeGroups.worker.count=${nodes}`];
  return { set, source: { text: initTemplate('capacity'), files: {} } };
}

function repeatOf(file: string | undefined, options: SizeCommandOptions): string {
  const cluster = file === undefined ? ['--nodes', `${options.nodes}`] : [file];
  const argv = ['size', ...cluster, '--headroom', `${options.headroom}`];
  for (const text of options.set) argv.push('-s', text);
  if (options.seeds !== undefined) argv.push('--seeds', `${options.seeds}`);
  if (options.seed !== undefined) argv.push('--seed', options.seed);
  return quoteCommand([...argv, '--seeds-max', `${options.seedsMax}`]);
}

export function sizeCommand(
  file: string | undefined,
  options: SizeCommandOptions,
  io: Io,
): Promise<number> {
  if ((file === undefined) === (options.nodes === undefined)) {
    throw new UserError({
      code: 'WT8041',
      message: 'size takes either a scenario file or --nodes',
      path: '',
      hint:
        'Use `wavetank size --nodes 200`, or set the node count of a file:\n' +
        'wavetank size my.yaml -s kubernetes.nodeGroups.worker.count=200',
    });
  }
  const own = options.nodes === undefined ? undefined : productionOf(options.nodes);
  const input = { ...options, ...own, set: [...(own?.set ?? []), ...options.set] };
  return studyIn(options, io, async (study) => {
    const { seeds, seedsMax, out } = options;
    const read = scenarioReader('size', file ?? 'the capacity template', input, io);
    const found = await findSize(read, options.headroom / 100, { study, seeds, seedsMax });
    const findings = { ...found, command: repeatOf(file, options) };
    const csv = sizeFile(findings);
    writeOwnFiles(out, [{ name: csv.name, text: csv.chunks() }]);
    const report = sizeReport(findings, options.details ? undefined : `${out}/${csv.name}`);
    const data = { kind: 'wavetank/size/v1', ...findings };
    io.out(renderReport(report, data, options.output, io.outColors));
    return EXITS[found.verdict];
  });
}
