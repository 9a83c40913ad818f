/** `wavetank report`: renders a results directory as an HTML page, charts or terminal text. */
import { EXIT } from '../exit-codes.ts';
import type { Export } from '../export-kinds.ts';
import { exportResults, plots, reportInput } from '../exports.ts';
import type { Io } from '../io.ts';
import { readResults } from '../workbench/result-set.ts';

export interface ReportCommandOptions {
  readonly out?: string;
  readonly svg?: string;
  readonly png?: string;
  readonly plot: boolean;
}

export async function reportCommand(
  folder: string,
  { out = '', svg, png, plot }: ReportCommandOptions,
  io: Io,
): Promise<number> {
  const pictures = Object.entries({ svg, png }) as [Export['kind'], string | undefined][];
  const asked = pictures.flatMap(([kind, path]) => (path === undefined ? [] : [{ kind, path }]));
  const [page, ...others] = await exportResults(folder, io, [
    { kind: 'report', path: out },
    ...asked,
  ]);
  for (const place of others) io.err(`pictures in ${place}\n`);
  io.out(plot ? plots(reportInput(readResults(folder, io))) : `${page}\n`);
  return EXIT.good;
}
