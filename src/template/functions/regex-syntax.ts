/** Compiles a regular expression. docs/reference/templates.md lists what it lacks of RE2. */
import { fail } from '../errors.ts';
import { hexOf } from '../literals.ts';
import type { Runtime } from '../runtime.ts';
import { own } from '../values.ts';

/** Tests a character or an anchor; saves the position in a slot; or tries relative jumps. */
type Instruction = RegExp | number | readonly number[];

export interface Pattern {
  readonly code: readonly Instruction[];
  /** The name of each group, or ''. */
  readonly names: readonly string[];
}

const TOKEN =
  /\((?:\?:|\?P?<\w+>)?|\[\^?(?:\[:\w+:\]|\\.|(?!\[:\w+:\])[^\\\]])+\]|(?:[*+?]|\{\d+(?:,\d*)?\})\??|\\(?:[pPx]\{\w+\}|[pP]\w|x..|.)|./gsu;
const REPEAT = /^(?:([*+?])|\{(\d+)(,(\d*))?\})(\?)?$/;
/** A POSIX class or a Perl class, with any dash after it; another escape; or a lone bracket. */
const SPECIAL = /(?:(?!^)\[:(\^?\w+):\]|(\\[dsw]))(-?)|\\(x\{\w+\}|p\w|.)|^[{}\]]$/gis;
const POSIX_CLASSES: Readonly<Record<string, string>> = {
  alnum: '0-9A-Za-z',
  alpha: 'A-Za-z',
  ascii: '\\x00-\\x7f',
  blank: '\\t ',
  cntrl: '\\x00-\\x1f\\x7f',
  digit: '0-9',
  graph: '!-~',
  lower: 'a-z',
  print: ' -~',
  punct: '!-/:-@[-`{-~',
  space: '\\t-\\r ',
  upper: 'A-Z',
  word: '\\w',
  xdigit: '0-9A-Fa-f',
};
const LENGTH_MAX = 2000;
const ATOM_STEPS = 20;

function invalid(): never {
  return fail('the regular expression is invalid, or its syntax is not supported');
}

/** JavaScript's form of the escape that has this text after its backslash. */
function escapeOf(text: string): string {
  if (/^[\W_]/.test(text)) return `\\u${hexOf(text, 4)}`;
  return `\\${text.replace(/^x\{/, 'u{').replace(/^(p)(\w)/i, '$1{$2}')}`;
}

function atomOf(token: string, flags: string): RegExp {
  const source = token
    .replace(SPECIAL, (bare, posix, perl, dash, escaped = bare) => {
      if (dash === undefined) return escapeOf(escaped);
      return (perl ?? own(POSIX_CLASSES, posix) ?? invalid()) + (dash && '\\-');
    })
    .replace(/^\\A$/, '(?<![^])')
    .replace(/^\\z$/, '(?![^])');
  try {
    return new RegExp(source, `uy${flags}`);
  } catch {
    return invalid();
  }
}

function repeated(rt: Runtime, body: Instruction[], repeat: RegExpExecArray): Instruction[] {
  const [, sign, least, comma, most, lazy] = repeat;
  const min = Number(least ?? sign === '+');
  const written = comma ? Number(most || Infinity) : min;
  const max = sign === '?' ? 1 : sign ? Infinity : written;
  const count = max === Infinity ? min + 1 : max;
  if (max < min) invalid();
  rt.allowItems(count * (body.length + 2));
  const optional = (skip: number): Instruction[] => [lazy ? [skip, 1] : [1, skip], ...body];
  const copies = rt.list(count, (i): Instruction[] => {
    if (i < min) return body;
    if (max === Infinity) return [...optional(body.length + 2), [-body.length - 1]];
    return optional((count - i) * (body.length + 1));
  });
  return copies.flat();
}

export function compilePattern(rt: Runtime, source: string): Pattern {
  if (source.length > LENGTH_MAX) fail(`the expression has more than ${LENGTH_MAX} characters`);
  const [prefix = '', flags = ''] = /^\(\?([ims]+)\)/.exec(source) ?? [];
  const tokens: string[] = [...(source.slice(prefix.length).match(TOKEN) ?? []), ')'];
  const names: string[] = [];
  rt.spend(ATOM_STEPS * tokens.length);
  const alternatives = (depth: number): Instruction[] => {
    rt.visit(depth);
    const parts: Instruction[][] = [];
    for (;;) {
      const token = tokens.shift() ?? invalid();
      const repeat = REPEAT.exec(token);
      if (token === ')') return rt.built(parts.flat());
      if (token === '|') {
        const [left, right] = [parts.flat(), alternatives(depth + 1)];
        return rt.built([[1, left.length + 2], ...left, [right.length + 1], ...right]);
      }
      if (repeat !== null) parts.push(rt.built(repeated(rt, parts.pop() ?? invalid(), repeat)));
      else parts.push(token[0] === '(' ? group(token, depth + 1) : [atomOf(token, flags)]);
    }
  };
  const group = (opener: string, depth: number): Instruction[] => {
    if (opener === '(?:') return alternatives(depth);
    const slot = 2 * (names.push(/<(\w+)>/.exec(opener)?.[1] ?? '') - 1);
    return [slot, ...alternatives(depth), slot + 1];
  };
  const code = group('(', 0);
  return tokens.length > 0 ? invalid() : { code, names };
}
