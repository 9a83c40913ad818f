/** Ends a command whose scenario has errors. */
import type { Problem } from './problem.ts';

export class InvalidScenario extends Error {
  /** Those that have not been printed yet. */
  readonly problems: readonly Problem[];

  constructor(problems: readonly Problem[] = []) {
    super();
    this.problems = problems;
  }
}
