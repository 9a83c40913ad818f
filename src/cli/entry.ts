#!/usr/bin/env node
/** The command `wavetank`. */

// Enable source maps before loading other modules, so that stack traces show source lines.
process.setSourceMapsEnabled(true);
// Ignore EPIPE from `wavetank ... | head`. The files and the exit code are still needed.
for (const stream of [process.stdout, process.stderr]) {
  stream.on('error', (error: NodeJS.ErrnoException) => {
    if (error.code !== 'EPIPE') throw error;
  });
}
const [{ main }, { nodeIo }] = await Promise.all([import('./main.ts'), import('./io.ts')]);
process.exitCode = await main(process.argv.slice(2), nodeIo());
