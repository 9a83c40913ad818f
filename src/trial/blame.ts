/**
 * Finds which of several suspects do harm, by runs without them.
 *
 * One run without all suspects clears them together. Otherwise it divides them into up to three
 * groups, leaves out each group in turn, and divides the groups that matter again. If no group
 * matters alone, each suffices for the harm, and the runs cannot tell them apart.
 */

const GROUPS_MAX = 3;

export interface Blame<Suspect> {
  readonly guilty: readonly Suspect[];
  readonly harmless: readonly Suspect[];
  /** No run was left for them, or they matter only together. */
  readonly undecided: readonly Suspect[];
}

/** `matters` tells whether the harm shrinks without these suspects; null if it cannot tell. */
export async function blame<Suspect>(
  suspects: readonly Suspect[],
  matters: (without: readonly Suspect[]) => Promise<boolean | null>,
): Promise<Blame<Suspect>> {
  const [guilty, harmless, undecided]: Suspect[][] = [[], [], []];
  const harmful: (readonly Suspect[])[] = [];
  const file = (group: readonly Suspect[], found: boolean | null): void => {
    if (found) harmful.push(group);
    else (found === null ? undecided : harmless).push(...group);
  };
  if (suspects.length > 0) file(suspects, await matters(suspects));
  for (const group of harmful) {
    if (group.length === 1) {
      guilty.push(...group);
      continue;
    }
    const count = Math.min(GROUPS_MAX, group.length);
    const edge = (i: number): number => Math.floor((i * group.length) / count);
    const parts = Array.from({ length: count }, (_, i) => group.slice(edge(i), edge(i + 1)));
    const found: (boolean | null)[] = [];
    for (const part of parts) found.push(await matters(part));
    for (const [i, part] of parts.entries())
      file(part, found.every((one) => one === false) ? null : found[i]);
  }
  return { guilty, harmless, undecided };
}
