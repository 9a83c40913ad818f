/** Finds the closest name by bounded Damerau-Levenshtein distance (optimal string alignment). */

/** Returns the edit distance of two words, or bound + 1 if it exceeds the bound. */
export function editDistance(a: string, b: string, bound: number): number {
  if (Math.abs(a.length - b.length) > bound) return bound + 1;
  let twoBack: number[] = [];
  let previous = Array.from({ length: b.length + 1 }, (_, j) => j);
  for (let i = 1; i <= a.length; i++) {
    const row = [i];
    let best = i;
    for (let j = 1; j <= b.length; j++) {
      const same = a[i - 1] === b[j - 1];
      let distance = Math.min(previous[j] + 1, row[j - 1] + 1, previous[j - 1] + (same ? 0 : 1));
      // Swapping two adjacent characters counts as one edit.
      if (i > 1 && j > 1 && a[i - 1] === b[j - 2] && a[i - 2] === b[j - 1]) {
        distance = Math.min(distance, twoBack[j - 2] + 1);
      }
      row.push(distance);
      best = Math.min(best, distance);
    }
    if (best > bound) return bound + 1;
    twoBack = previous;
    previous = row;
  }
  return Math.min(previous[b.length], bound + 1);
}

/** Removes case and separators, so that `heartbeatInterval` matches `heartbeat-interval`. */
export function fold(name: string): string {
  return name.toLowerCase().replace(/[-_ .]/g, '');
}

/** Names longer than this are not compared: nobody mistypes them, and the cost is quadratic. */
const LENGTH_MAX = 80;

/** Returns the closest candidate, or '' if none is close enough. The first wins a tie. */
export function nearestName(name: string, candidates: readonly string[]): string {
  const word = fold(name);
  if (word === '' || word.length > LENGTH_MAX) return '';
  // Allow one edit per three letters, up to 3. Two-letter names must match exactly.
  let bound = Math.min(3, Math.floor(word.length / 3));
  let nearest = '';
  for (const candidate of candidates) {
    const distance = editDistance(word, fold(candidate), bound);
    if (distance > bound) continue;
    nearest = candidate;
    if (distance === 0) break;
    bound = distance - 1;
  }
  if (nearest !== '' || word.length < 4) return nearest;
  // Fall back to a unique substring match, such as `timeout` in `election-timeout`.
  const containing = candidates.filter((c) => fold(c).includes(word));
  return containing.length === 1 ? containing[0] : '';
}

/**
 * The candidates of which a word is most likely a typo; several if they are equally close. Another
 * digit makes another product or size, so it is no typo.
 */
export function typosOf(name: string, candidates: readonly string[]): string[] {
  const word = fold(name);
  if (word.length > LENGTH_MAX) return [];
  const bound = word.length < 3 ? 0 : word.length < 9 ? 1 : 2;
  const digitsOf = (text: string): string => text.replace(/\D/g, '');
  const close = [...new Set(candidates)]
    .filter((candidate) => digitsOf(candidate) === digitsOf(word))
    .map((candidate) => ({ candidate, distance: editDistance(word, fold(candidate), bound) }));
  const least = Math.min(bound, ...close.map(({ distance }) => distance));
  return close.filter(({ distance }) => distance === least).map(({ candidate }) => candidate);
}
