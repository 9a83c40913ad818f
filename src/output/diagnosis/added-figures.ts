/** Adds the figures of `show` to the answer of a search, a plan, a review, a gate or advice. */

import type { AddedFigure } from '../../analyze/figures/added-figures.ts';
import type { Answer } from '../answer.ts';
import { figureText } from '../figures.ts';
import { unmeasuredRow } from './asked-figures.ts';
import { type CheckRow, checkTable } from './check-rows.ts';
import { realText } from './real-range-text.ts';

export interface AddedFigures {
  /** Says which runs they are from, such as "at disk=20ms". */
  readonly where: string;
  readonly added?: readonly AddedFigure[];
}

function rowsOf({ where, added = [] }: AddedFigures): CheckRow[] {
  return added.map(({ name, figure }) =>
    figure
      ? {
          state: null,
          name: figure.label,
          value: figureText(figure),
          remark: [where, realText(figure)].filter(Boolean).join('; '),
        }
      : unmeasuredRow(name, where),
  );
}

export function withAddedFigures(answer: Answer, groups: readonly AddedFigures[]): Answer {
  const rows = groups.flatMap(rowsOf);
  if (rows.length === 0) return answer;
  const { blocks = [], moreLines = 0 } = answer;
  return {
    ...answer,
    blocks: [...checkTable(rows), ...blocks],
    moreLines: moreLines + rows.length,
  };
}
