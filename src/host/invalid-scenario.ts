/** Ends a command whose scenario has errors. */

export class InvalidScenario extends Error {
  /** The errors that have not been printed yet. Each starts with its code. */
  readonly texts: readonly string[];

  constructor(texts: readonly string[] = []) {
    super();
    this.texts = texts;
  }
}
