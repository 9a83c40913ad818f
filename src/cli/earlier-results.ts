/** What an earlier command left in a folder of results, and what of it new results replace. */
import { createHash } from 'node:crypto';
import { readFileSync } from 'node:fs';
import { basename, join } from 'node:path';
import { type OutputFile, readTextChunks, writeFilesAtomically } from '../host/index.ts';
import type { FileEntry } from '../output/index.ts';

const REPORT = 'report.html';
/** As `htmlFile` of src/report writes it. */
const REPORT_TITLE = /^<!doctype html>\n<html lang="en"><head>.*<title>[^<]* – wavetank<\/title>/;

function textOf(path: string): string | null {
  try {
    return readFileSync(path, 'utf8');
  } catch {
    return null;
  }
}

/** As the manifest has them; none where there is no manifest of wavetank. */
function listedFiles(folder: string): readonly FileEntry[] {
  try {
    const manifest = JSON.parse(textOf(join(folder, 'manifest.json')) ?? '');
    const known = manifest?.kind === 'wavetank/manifest/v1' && Array.isArray(manifest.files);
    return known ? manifest.files : [];
  } catch {
    return [];
  }
}

/** A file that was changed since is its user's. */
function isAsWritten(folder: string, { name, sha256 }: FileEntry): boolean {
  if (typeof name !== 'string' || basename(name) !== name) return false;
  const hash = createHash('sha256');
  try {
    for (const piece of readTextChunks(join(folder, name), 'result')) hash.update(piece);
  } catch {
    return false;
  }
  return hash.digest('hex') === sha256;
}

/** Files of an earlier command that would stand beside new results as if they were of them. */
function outdatedFiles(folder: string, files: readonly OutputFile[]): string[] {
  const replaced = new Set(files.map(({ name }) => name));
  const outdated = listedFiles(folder)
    .filter((entry) => !replaced.has(entry.name) && isAsWritten(folder, entry))
    .map(({ name }) => name);
  if (REPORT_TITLE.test(textOf(join(folder, REPORT)) ?? '')) outdated.push(REPORT);
  return outdated;
}

/** The files of new results, in place of those of earlier ones; what others put there stays. */
export function replaceResults(folder: string, files: readonly OutputFile[]): void {
  writeFilesAtomically(folder, files, outdatedFiles(folder, files));
}
