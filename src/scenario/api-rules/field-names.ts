/**
 * Tells the name of a field from a key that a user chose, which can be a credential. Custom
 * resources and a chart's values come without a schema, so a field is recognized by its words.
 */
import { FIELD_WORDS } from './field-words.ts';

/** `podCIDRs` has `pod` and `CIDRs`. Any other character is a word that is not known. */
const WORD = /[A-Z]{2,}s?(?![a-z])|[A-Z]?[a-z]+|./gs;

function isFieldWord(word: string): boolean {
  const lower = word.toLowerCase();
  return FIELD_WORDS.has(lower) || FIELD_WORDS.has(lower.replace(/s$/, ''));
}

/** Accepts `maxSurge`, a path such as `spec.ref`, and a name such as `helm.sh/hook-weight`. */
export function isFieldName(key: string): boolean {
  const parts = key.split(key.includes('/') ? /[-./]/ : '.');
  return parts.every((part) => part.match(WORD)?.every(isFieldWord));
}
