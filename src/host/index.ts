/** Provides access to the host machine: files, signals and a local page server. */
export {
  DIRECTORY_ENTRIES_MAX,
  entriesOf,
  filesBelow,
  isDirectory,
  tooManyEntries,
} from './directory.ts';
export { decodeText } from './encoding.ts';
export {
  checkWritable,
  createTextFile,
  DATA_BYTES_MAX,
  type FileReadOptions,
  type OutputFile,
  orEmpty,
  readTextChunks,
  readTextFile,
  SCENARIO_BYTES_MAX,
  sizeOfFile,
  standardOutputError,
  textOfBytes,
  writeFileAtomically,
  writeFilesAtomically,
  writePart,
} from './files.ts';
export { loadOptional, OPTIONAL_PACKAGES } from './optional.ts';
export { openInBrowser, type PageServer, servePage } from './page-server.ts';
export { type InterruptOptions, type Interrupts, killable, watchInterrupts } from './signals.ts';
export { UserError, type UserErrorDetails } from './user-error.ts';
