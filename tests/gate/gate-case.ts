/** Gates one pull request of a table, and checks the answer. */
import * as assert from 'node:assert/strict';
import { join } from 'node:path';
import { answerText, closingText, notesText } from '../cli/answer-text.ts';
import { call, temporaryFolder } from '../cli/support.ts';
import { assertShape, type Shape } from '../support/shape.ts';
import type { Wording } from '../support/wording.ts';
import { findingsOf, type GateFindings } from './findings.ts';
import { type Files, write } from './repository.ts';

export interface GateCase {
  readonly name: string;
  /** The files of the baseline that differ from the usual ones. */
  readonly before?: Files;
  /** The files that differ from the baseline. */
  readonly after: Files;
  readonly flags?: readonly string[];
  readonly code: number;
  readonly has?: Shape<GateFindings>;
}

export async function assertGate(
  { before, after, flags = [], code, has }: GateCase,
  record: Wording['record'],
) {
  const { path: folder, remove } = temporaryFolder();
  const base = write(join(folder, 'base'), before);
  const head = write(join(folder, 'head'), { ...before, ...after });
  const printed = await call(['gate', head, '--baseline', base, ...flags]).finally(remove);
  assert.equal(printed.code, code, printed.out + printed.err);
  if (has === undefined) return;
  record(answerText(printed), closingText(printed), ...notesText(printed));
  assertShape(findingsOf(printed), has);
}
