/**
 * Collects the sentences that the tests of a file produce, for one snapshot test at its end. A
 * change of wording then fails only that test, and no simulation runs twice.
 */
import { realpathSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join, relative } from 'node:path';
import { fileURLToPath } from 'node:url';
import type { Test } from 'uvu';
import { VERSION } from '../../src/run/version.ts';
import { matchesGolden } from './golden.ts';

const ROOT = fileURLToPath(new URL('../../', import.meta.url));

/** Without the version, and the paths and ports of this machine. */
function portable(text: string): string {
  return [realpathSync(tmpdir()), tmpdir()]
    .reduce((rest, path) => rest.replaceAll(`${path}/wavetank-`, 'TMP/'), text.replaceAll(ROOT, ''))
    .replace(/TMP\/[\w-]+/g, 'TMP')
    .replaceAll(VERSION, 'VERSION')
    .replace(/127\.0\.0\.1:\d+/g, '127.0.0.1:PORT');
}

export interface Wording {
  /** Adds texts below the name of the current test. */
  readonly record: (...texts: readonly (string | undefined)[]) => void;
  readonly assertSnapshot: () => void;
}

/** `url` is the test file's `import.meta.url`. */
export function wordingOf(test: Test, url: string): Wording {
  const name = relative(join(ROOT, 'tests'), fileURLToPath(url)).replace('.test.ts', '.txt');
  const byTest = new Map<string, readonly string[]>();
  let current = '';
  test.before.each((context) => {
    current = context.__test__;
  });
  function record(...texts: readonly (string | undefined)[]): void {
    const added = texts.map((text) => portable(text ?? '(none)').trimEnd());
    byTest.set(current, [...(byTest.get(current) ?? []), ...added]);
  }
  function assertSnapshot(): void {
    const parts = [...byTest].map(([title, texts]) => `# ${title}\n${texts.join('\n')}\n`);
    matchesGolden(join(ROOT, 'tests/testdata/wording', name), parts.join('\n'));
  }
  return { record, assertSnapshot };
}
