/** Replaces what looks like a credential by filler of the same size, so objects keep their size. */
import type { WrittenValue } from '../../../spec/scenario/index.ts';
import { CONTROL } from '../saved-text.ts';
import { mapLeaves } from './map-leaves.ts';
import { isShortName } from './short-names.ts';

export const ACTION = /\{\{(?:[^{}]|\{(?!\{)|\}(?!\})){0,20000}\}\}/g;

/** Only the last word of a name counts: SECRET_COUNT and secretName are no credentials. */
const PASSWORD = /(password|passwd|passphrase|(^|_)(pass|pwd|pw))$/;
const TOKEN =
  /(token|(?<!pull_|tls_)secret|credentials?|(^|_)(creds|auth|authorization)|(api|access|secret|private|license)_?key)$/;
/** A switch, a count or a duration, as in QPS_PER_TOKEN. */
const SETTING = /^(true|false|null|~|-?[\d.]{1,7}(m?s|m|h)?)$/i;
/** In a file, such a field refers to a Secret, and filler would break the reference. */
const NAMES_A_SECRET = /(?<!(client|api|app|jwt|shared)[_-]?)[sS]ecret$/;
const USER_INFO = /(?<=:\/\/)[^\s/"']+(?=@(?!sha256:))/g;
const BEARER = /(?<=\bBearer |Authorization: \w{1,9} | -u [\w.-]{1,40}:)[^\s"'\\,\]}]+/g;
const PRIVATE_KEY = /(?<=BEGIN [A-Z ]{0,20}PRIVATE KEY-----)[\w\s+/=\\]+/g;

const QUOTED = String.raw`"(?![,\]} ])(?:[^"\\\n]|\\.)*"|'(?![,\]} ])(?:[^'\n]|'')*'`;
const WORD = String.raw`[^\s,{}[\]"'\\|>&*][^\s,}\]"'\\]*`;
/** Each has the groups: text before the value, name, value. */
const NAMED_VALUES = [
  String.raw`^([ \t#-]{0,200}(\w[\w.-]*): +)([^\s{["'|>&*#](?:(?![,}]\s).)*?)(?=[,}]\s|$)`,
  String.raw`(?<![\w-])(([\w-]+)(?:["']?: +|":|=))(?=(${QUOTED}|${WORD}))`,
  String.raw`(--([\w-]{1,80})(?: +|", *))(?!"?-)(?=(${QUOTED}|${WORD}))`,
  String.raw`(name"?: *["']?(\w+)["',]*\s+"?value"?: *)(${QUOTED}|${WORD})`,
].map((source) => new RegExp(source, 'gm'));
const FLOW_VALUE = new RegExp(`(?<=": ?|: )(?:${QUOTED}|${WORD})`, 'g');
const DEFAULTS = [
  /[."](?<name>\w+)"?\)? *\| *default "(?<value>[^"\n]*)"/dg,
  /default "(?<value>[^"\n]*)" (?:\$?\.|\(env ")(?<name>\w+)/dg,
  /(?:DefaultParam \.|\$)(?<name>\w+) +(?::?= *)?"(?<value>[^"\n]*)"/dg,
];

function isCredential(name: string, value = ''): boolean {
  const words = name.replace(/(?<=[a-z])(?=[A-Z])|[.-]/g, '_').toLowerCase();
  if (PASSWORD.test(words)) return !/^(true|false)$/.test(value);
  return TOKEN.test(words) && !SETTING.test(value);
}

const crossedOut = (text: string): string => text.replace(/[^\s\0]/g, 'x');

