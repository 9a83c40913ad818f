/** Checks that a message names the user's values, whatever its wording. */
import * as assert from 'node:assert/strict';

/** Each value is one whole word: a name, a flag or a figure. Returns the text, for a snapshot. */
export function assertNames(text: string | undefined, ...values: (string | number)[]): string {
  assert.ok(text, 'there is no message');
  for (const value of values.map(String)) {
    assert.match(value, /^\S+$/, `'${value}' is not one word: record sentences instead`);
    const literal = value.replace(/\W/g, '\\$&');
    assert.match(text, new RegExp(`(?<![\\w-]|\\d\\.)${literal}(?![\\w-]|\\.\\d)`));
  }
  return text;
}
