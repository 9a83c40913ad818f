/**
 * Directories without a manifest.json: studies (`compare`, `capacity`, ...) and exports. A hidden
 * list records what was written there, and only listed files are replaced.
 */
import { createHash } from 'node:crypto';
import { readFileSync } from 'node:fs';
import { extname, join } from 'node:path';
import { type OutputFile, writeFilesAtomically } from '../host/files.ts';
import type { FileEntry } from '../output/manifest.ts';
import { refuseIfLocked } from './directory-lock.ts';
import {
  EDITED,
  FOREIGN_FILE_MESSAGE,
  headOf,
  isOccupied,
  isUnchanged,
  notReplaced,
  readListing,
  readManifestListing,
} from './listed-files.ts';

const LIST = '.wavetank-files.json';
const KIND = 'wavetank/files/v1';
/** A shorter CSV header is too generic to show that wavetank wrote the file. */
const HEADER_LENGTH_MIN = 16;

function bytesOf(text: OutputFile['text']): Buffer {
  const pieces = typeof text === 'string' || text instanceof Uint8Array ? [text] : [...text];
  return Buffer.concat(pieces.map((p) => (typeof p === 'string' ? Buffer.from(p) : p)));
}

/**
 * A PNG's signature, width, pixel format and the type of its second chunk. Our renderer writes no
 * metadata, so that chunk is the pixel data; editors and screenshot tools put their own first.
 */
function pngShape(png: Buffer): string {
  const parts = [png.subarray(0, 20), png.subarray(24, 29), png.subarray(37, 41)];
  return Buffer.concat(parts).toString('hex');
}

/** Recognises a file from an earlier version, which wrote no file list, by its header or format. */
function isEarlierVersion(path: string, next: Buffer): boolean {
  const old = headOf(path);
  const same = (part: RegExp): boolean => {
    const found = part.exec(old)?.[0];
    return found !== undefined && found === part.exec(next.toString())?.[0];
  };
  switch (extname(path)) {
    case '.csv': {
      const [header] = old.split('\n', 1);
      return header.length >= HEADER_LENGTH_MIN && next.toString().startsWith(header);
    }
    case '.md':
      return same(/^.{20,}/);
    case '.json':
      return same(/"kind": "wavetank\/[^"]+"/);
    case '.svg':
      return same(/ role="img" aria-labelledby="[^"]+"><title id=/);
    case '.png':
      return old !== '' && pngShape(readFileSync(path)) === pngShape(next);
    case '.parquet':
      return old.startsWith('PAR1') && readFileSync(path).subarray(-200).includes('wavetank ');
    default:
      return false;
  }
}

/** Writes all files or none. Throws WT8013 instead of replacing a file of the user. */
export function writeStudyFiles(
  folder: string,
  files: readonly OutputFile[],
  { listed = true }: { readonly listed?: boolean } = {},
): void {
  refuseIfLocked(folder);
  const earlier = readListing(join(folder, LIST), KIND)?.files ?? [];
  const results = readManifestListing(folder)?.files ?? [];
  const whole = files.map(({ name, text }) => ({ name, text: bytesOf(text) }));
  const entries = whole.map(({ name, text }): FileEntry => {
    const sha256 = createHash('sha256').update(text).digest('hex');
    const entry = { name, bytes: text.length, sha256 };
    const path = join(folder, name);
    if (!isOccupied(path) || isUnchanged(folder, entry)) return entry;
    if (results.some((e) => e.name === name))
      throw notReplaced(path, 'belongs to the results of a run');
    const known = earlier.find((e) => e.name === name);
    if (known === undefined ? isEarlierVersion(path, text) : isUnchanged(folder, known)) {
      return entry;
    }
    throw notReplaced(path, known === undefined ? FOREIGN_FILE_MESSAGE : EDITED);
  });
  writeFilesAtomically(folder, whole);
  if (!listed) return;
  const kept = earlier.filter(({ name }) => !entries.some((e) => e.name === name));
  const text = `${JSON.stringify({ kind: KIND, files: [...kept, ...entries] }, null, 2)}\n`;
  writeFilesAtomically(folder, [{ name: LIST, text }]);
}
