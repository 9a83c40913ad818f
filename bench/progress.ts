/** Prints each case to stderr as it begins, because a bench takes minutes. */
export function tellCase(bench: string, done: number, count: number, words: string): void {
  console.error(`${bench} ${done + 1}/${count}: ${words}`);
}
