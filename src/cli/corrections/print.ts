/** Prints the commands that a user may have meant by a refused one. */
import type { Command } from 'commander';
import type { CommandLine, Correction } from '../arguments/command-line.ts';

export function flagNamesOf(definition: Command | undefined): string[] {
  return definition?.options.flatMap(({ long }) => long?.slice(2) ?? []) ?? [];
}

/** The flags that a correction lacks, and that only print or repeat what the command does. */
const DISPENSABLE = ['print-config', 'verify', 'queue', 'minimal'];

/** Undefined if another command cannot take a flag that is part of the question. */
function withKnownFlags(line: CommandLine, known: readonly string[]): CommandLine | undefined {
  const grown = line
    .valuesOf('grow')
    .map((factor) => `kubernetes.grow=${factor.replace(/x$/, '')}`);
  const kept = (
    known.includes('grow') || grown.length === 0
      ? line
      : line.with({ grow: undefined, set: [...line.valuesOf('set'), ...grown] })
  ).without(DISPENSABLE.filter((name) => !known.includes(name)));
  return kept.flags.every(({ name }) => known.includes(name)) ? kept : undefined;
}

/** '' if there is nothing to suggest. `define` loads the flags of a command. */
export async function correctionsText(
  typed: CommandLine,
  corrections: readonly Correction[],
  define: (command: string) => Promise<Command | undefined>,
): Promise<string> {
  const meanings = new Map<string, readonly string[]>();
  for (const one of corrections) {
    const line = withKnownFlags(one.line, flagNamesOf(await define(one.line.command)));
    if (line !== undefined && line.text !== typed.text) meanings.set(line.text, one.meanings);
  }
  if (meanings.size === 0) return '';
  const lines = [...meanings].flatMap(([command, all]) => [
    ...(all.length === 0 ? [] : [`  # ${all.join('; ')}`]),
    `  ${command}`,
  ]);
  return `${[meanings.size === 1 ? 'Did you mean:' : 'Did you mean one of these:', ...lines].join('\n')}\n`;
}
