import * as assert from 'node:assert/strict';
import { existsSync } from 'node:fs';
import { join, posix } from 'node:path';
import { suite } from 'uvu';
import { parseScenario } from '../../src/scenario/parse-scenario.ts';
import { renderProblem } from '../../src/scenario/syntax/problem.ts';
import { assertNone, type Finding, paths, ROOT, read } from '../tidy/sources.ts';
import {
  anchors,
  blocks,
  commands,
  links,
  namedFiles,
  type Page,
  pages,
  words,
} from './markdown.ts';

const test = suite('docs');

const all = pages();
const page = (text: string): Page => ({ path: 'docs/x.md', text });

function missing(page: Page): Finding[] {
  return [...links(page), ...namedFiles(page)].flatMap(({ path, line, target, anchor }) => {
    const there = existsSync(join(ROOT, target));
    if (!there) return [{ path, line, message: `${target} does not exist` }];
    if (anchor === '' || anchors(read(target)).has(anchor)) return [];
    return [{ path, line, message: `${target} has no heading #${anchor}` }];
  });
}

test('every file that a page names or links to exists, and so do the headings', () => {
  assert.ok(all.length >= 8);
  assertNone(all.flatMap(missing));
});

test('every page that the sources and examples name exists, and so do the headings', () => {
  const files = paths().filter((path) =>
    /^(src|spec|web|ci|examples)\/.*\.(ts|yaml|sh)$/.test(path),
  );
  const named = files.flatMap((path) =>
    [...read(path).matchAll(/(?<![\w/.-])docs\/(\w+\/[\w-]+|accuracy|speed)\.md(#[\w-]+)?/g)].map(
      ([link]) => ({
        path,
        text: `[page](${posix.relative(posix.dirname(path), link)})`,
      }),
    ),
  );
  assert.ok(named.length > 20);
  assertNone(named.flatMap(missing));
});

test('detects dead links, dead anchors and missing files', () => {
  assert.equal(missing(page('See [x](gone.md).')).length, 1);
  assert.equal(missing(page('See [x](../docs/dev/architecture.md#gone-with-the-wind).')).length, 1);
  assert.equal(missing(page('See `engine/core/gone.ts`.')).length, 1);
  assert.deepEqual(missing(page('[x](https://a.b/c), [y](speed.md), `engine/core`')), []);
});

test('a simulated figure is called blind or current, and nothing else', () => {
  const other = /\| (run )?now \||\bfirst\srun\b|predicted\sagain|(today's|present)\smodel/gi;
  const found = all.flatMap(({ path, text }) =>
    [...text.matchAll(other), ...text.matchAll(/[Mm]achine\s[AB]\b/g)].map(
      ([words]) => `${path}: ${words}`,
    ),
  );
  assert.deepEqual(found, []);
});

test('every npm script in the docs exists in package.json', () => {
  const { scripts } = JSON.parse(read('package.json'));
  const gone = all.flatMap(({ path, text }) =>
    [...text.matchAll(/npm (?:run )?(start|test|(?<=run )[\w:-]+)/g)]
      .filter(([, name]) => !(name in scripts))
      .map(([what]) => `${path}: ${what}`),
  );
  assert.deepEqual(gone, []);
});

test('every scenario shown in full is valid', () => {
  let count = 0;
  for (const block of all.flatMap(blocks)) {
    if (block.language !== 'yaml' || !/apiVersion: (?!\S+\.k8s\.io\/)/.test(block.text)) continue;
    count++;
    const { problems } = parseScenario(block.text, { file: `${block.path}:${block.line}` });
    assert.deepEqual(problems.map(renderProblem), []);
  }
  assert.ok(count > 0);
});

test('commands are read from fenced and from indented blocks, with their exit codes', () => {
  const text = [
    '```sh',
    "npx wavetank run a.yaml -s 'x=1 2'   # exit code 99",
    'npm test',
    '```',
    '',
    '    npx wavetank calibrate a.json \\',
    '      --out b.yaml # x',
    '',
    'Not `npx wavetank list`.',
  ].join('\n');
  assert.deepEqual(
    commands(page(text)).map(({ argv, exitCode, line }) => [line, exitCode, ...argv]),
    [
      [2, 99, 'run', 'a.yaml', '-s', 'x=1 2'],
      [6, 0, 'calibrate', 'a.json', '--out', 'b.yaml'],
    ],
  );
  assert.deepEqual(words(`a "b c"d#e # f`), ['a', 'b cd#e']);
});

test.run();
