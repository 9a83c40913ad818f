/** Detects the encoding of a text file from its first bytes, and names files that are not text. */
import { StringDecoder } from 'node:string_decoder';
import { UserError } from './user-error.ts';

export type TextEncoding = 'utf-8' | 'utf-16le' | 'utf-16be';

const UNPACK = 'Unpack it first.';
const SPREADSHEET = 'Save a spreadsheet as CSV; unpack an archive.';
const CONVERT = 'Save it as UTF-8.';
/** Unsupported file formats: magic bytes in hex, description, and advice for the user. */
const SIGNATURES: readonly (readonly [string, string, string])[] = [
  ['1f8b', 'compressed twice with gzip', UNPACK],
  ['28b52ffd', 'compressed with zstd', UNPACK],
  ['fd377a585a', 'compressed with xz', UNPACK],
  ['504b0304', 'a ZIP archive or a spreadsheet (.xlsx, .ods)', SPREADSHEET],
  ['d0cf11e0', 'an Office document (.xls)', SPREADSHEET],
  ['fffe0000', 'UTF-32 text', CONVERT],
  ['0000feff', 'UTF-32 text', CONVERT],
];
const SAMPLE_BYTES = 64;

/** Windows PowerShell writes UTF-16 with `>`; some tools leave out the byte order mark. */
export function encodingOf(path: string, what: string, head: Buffer): TextEncoding {
  const hex = head.toString('hex', 0, 8);
  const signature = SIGNATURES.find(([start]) => hex.startsWith(start));
  if (signature !== undefined) {
    const message = `'${path}' is ${signature[1]}, expected a ${what}`;
    throw new UserError({ code: 'WT8004', message, path, hint: signature[2] });
  }
  const sample = [...head.subarray(0, SAMPLE_BYTES)];
  const isAscii = (high: number): boolean =>
    sample.length >= 8 && sample.every((byte, i) => (i % 2 === high ? byte === 0 : byte >= 9));
  if (hex.startsWith('fffe') || isAscii(1)) return 'utf-16le';
  return hex.startsWith('feff') || isAscii(0) ? 'utf-16be' : 'utf-8';
}

export interface ChunkDecoder {
  write(bytes: Buffer): string;
  end(): string;
}

/** Drops the byte order mark. For UTF-8, a streaming TextDecoder would be several times slower. */
export function chunkDecoder(encoding: TextEncoding): ChunkDecoder {
  if (encoding !== 'utf-8') {
    const wide = new TextDecoder(encoding);
    return { write: (bytes) => wide.decode(bytes, { stream: true }), end: () => wide.decode() };
  }
  const decoder = new StringDecoder('utf8');
  let isStart = true;
  const write = (bytes: Buffer): string => {
    const text = decoder.write(bytes);
    const hasMark = isStart && text.startsWith('\uFEFF');
    isStart &&= text === '';
    return hasMark ? text.slice(1) : text;
  };
  return { write, end: () => decoder.end() };
}

/** The text of a whole file, without its byte order mark. */
export function decodeText(path: string, what: string, bytes: Buffer): string {
  const encoding = encodingOf(path, what, bytes);
  let text: string;
  let at: number;
  try {
    text = new TextDecoder(encoding, { fatal: true }).decode(bytes);
    at = text.indexOf('\0');
    if (at < 0) return text;
  } catch {
    text = new TextDecoder(encoding).decode(bytes.subarray(0, 1024 * 1024));
    at = text.indexOf('\uFFFD');
  }
  const place =
    at < 0 || at > 1024 * 1024 ? '' : ` in line ${text.slice(0, at).split('\n').length}`;
  const found = text[at] === '\0' ? 'a NUL byte' : 'bytes in another encoding';
  throw new UserError({
    code: 'WT8004',
    message: `'${path}' is not UTF-8 text (${found}${place}), expected a ${what}`,
    path,
    hint: 'If it is text, save it as UTF-8 or UTF-16: iconv -f WINDOWS-1252 -t UTF-8 FILE',
  });
}
