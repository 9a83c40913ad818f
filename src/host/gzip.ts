/** Decompresses gzip piece by piece. Node's zlib can do that only asynchronously. */
import { Gunzip } from 'fflate';
import { UserError } from './user-error.ts';

/** Deflate expands at most 1,032 times, so this bounds the memory of one piece. */
const SLICE_BYTES = 16 * 1024;

export const isGzip = (head: Uint8Array): boolean => head[0] === 0x1f && head[1] === 0x8b;

function damaged(path: string): UserError {
  const message = `'${path}' is an empty, truncated or damaged gzip file`;
  return new UserError({ code: 'WT8004', message, path, hint: 'Copy or compress it again.' });
}

/** The pieces of a file, decompressed if the file is gzip. */
export function* decompressed(path: string, pieces: Iterable<Buffer>): Generator<Buffer> {
  const output: Buffer[] = [];
  const gunzip = new Gunzip((bytes) => bytes.length > 0 && output.push(Buffer.from(bytes)));
  let hasOutput = false;
  const push = (bytes: Uint8Array): Buffer[] => {
    try {
      gunzip.push(bytes, bytes.length === 0);
    } catch {
      throw damaged(path);
    }
    hasOutput ||= output.length > 0;
    return output.splice(0);
  };
  let isCompressed: boolean | undefined;
  for (const piece of pieces) {
    isCompressed ??= isGzip(piece);
    if (!isCompressed) yield piece;
    for (let at = 0; isCompressed && at < piece.length; at += SLICE_BYTES) {
      // A copy, because the caller reuses its buffer.
      yield* push(new Uint8Array(piece.subarray(at, at + SLICE_BYTES)));
    }
  }
  if (!isCompressed) return;
  yield* push(new Uint8Array());
  if (!hasOutput) throw damaged(path);
}
