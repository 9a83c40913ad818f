/** Masks the figures of an answer, so that a snapshot of its wording survives a model change. */

/** Numbers that identify something: exit and status codes, versions, and an edit of replicas. */
const IDENTIFIER =
  /exit (?:code )?\d+|returned 429|(?:Kubernetes|etcd|version) [13]\.\d+|replicas \d+ → \d+/;
/** Not a part of a name or a place, as in `p99`, `etcd/0`, `web-1` or `a.yaml:3`. */
const NUMBER = /(?<![\w/:.@]|\w[-[])[-+]?\d+(?:,\d{3})*(?:\.\d+)?/;
/** The size of a value decides its unit. */
const UNIT = / ?(?:(ns|[uµm]?s|min|h|days?)|([kKMGT]?i?B))\b/;
const FIGURE = new RegExp(`(${IDENTIFIER.source})|${NUMBER.source}(?:${UNIT.source})?`, 'g');

function maskOf(_figure: string, identifier?: string, time?: string, size?: string): string {
  if (identifier !== undefined) return identifier;
  if (time !== undefined) return '<time>';
  return size === undefined ? '<n>' : '<size>';
}

/** Padding and line breaks depend on the length of the figures, so they become one space. */
export function maskFigures(text: string): string {
  return text.replace(/\s+/g, ' ').replace(FIGURE, maskOf);
}
