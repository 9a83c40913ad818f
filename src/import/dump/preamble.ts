/** Text that tools and terminals print above the objects of a dump. */
import { jsonStart } from '../../scenario/syntax/saved-text.ts';

export interface Preamble {
  /** Characters before the first object. */
  readonly length: number;
  /** A warning for the user, or '' if the skipped text cannot contain cluster objects. */
  readonly warning: string;
}

const PROMPT =
  /^(\s*```\w*\r?\n)?(?:[$>%] |PS [A-Z]:\\|\S+@\S+[:# ]).*\b(kubectl|oc|helm|k|cat) .*\n/;
const HELM_HEAD = /^(STATUS: \S+|REVISION: \d+)\r?$/m;

/** Detects text before the first object of a dump. Returns null if there is none. */
export function preambleOf(text: string): Preamble | null {
  const manifest = /^MANIFEST:\r?\n/m.exec(text);
  const above = text.slice(0, manifest?.index ?? 0);
  if (manifest !== null && HELM_HEAD.test(above)) {
    const hasHooks = /^kind:/m.test(above);
    const warning = hasHooks ? 'Helm hooks are skipped' : '';
    return { length: manifest.index + manifest[0].length, warning };
  }
  const prompt = PROMPT.exec(text.slice(0, 4096));
  if (prompt !== null) return { length: prompt[0].length, warning: '' };
  const start = jsonStart(text);
  const before = text.slice(0, Math.max(0, start));
  if (before.trim() === '' || /^\s*([{[]|---)|^[- ]*(apiVersion|kind|items):/m.test(before)) {
    return null;
  }
  if (!/"(kind|apiVersion)"/.test(text.slice(start, start + 4096))) return null;
  // The text is not quoted, because it can be a command with a token.
  return { length: start, warning: 'the text above the JSON is skipped' };
}
