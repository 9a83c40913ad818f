/** Recognizes files before they are parsed, whether they are JSON, block YAML or flow YAML. */
import { parseManifest } from './parse-manifest.ts';

/** The start of a file that decides between JSON and YAML. */
export const SYNTAX_CHARS = 65_536;

const SEPARATOR = /^---(?=\s|$)/m;
const JSON_SCALAR = /"(?:[^"\\\n]|\\.)*(?:"|\\?$)|-?\d[\d.eE+-]*|true|false|null/g;
/** A template action, a comment, a quoted scalar, a plain scalar or a sign. */
const FLOW_TOKEN = /\{\{[^{}]*\}\}|#.*|"[^"\\]*(?:\\.[^"\\]*)*"|'[^']*'|[^\s,:[\]{}]+|\S/g;

/**
 * JSON and flow YAML both start with a bracket. Text that is neither counts as JSON unless its
 * first key is YAML's, so that a damaged dump gets the errors of JSON and can be read in part.
 */
export function syntaxOf(text: string): 'json' | 'yaml' {
  const head = text.trimStart().slice(0, SYNTAX_CHARS);
  if (!/^[{[]/.test(head) || /^(\[\s*)?\{\s*([#']|[\w./-]+\s*:)/.test(head)) return 'yaml';
  if (!/[^\s,:[\]{}0]|,\s*[\]}]/.test(head.replace(JSON_SCALAR, '0'))) return 'json';
  return parseManifest(head.split(SEPARATOR, 1)[0]).error === undefined ? 'yaml' : 'json';
}

function flowField(document: string, name: string): string | undefined {
  let depth = 0;
  let [key, sign] = ['', ''];
  for (const [token] of document.matchAll(FLOW_TOKEN)) {
    if (token[0] === '#' || token.startsWith('{{')) continue;
    if (depth === 0 && token !== '{') return undefined;
    const word = token.replace(/^["']|["']$/g, '');
    if (depth === 1 && key === name && sign === ':') return word;
    if (token === '{' || token === '[') depth++;
    else if (token === '}' || token === ']') depth--;
    [key, sign] = [sign, word];
  }
  return undefined;
}

/**
 * The first word of a top-level field, in each document that has the field. The text can be a
 * template, invalid or cut off.
 */
export function topLevelValues(text: string, name: string): string[] {
  const inBlock = new RegExp(`^["']?${name}["']? *:\\s*["']?([^\\s"',]*)`, 'm');
  return text
    .split(SEPARATOR)
    .flatMap((document) => inBlock.exec(document)?.[1] ?? flowField(document, name) ?? []);
}

export function hasTopLevel(text: string, name: string): boolean {
  return topLevelValues(text, name).length > 0;
}
