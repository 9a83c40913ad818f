/** Where code below the command line reports what it does. */
import { sizeOfFile } from './files.ts';

export interface Messages {
  /** Writes progress, warnings and errors to stderr. */
  readonly err: (text: string) => void;
}

/** A scenario of this size takes seconds to read. */
const LONG_READ_BYTES = 1e6;

export function noteLongRead(file: string, io: Messages): void {
  const bytes = sizeOfFile(file);
  if (bytes > LONG_READ_BYTES) io.err(`${file}: reading ${Math.round(bytes / 1e6)} MB\n`);
}
