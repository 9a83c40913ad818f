/** Splits streamed text into lines, and joins those of a JSON object that a tool has indented. */
import { plainText } from '../../scenario/syntax/saved-text.ts';
import type { Line } from '../text/account.ts';
import { linesOfChunks } from '../text/lines.ts';

export type TextRecord = Pick<Line, 'text' | 'first' | 'last'>;

/** A longer object is passed on in parts. fio's reports are far shorter. */
const OBJECT_LINES_MAX = 1_000_000;
/** The marks of a quotation in Markdown or an e-mail. */
const QUOTATION = /^(?: {0,3}>(?= |>|$))+ ?/gm;
const INLINE_CODE = /^\s*`+([^`]+)`+\s*$/;
const OPENS_OBJECT = /^[\s,[]*\{(?:\s*".*[,{[])?\s*$/;
const CONTINUES_OBJECT = /^\s*(?:["}\][,]|$|(?:-?[\d.]+|true|false|null),?\s*$)/;
const TOKEN = /"(?:[^"\\]|\\.)*"|[{}[\]]/g;

export function withoutQuotation(text: string): string {
  return text.replace(QUOTATION, '');
}

function cleaned(raw: string): string {
  const line = /[^\t -~]|^`/.test(raw) ? plainText(raw) : raw;
  return withoutQuotation(line).replace(INLINE_CODE, '$1');
}

class OpenObject {
  readonly #first: number;
  readonly #lines: string[] = [];
  readonly #brackets: string[] = [];

  constructor(first: number) {
    this.#first = first;
  }

  /** An object that was cut off ends where other text begins. */
  takes(line: string): boolean {
    if (this.#lines.length >= OBJECT_LINES_MAX) return false;
    if (!/^\s*\{/.test(line)) return CONTINUES_OBJECT.test(line);
    return this.#brackets.at(-1) === '[' || /:\s*$/.test(this.#lines.at(-1) ?? '');
  }

  /** Returns whether the object is complete. The brackets of a list around it are dropped. */
  add(line: string): boolean {
    const text = this.#lines.length === 0 ? line.slice(line.indexOf('{')) : line;
    for (const { 0: token, index } of text.matchAll(TOKEN)) {
      if (token === '{' || token === '[') this.#brackets.push(token);
      else if (token.length === 1) this.#brackets.pop();
      if (this.#brackets.length > 0 || /[^\s,\]]/.test(text.slice(index + 1))) continue;
      this.#lines.push(text.slice(0, index + 1));
      return true;
    }
    this.#lines.push(text);
    return this.#brackets.length === 0;
  }

  get record(): TextRecord {
    const first = this.#first;
    return { text: this.#lines.join('\n'), first, last: first + this.#lines.length - 1 };
  }
}

export function* recordsOf(chunks: Iterable<string>): Generator<TextRecord> {
  let number = 0;
  let open: OpenObject | undefined;
  for (const raw of linesOfChunks(chunks)) {
    const text = cleaned(raw);
    number++;
    if (open !== undefined && !open.takes(text)) {
      yield open.record;
      open = undefined;
    }
    if (open === undefined && OPENS_OBJECT.test(text)) open = new OpenObject(number);
    if (open === undefined) yield { text, first: number, last: number };
    else if (open.add(text)) {
      yield open.record;
      open = undefined;
    }
  }
  if (open !== undefined) yield open.record;
}
