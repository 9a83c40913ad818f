/** Where a provider's figure comes from. docs/reference/providers.md lists the sources. */

export interface CitedSource {
  readonly title: string;
  readonly url: string;
  /** The day on which the page was read, as YYYY-MM-DD. */
  readonly readOn: string;
}
