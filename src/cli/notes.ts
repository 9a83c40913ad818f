/** Prints the warnings from parsing external files (metrics, traces, manifests). */
import { printable } from '../scenario/index.ts';
import type { Io } from './io.ts';

export interface Note {
  readonly level: 'info' | 'warning' | 'error';
  readonly file: string;
  /** Location in the file, such as 'line 5'. */
  readonly where?: string;
  readonly message: string;
  readonly hint: string;
}

export function printNotes(notes: readonly Note[], io: Io): void {
  const { red, yellow, dim } = io.errColors;
  const paint = { error: red, warning: yellow, info: dim };
  for (const { level, file, where = '', message, hint } of notes) {
    const text = [file, where, message].filter((part) => part !== '').join(': ');
    io.err(`${paint[level](level)}: ${printable(text)}${hint === '' ? '' : `\n  ${hint}`}\n`);
  }
}
