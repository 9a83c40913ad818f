/** Writes the page of `wavetank web` from the current sources. */
import { rmSync, writeFileSync } from 'node:fs';
import { dirname, join } from 'node:path';
import { build } from '../../scripts/build.mjs';
import { webCommand } from '../../src/cli/commands/web.ts';
import type { CommandIo } from '../../src/cli/terminal/io.ts';

export async function writePage(out: string, scenarioText?: string): Promise<void> {
  const folder = dirname(out);
  await build({ outdir: join(folder, 'build'), only: 'browser' });
  // webCommand needs only the location of the build.
  const io = { packageRoot: folder } as CommandIo;
  const own = join(folder, 'own.yaml');
  if (scenarioText !== undefined) writeFileSync(own, scenarioText);
  await webCommand(scenarioText === undefined ? undefined : own, { out }, io);
  rmSync(join(folder, 'build'), { recursive: true });
}
