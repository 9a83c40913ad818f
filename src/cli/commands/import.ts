/** `wavetank import`: converts cluster dumps and manifests to a scenario and an import report. */
import { basename } from 'node:path';
import { clusterImportText, importCluster } from '../../import/index.ts';
import { quoteCommand } from '../errors.ts';
import { EXIT } from '../exit-codes.ts';
import { inputsOf, manifestFiles } from '../inputs.ts';
import type { Io } from '../io.ts';
import { refuseOtherFiles, writeWithBackup } from '../replaceable.ts';

export interface ImportCommandOptions {
  readonly out: string;
  readonly name?: string;
  readonly partial: boolean;
  readonly output: 'text' | 'json';
}

const READING = { label: 'import', what: 'dump or manifest', next: 'building the scenario' };

export function importCommand(
  files: readonly string[],
  options: ImportCommandOptions,
  io: Io,
): number {
  const toStdout = options.out === '-';
  if (!toStdout) refuseOtherFiles(options.out, 'Scenario');
  const paths = manifestFiles(files);
  const inputs = inputsOf(paths, READING, io).map((input, i) => ({
    ...input,
    isInDirectory: !files.includes(paths[i]),
  }));
  const names = files.map((name) => basename(name)).join(', ');
  const imported = importCluster(inputs, {
    name:
      options.name ??
      (basename(options.out)
        .replace(/\.ya?ml$/, '')
        .replace(/^-$/, '') ||
        'imported'),
    description: `Imported from ${names.length > 200 ? `${files.length} files` : names}.`,
    partial: options.partial,
  });
  const account =
    options.output === 'json'
      ? `${JSON.stringify({ kinds: imported.kinds, notes: imported.notes }, null, 2)}\n`
      : clusterImportText(imported);
  if (imported.yaml === null) {
    io.err(account);
    io.err('wavetank: nothing was written\n');
    return EXIT.invalidScenario;
  }
  if (toStdout) {
    // stdout is the scenario, so what is said about it is talk.
    io.out(imported.yaml);
    io.err(account);
    return EXIT.good;
  }
  writeWithBackup(options.out, imported.yaml, io);
  io.out(account);
  if (options.output === 'text') {
    io.out(`\nWrote ${options.out}. Next: ${quoteCommand(['run', options.out])}\n`);
  }
  return EXIT.good;
}
