/** `wavetank export`: converts a results directory to other formats. */
import { UserError } from '../../host/index.ts';
import { EXIT } from '../exit-codes.ts';
import { EXPORT_KINDS, type Export } from '../export-kinds.ts';
import { type ExportedRun, exportResults } from '../exports.ts';
import type { Io } from '../io.ts';

export interface ExportCommandOptions extends ExportedRun {
  readonly out: readonly Export[];
}

export async function exportCommand(
  folder: string,
  options: ExportCommandOptions,
  io: Io,
): Promise<number> {
  if (options.out.length === 0) {
    const hint = `Pass --out KIND or --out KIND=PATH (repeatable). Kinds: ${EXPORT_KINDS.join(', ')}`;
    throw new UserError({
      code: 'WT8036',
      message: 'no output format was given',
      path: folder,
      hint,
    });
  }
  for (const place of await exportResults(folder, io, options.out, options)) io.out(`${place}\n`);
  return EXIT.good;
}
