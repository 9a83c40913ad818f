/** Reads a release's commands and flags from its help. */

export interface Flag {
  readonly name: string;
  /** Such as `n` or `path=value`. A switch has none. */
  readonly placeholder?: string;
  readonly choices: readonly string[];
  readonly description: string;
}

export interface Command {
  readonly name: string;
  /** The names of its arguments, such as `file` or `setting...`. */
  readonly operands: readonly string[];
  /** What the help says about them. */
  readonly operandText: string;
  readonly flags: readonly Flag[];
}

const FLAG = /^ {2}(?:-\w, )?(--[\w-]+)(?: <([^>]+)>)? +(.*)$/gm;

export function commandNames(help: string): string[] {
  return help.match(/(?<=^ {2})(?!help)[a-z][a-z-]+/gm) ?? [];
}

export function commandOf(name: string, help: string): Command {
  const unwrapped = help.replace(/\n {8,}/g, ' ');
  const flags = [...unwrapped.matchAll(FLAG)].map(([, flag, placeholder, description]) => ({
    name: flag,
    placeholder,
    choices: /choices: ((?:"[^"]+",? ?)+)/.exec(description)?.[1].match(/[^", ]+/g) ?? [],
    description,
  }));
  const [usage] = help.split('\n');
  return {
    name,
    operands: usage.match(/(?<=[<[])(?!options)[^>\]]+/g) ?? [],
    operandText: /^Arguments:\n +\S+ +(.*)/m.exec(unwrapped)?.[1] ?? '',
    flags: flags.filter((flag) => flag.name !== '--help'),
  };
}
