/** Selects the tests of the short run, which guards each commit. `--full` runs all of them. */
import * as assert from 'node:assert/strict';
import { type Callback, type Context, suite, type Test } from 'uvu';

export const IS_FULL = process.env.WAVETANK_FULL === '1';

/** All cases with `--full`, and otherwise those that `isShort` selects. */
export function casesOfLevel<T>(all: readonly T[], isShort: (one: T) => boolean): readonly T[] {
  const short = all.filter(isShort);
  assert.ok(short.length > 0, 'the short run has no case');
  return IS_FULL ? all : short;
}

/** Both lists hold parts of test titles. */
export interface Levels {
  readonly fullOnly: readonly string[];
  /** Keeps some cases of a table in the short run. */
  readonly except?: readonly string[];
}

export interface TwoLevelSuite<T = Context> extends Test<T> {
  /** The titles of the tests that this run leaves out. */
  readonly leftOut?: readonly string[];
}

/** A uvu suite in which some tests need `--full`. A part that is in no title fails the file. */
export function twoLevelSuite<T = Context>(
  name: string,
  { fullOnly, except = [] }: Levels,
  isFull = IS_FULL,
): TwoLevelSuite<T> {
  const inner = suite<T>(name);
  const titles: string[] = [];
  const leftOut: string[] = [];
  function add(title: string, body: Callback<T>): void {
    const isInTitle = (part: string): boolean => title.includes(part);
    titles.push(title);
    if (isFull || !fullOnly.some(isInTitle) || except.some(isInTitle)) inner(title, body);
    else leftOut.push(title);
  }
  function skip(title = '', body?: Callback<T>): void {
    titles.push(title);
    leftOut.push(title);
    inner.skip(title, body);
  }
  function run(): void {
    for (const part of [...fullOnly, ...except]) {
      const isUsed = titles.some((title) => title.includes(part));
      assert.ok(isUsed, `${name}: no test has '${part}' in its title`);
    }
    inner.run();
  }
  return Object.assign(add, inner, { skip, run, leftOut });
}
