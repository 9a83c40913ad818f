/** Defines every exit code in one table, from which the reference page is generated. */
export const EXIT = {
  good: 0,
  usage: 2,
  inconclusive: 98,
  thresholdFailed: 99,
  invalidScenario: 104,
  interrupted: 105,
  bug: 109,
} as const;

export type ExitCode = (typeof EXIT)[keyof typeof EXIT];

export const EXIT_TEXT: ReadonlyArray<{ readonly code: ExitCode; readonly text: string }> = [
  { code: EXIT.good, text: 'Success. All thresholds pass.' },
  {
    code: EXIT.usage,
    text: 'Invalid command line, or an unusable file or directory.',
  },
  {
    code: EXIT.inconclusive,
    text: 'Inconclusive: a confidence interval includes the limit, or the system is overloaded.',
  },
  { code: EXIT.thresholdFailed, text: 'A threshold failed.' },
  { code: EXIT.invalidScenario, text: 'The scenario is invalid.' },
  { code: EXIT.interrupted, text: 'Interrupted. Partial results are kept and marked.' },
  { code: EXIT.bug, text: 'Internal error (a bug in wavetank).' },
];

/** Exit codes of a completed experiment. Some experiments fail a threshold by design. */
export const COMPLETED_CODES: readonly number[] = [
  EXIT.good,
  EXIT.inconclusive,
  EXIT.thresholdFailed,
];