/** Keeps white space, and the structure of JSON. */
export function fillerOf(text: string): string {
  const fill = (part: string): string =>
    part.replace(/\S+/g, (word) => 'x'.repeat(new TextEncoder().encode(word).length));
  if (!/^\s*[{[]\s*["{].*[}\]]\s*$/s.test(text)) return fill(text);
  return text.replace(/"([^"\\]*(?:\\.[^"\\]*)*)"(\s*:)?/g, (all, inner, colon) =>
    colon ? all : `"${fill(inner)}"`,
  );
}

/** Keeps the quotes of a YAML scalar. */
function filledScalar(text: string): string {
  const [, open, inner, close] =
    /^(["'])(.*)(\1(?: +#.*)?\s*)$/s.exec(text) ?? /^(["']?)(.*?)(["']?\r?)$/s.exec(text)!;
  return open + crossedOut(inner) + close;
}

function withoutNamedValues(text: string): string {
  return NAMED_VALUES.reduce((rest, pattern) => {
    let result = '';
    for (const { index, 1: head, 2: name, 3: value } of rest.matchAll(pattern)) {
      const from = index + head.length;
      const bare = value.replace(/ #.*|["']/g, '').trim();
      if (from < result.length || NAMES_A_SECRET.test(name) || !isCredential(name, bare)) continue;
      result += rest.slice(result.length, from) + filledScalar(value);
    }
    return result + rest.slice(result.length);
  }, text);
}

/** Fills the data of a Secret, and block scalars with the name of a credential. */
function withoutBlocks(document: string): string {
  const isSecret = /\bkind"?: *["']?Secret\b/.test(document);
  let block: { indent: number; keyIndent?: number } | undefined;
  const lines = document.split('\n').map((line) => {
    const indent = line.search(/[^\s\0]/);
    if (indent < 0) return line;
    const spaces = line.search(/\S/);
    if (block !== undefined && line[indent] === '#') return line.replace(/(?<=#).*/, crossedOut);
    if (block === undefined || (line[0] === '\0' ? indent : spaces) <= block.indent) {
      const [, head = '', key = '', style] =
        /^([ -]*)(\w[\w.-]*): *([|>][+-]?)?(?: *#.*)?\r?$/.exec(line) ?? [];
      if (style && isCredential(key)) block = { indent: head.length, keyIndent: -1 };
      else block = isSecret && /^(data|stringData)$/.test(key) ? { indent } : undefined;
      return line;
    }
    if (line[0] !== '\0') block.keyIndent ??= spaces;
    const key = spaces <= (block.keyIndent ?? 0) ? /^.*?:(\s+([|>][+\d-]*)?|$)/.exec(line) : null;
    const from = key?.[0].length ?? spaces;
    return line.slice(0, from) + filledScalar(line.slice(from));
  });
  const text = lines.join('\n');
  if (!isSecret) return text;
  return text.replace(/\b(data|stringData)"?: *\{("(\\.|[^"\\])*"|'[^']*'|[^}"'])*/g, (map) =>
    map.replace(FLOW_VALUE, filledScalar),
  );
}

function withoutDefaults(action: string): string {
  let text = action.replace(USER_INFO, (info) => (info.includes('%') ? info : crossedOut(info)));
  for (const { groups, indices } of DEFAULTS.flatMap((pattern) => [...action.matchAll(pattern)])) {
    const [from, to] = indices!.groups!.value;
    if (isCredential(groups!.name, groups!.value))
      text = text.slice(0, from) + crossedOut(groups!.value) + text.slice(to);
  }
  return text.replace(/(?<=^\{\{-? *")[^"]*(?=" *\| *b64enc)|(?<=b64enc ")[^"]*/g, crossedOut);
}

/** For a template or any other text. It also fills control characters, which YAML cannot hold. */
export function withoutCredentials(given: string): string {
  const text = given.replace(new RegExp(CONTROL, 'gu'), 'x').replace(ACTION, withoutDefaults);
  const masked = text.replace(ACTION, (action) => '\0'.repeat(action.length));
  return withoutNamedValues(
    masked
      .split(/^(?=---\s)/m)
      .map(withoutBlocks)
      .join(''),
  )
    .replace(USER_INFO, crossedOut)
    .replace(BEARER, crossedOut)
    .replace(PRIVATE_KEY, crossedOut)
    .replace(/\0+/g, (mask, at) => text.slice(at, at + mask.length));
}

export function withoutCredentialValues<T extends WrittenValue | object>(values: T): T {
  return mapLeaves(values, (leaf, path) => {
    const isHidden = isCredential(path.at(-1) ?? '', String(leaf));
    if (typeof leaf === 'string') return isHidden ? fillerOf(leaf) : withoutCredentials(leaf);
    return typeof leaf === 'number' && isHidden ? fillerOf(String(leaf)) : leaf;
  });
}

/** For `NAME=VALUE` on a command line. */
export function withoutCredentialSetting(setting: string): string {
  const [, path, name, value] =
    /^((?:.*\.benchmark\.(?:variables\.)?)?(\w+))=(.*)$/s.exec(setting) ?? [];
  if (path === undefined || (path === name && !isShortName(name))) return setting;
  const isHidden =
    value.split(/,|\.\./).some((one) => isCredential(name, one)) && !/^(lin|log)\(/.test(value);
  return `${path}=${isHidden ? filledScalar(value) : withoutCredentials(value)}`;
}
