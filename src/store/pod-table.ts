/** Streams the pods.csv of a result directory. */

import { existsSync } from 'node:fs';
import { join } from 'node:path';
import { readTextChunks } from '../host/files.ts';
import { UserError } from '../host/user-error.ts';
import { linesOfChunks } from '../import/text/lines.ts';

export interface PodTable {
  readonly file: string;
  readonly header: string;
  readonly lines: Iterable<string>;
}

export function readPodTable(folder: string): PodTable {
  const file = join(folder, 'pods.csv');
  if (existsSync(folder) && !existsSync(file)) {
    throw new UserError({
      code: 'WT8001',
      message: `'${folder}' has no pods.csv`,
      path: file,
      hint: 'Runs of a scenario with `kubernetes:` write this file, unless --files excludes it.',
    });
  }
  const lines = linesOfChunks(readTextChunks(file, 'table of pods'));
  const header = lines.next().value ?? '';
  if (header.split(',').includes('removed')) return { file, header, lines };
  throw new UserError({
    code: 'WT8004',
    message: `'${file}' is not a pods.csv written by wavetank`,
    path: file,
    hint: 'Pass the result directory of a scenario with `kubernetes:`.',
  });
}
