/** Bundles the CLI from the current sources instead of using the last build. */
import { rmSync } from 'node:fs';
import { join } from 'node:path';
import { build } from '../../scripts/build.mjs';
import { ROOT } from './support.ts';

export async function bundledCommand() {
  // Build inside the project, so that Node resolves the packages that are not bundled.
  const bundle = join(ROOT, 'build', `test-${process.pid}`);
  await build({ outdir: bundle, only: 'node' });
  const dispose = () => rmSync(bundle, { recursive: true, force: true });
  return { bundle, cli: join(bundle, 'cli.mjs'), dispose };
}
