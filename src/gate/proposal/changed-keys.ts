/** Names the keys in which two values differ. A string can be a secret, so none is shown. */

import { at, isMap, type Json, keyOf, listed, listOf, mapOf } from '../../import/index.ts';
import { printable } from '../../scenario/index.ts';

const STEPS_MAX = 4;
/** Even a number below such a key is not shown. */
const SECRET = /pass|secret|token|credential|\bpin\b|stringData/i;

const isPublic = (value: Json | undefined): boolean =>
  ['number', 'boolean', 'undefined'].includes(typeof value);

function keysAt(path: readonly string[], inSecret: boolean, before?: Json, after?: Json): string[] {
  if (keyOf(before) === keyOf(after)) return [];
  const both = [before, after].filter((one) => one !== undefined);
  const isSecret = inSecret || both.some((one) => at(one, 'kind') === 'Secret');
  let inner: string[] = [];
  if (both.every(isMap)) {
    const keys = new Set(both.flatMap((one) => Object.keys(mapOf(one))));
    inner = [...keys].flatMap((key) =>
      keysAt([...path, key], isSecret, at(before, key), at(after, key)),
    );
  } else if (listOf(before).length === listOf(after).length) {
    inner = listOf(after).flatMap((item, i) => keysAt(path, isSecret, listOf(before)[i], item));
  }
  if (inner.length > 0 || path.length === 0) return inner;
  const name = path.slice(-STEPS_MAX).join('.');
  const isShown = !isSecret && isPublic(before) && isPublic(after) && !SECRET.test(path.join('.'));
  return [isShown ? `${name} ${before ?? 'unset'} → ${after ?? 'unset'}` : name];
}

/**
 * Such as 'changes replicaCount 2 → 5, image.tag'; '' if no key differs. With `isSecret`, no value
 * is shown.
 */
export function changedKeys(
  before: Json | undefined,
  after: Json | undefined,
  isSecret = false,
): string {
  const keys = keysAt([], isSecret, before, after);
  return keys.length === 0 ? '' : printable(`changes ${listed(keys, 6)}`);
}
