/** Removes artifacts that editors, terminals and web pages add to text. Line numbers are kept. */

const CODE_FENCE = /^```[\w+-]*[ \t]*(?=\r?$)/gm;
const NO_BREAK_SPACE = /[\u00a0\u202f]/g;
// biome-ignore lint/suspicious/noControlCharactersInRegex: terminal colours begin with ESC
const COLOUR = /\u001b\[[\d;]*[mK]/g;

/** For measurements: LF line ends, and no byte order mark, colours, fences or no-break spaces. */
export function plainText(text: string): string {
  return text
    .replace(/^\uFEFF/, '')
    .replace(/\r\n?/g, '\n')
    .replace(COLOUR, '')
    .replace(NO_BREAK_SPACE, ' ')
    .replace(CODE_FENCE, '');
}

/**
 * For YAML, with the same length: a lone CR ends a line, a Markdown fence is blank, and a no-break
 * space is a space where it indents a line or follows the first key.
 */
export function plainYaml(text: string): string {
  const plain = text
    .replace(/\r(?!\n)/g, '\n')
    .replace(CODE_FENCE, (fence) => ' '.repeat(fence.length));
  if (!plain.includes('\u00a0')) return plain;
  return plain.replace(/^[- \u00a0]*(?:[\w./-]+:[ \u00a0]*)?/gm, (start) =>
    start.replace(NO_BREAK_SPACE, ' '),
  );
}

/** Lines of other text that may stand above a JSON document. */
const PREAMBLE_CHARS_MAX = 65_536;

/** Where the first line that opens a JSON object, or a list of objects, begins; -1 if none does. */
export function jsonStart(text: string): number {
  return text.slice(0, PREAMBLE_CHARS_MAX).search(/^[ \t]{0,8}(?:\[\s{0,99})?\{\s{0,99}"/m);
}

/** Control characters other than tab, LF and CR: a terminal would act on them. */
export const CONTROL = /[^\P{Cc}\t\n\r]/u;

/** For messages that quote an input: control characters are written out, as in `\x1b`. */
export function printable(text: string): string {
  return text.replace(
    new RegExp(CONTROL, 'gu'),
    (character) => `\\x${character.charCodeAt(0).toString(16).padStart(2, '0')}`,
  );
}
