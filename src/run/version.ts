// A bundle has no package.json. A test keeps the two equal.
/** The version of this package. */
export const VERSION = '2.0.0';

/** Changes whenever the numbers of an unchanged scenario may change. Part of every content key. */
export const MODEL_REVISION: number = 51;

/** Marks a scenario as one that passed the checks of this release. */
export function stamped(text: string): string {
  return `${text}# Written by wavetank ${VERSION}.\n`;
}
