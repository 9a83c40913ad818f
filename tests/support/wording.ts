/**
 * Collects the sentences that the tests of a file produce, for one snapshot test at its end. A
 * change of wording then fails only that test, and no simulation runs twice. The short run masks
 * simulated figures, so a model change rewrites no snapshot until the release.
 */
import { existsSync, readFileSync, realpathSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join, relative } from 'node:path';
import { fileURLToPath } from 'node:url';
import { MODEL_REVISION, VERSION } from '../../src/run/version.ts';
import { maskFigures } from './figures.ts';
import { matchesGolden } from './golden.ts';
import { IS_FULL, type TwoLevelSuite } from './level.ts';

const ROOT = fileURLToPath(new URL('../../', import.meta.url));
/** The figures in these snapshots come from the tests' input, so they are not masked. */
const NOT_SIMULATED = /^(analyze|core|import)\/|flag-values|kubectl-arguments/;

/** Without the version, the model revision, and the paths and ports of this machine. */
function portable(text: string): string {
  return [realpathSync(tmpdir()), tmpdir()]
    .reduce((rest, path) => rest.replaceAll(`${path}/wavetank-`, 'TMP/'), text.replaceAll(ROOT, ''))
    .replace(/TMP\/[\w-]+/g, 'TMP')
    .replaceAll(VERSION, 'VERSION')
    .replace(new RegExp(`(?<=revision |VERSION, )${MODEL_REVISION}\\b`, 'g'), 'REVISION')
    .replace(/127\.0\.0\.1:\d+/g, '127.0.0.1:PORT');
}

/**
 * The snapshot of the `recorded` texts by test. A test keeps its stored text if it was left out, or
 * if only masked figures differ.
 */
export function snapshotText(
  stored: string,
  recorded: ReadonlyMap<string, readonly string[]>,
  leftOut: readonly string[],
  masksFigures: boolean,
): string {
  const sections = new Map<string, string>();
  for (const section of stored.split(/\n(?=# )/)) {
    const title = section.slice('# '.length, section.indexOf('\n'));
    if (recorded.has(title) || leftOut.includes(title)) sections.set(title, section);
  }
  for (const [title, texts] of recorded) {
    const now = `# ${title}\n${texts.join('\n').replace(/^# /gm, '\\# ')}\n`;
    const isSame = masksFigures && maskFigures(now) === maskFigures(sections.get(title) ?? '');
    if (!isSame) sections.set(title, now);
  }
  return [...sections.values()].join('\n');
}

export interface Wording {
  /** Adds texts below the name of the current test. */
  readonly record: (...texts: readonly (string | undefined)[]) => void;
  readonly assertSnapshot: () => void;
}

/** `url` is the test file's `import.meta.url`. */
export function wordingOf(test: TwoLevelSuite, url: string): Wording {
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
    const path = join(ROOT, 'tests/testdata/wording', name);
    const stored = existsSync(path) ? readFileSync(path, 'utf8') : '';
    const masksFigures = !IS_FULL && !NOT_SIMULATED.test(name);
    matchesGolden(path, snapshotText(stored, byTest, test.leftOut ?? [], masksFigures));
  }
  return { record, assertSnapshot };
}
