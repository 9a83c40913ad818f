/** What an experiment's author concludes from its verdict. */
import type { Summary } from '../analyze/notes/notes.ts';
import { EXIT } from './exit-codes.ts';
import type { Loaded } from './load.ts';

/** Returns the conclusion that the experiment file gives for this verdict; '' if there is none. */
export function conclusionOf(
  summary: Pick<Summary, 'interrupted' | 'exitStatus'>,
  loaded: Loaded,
): string {
  const verdict = loaded.experiment?.verdict;
  if (verdict === undefined || summary.interrupted) return '';
  return (summary.exitStatus === EXIT.good ? verdict.good : verdict.bad).trim();
}
