/** Sorts the diagnostics of a calibration into findings and problems. */

import type { CalibrateProblem, DiskFinding } from '../disk/types.ts';
import type { Diagnostics } from '../text/diagnostics.ts';
import type { CalibrateCode } from '../text/problems.ts';

/** The infos and warnings, as `Calibration.findings`. */
export function findingsOf({ list }: Diagnostics): DiskFinding[] {
  return list.flatMap(({ level, code = '', file, message, hint }) =>
    level === 'error' ? [] : { id: code, level, input: file, message, hint },
  );
}

/** The errors, as `Calibration.problems`. */
export function problemsOf({ list }: Diagnostics): CalibrateProblem[] {
  return list.flatMap(({ level, code, file, line = null, message, expected = '', hint }) =>
    // The cast is safe: `calibrate` reports every error with `Diagnostics.problem`.
    level === 'error'
      ? { code: code as CalibrateCode, input: file, line, message, expected, hint }
      : [],
  );
}
