/** Shows the state of each changed file. */

import {
  type Fitted,
  firstOf,
  fitted,
  type Label,
  ledBy,
  lines,
  paragraphs,
  type Section,
  section,
} from '../../../output/answer.ts';
import { counted } from '../../../output/format.ts';
import type { ChangeResult, FileAccount, Located } from '../result.ts';

const STATES = {
  judged: 'judged',
  withoutEffect: 'without effect',
  unjudged: 'not judged',
  leftOut: 'left out',
} as const;
/** A job summary may have 1 MiB. */
export const ROWS_MAX = 200;

export function placeText({ file, object }: Located): string {
  return file && object ? `${file} (${object})` : file || object;
}

export function listPart(label: Label, texts: readonly string[], tone?: 'warn'): Fitted {
  return fitted((items) => [paragraphs(label, firstOf(texts, Math.min(items, ROWS_MAX)), tone)]);
}

export function fileParts({ files }: ChangeResult): Fitted[] {
  const part = (label: Label, lead: string, names: readonly string[] = []): Fitted =>
    fitted((items) => [
      paragraphs(label, ledBy(lead, [firstOf(names, Math.min(items, ROWS_MAX)).join(', ')])),
    ]);
  return [
    part('Detail', 'no effect:', files?.withoutEffect),
    part('Note', 'left out:', files?.leftOut),
  ];
}

function statesOf(files: FileAccount | undefined): [state: string, names: readonly string[]][] {
  const keys = ['judged', 'withoutEffect', 'unjudged', 'leftOut'] as const;
  return files
    ? keys.filter((key) => files[key].length > 0).map((key) => [STATES[key], files[key]])
    : [];
}

/** '' if no file needs a line. */
export function filesText({ files }: ChangeResult): string {
  const counts = statesOf(files).map(([state, names]) => `${names.length} ${state}`);
  return counts.length > 0 ? `Changed files: ${counts.join(', ')}.` : '';
}

export function filesSection({ files }: ChangeResult): Section {
  return section(
    'Changed files',
    lines(...statesOf(files).flatMap(([state, names]) => names.map((name) => `${name}: ${state}`))),
  );
}

/** Why nothing was simulated; '' if nothing has changed. */
export function idleText({ files, unjudged }: ChangeResult): string {
  const { withoutEffect = [], leftOut = [], docsAndCode = 0 } = files ?? {};
  if (unjudged.length > 0)
    return `wavetank cannot tell what the changes to ${counted(files?.unjudged.length || 1, 'file')} do`;
  if (leftOut.length > 0) return 'the changes are in clusters or paths that you left out';
  if (withoutEffect.length > 0)
    return 'the changes have no effect on anything that wavetank models';
  return docsAndCode > 0 ? 'only docs and source code have changed' : '';
}
