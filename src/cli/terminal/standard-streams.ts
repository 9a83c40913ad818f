/** Writes to standard output so that no failure is silent, and none stops the command's files. */
import { fstatSync, writeFileSync } from 'node:fs';
import { standardOutputError } from '../../host/files.ts';
import type { UserError } from '../../host/user-error.ts';

/** Returns the function that writes. `onFailure` is called once, and later text is dropped. */
export function guardStreams(onFailure: (error: UserError) => void): (text: string) => void {
  const { stdout, stderr } = process;
  let hasFailed = false;
  const fail = (error: unknown): void => {
    // `wavetank ... | head` closes the pipe on purpose.
    if (!hasFailed && Object(error).code !== 'EPIPE') onFailure(standardOutputError(error));
    hasFailed = true;
  };
  stdout.on('error', fail);
  // There is no place to report this, and the results and the exit code are still right.
  stderr.on('error', () => undefined);
  // Node's stream ignores a short write to a file, which is how a disk reports that it filled up.
  const isFile = fstatSync(stdout.fd).isFile();
  return (text) => {
    if (hasFailed) return;
    try {
      if (isFile) writeFileSync(stdout.fd, text);
      else stdout.write(text);
    } catch (error) {
      fail(error);
    }
  };
}
