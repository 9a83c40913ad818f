/** `wavetank init`: writes a commented starter scenario. */
import { createTextFile } from '../../host/index.ts';
import { initTemplate, type TemplateName } from '../../scenario/index.ts';
import { quoteCommand } from '../errors.ts';
import { EXIT } from '../exit-codes.ts';
import type { Io } from '../io.ts';

export async function initCommand(file: string, template: TemplateName, io: Io): Promise<number> {
  if (file === '-') {
    io.out(initTemplate(template));
    return EXIT.good;
  }
  createTextFile(file, initTemplate(template));
  io.out(`Wrote ${file}. Next: ${quoteCommand(['run', file])}\n`);
  return EXIT.good;
}
