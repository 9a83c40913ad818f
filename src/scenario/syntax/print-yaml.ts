/** Prints plain values as YAML, in block style with short mappings and lists on one line. */
import { Document, isCollection, isPair, isScalar, isSeq } from 'yaml';
import type { WrittenValue } from '../../../spec/scenario/index.ts';

export type YamlValue = WrittenValue;

const LINE_MAX = 88;

/**
 * Prints short collections on one line, except the root and those that contain a comment.
 * `comments` maps a dotted path to the comment above that key. Mappings whose path matches
 * `oneLine` stay on one line at any length.
 */
export function printYaml(
  value: YamlValue,
  comments: Readonly<Record<string, string>> = {},
  oneLine?: RegExp,
): string {
  const document = new Document(value, { aliasDuplicateObjects: false });
  const commented = Object.keys(comments);
  /** Chooses flow or block style for a node, and returns its length as JSON. */
  const layOut = (node: unknown, path: string, depth: number): number => {
    if (!isCollection(node)) return JSON.stringify(isScalar(node) ? node.value : null).length;
    let length = Math.max(2, node.items.length + 1);
    let flat = true;
    for (const item of node.items) {
      if (!isPair(item)) {
        length += layOut(item, path, depth + 1);
        flat &&= !isSeq(item);
        continue;
      }
      const { key, value: inner } = item;
      if (!isScalar(key)) continue;
      const own = path === '' ? `${key.value}` : `${path}.${key.value}`;
      if (Object.hasOwn(comments, own)) key.commentBefore = ` ${comments[own]}`;
      length += layOut(key, own, depth) + 1 + layOut(inner, own, depth + 1);
      flat &&= !(isSeq(inner) && inner.items.length > 8);
    }
    const isForced = !isSeq(node) && oneLine?.test(path);
    const fits = isForced || (depth > 0 && length + 2 * depth < LINE_MAX && flat);
    const inside = `${path}.`;
    if (fits && !commented.some((other) => other.startsWith(inside))) node.flow = true;
    return length;
  };
  layOut(document.contents, '', 0);
  return document.toString({ lineWidth: 0, flowCollectionPadding: true });
}
