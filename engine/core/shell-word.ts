/** The text as one word of a POSIX shell, for a command that a user may paste. */
export function shellWord(text: string): string {
  return /^[\w@%+=:,./-]+$/.test(text) ? text : `'${text.replaceAll("'", "'\\''")}'`;
}

/** A wavetank command as it can be pasted into a POSIX shell. */
export function commandText(words: readonly string[]): string {
  return ['npx wavetank', ...words.map(shellWord)].join(' ');
}
