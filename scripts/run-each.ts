/**
 * Several commands of wavetank in one process: argv has their arguments, as JSON. Most of a
 * quick run is compiling, which so happens once. Ends with the first that does not come to its end;
 * thresholds may well be meant to fail.
 */
import { RAN } from '../src/cli/exit-codes.ts';
import { nodeIo } from '../src/cli/io.ts';
import { main } from '../src/cli/main.ts';

const commands: string[][] = JSON.parse(process.argv[2]);
for (const argv of commands) {
  const code = await main(argv, { ...nodeIo(), out: () => undefined });
  if (RAN.includes(code)) continue;
  console.error(`wavetank ${argv.join(' ')}: exit code ${code}`);
  process.exitCode = code;
  break;
}
