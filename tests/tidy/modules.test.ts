import * as assert from 'node:assert/strict';
import { suite } from 'uvu';
import { checkImports, imports, MODULES, moduleOf, PACKAGES } from './modules.ts';
import { assertNone, LAYERS, parse, paths, read, sources } from './sources.ts';

const test = suite('tidy: modules');

function messages(path: string, text: string): string[] {
  return checkImports(parse(path, text)).map((f) => f.message);
}

test('every import keeps to the table of modules', () => {
  assertNone(sources(...LAYERS).flatMap(checkImports));
});

test('an import against the table is found, whatever its form', () => {
  const bad = [
    "import { x } from '../dist/index.ts';",
    "import type { X } from '../dist/index.ts';",
    "export { x } from '../../models/etcd/index.ts';",
    "export type * from '../run/result.ts';",
    "const x = await import('../cli/main.ts');",
    "let x: import('../scenario/types.ts').Scenario;",
    "import 'node:fs';",
    "import _ from 'lodash';",
    "import { parse } from 'yaml';",
    "import { log } from './math';",
  ];
  for (const text of bad) assert.equal(messages('engine/core/bad.ts', text).length, 1, text);
});

test('a module is entered through its index.ts, its types as types', () => {
  const say = (text: string) => messages('models/network/bad.ts', text).join();
  assert.equal(say("import { Host } from '../machine/index.ts';"), '');
  assert.match(say("import { Host } from '../machine/host.ts';"), /models\/machine\/index\.ts/);
  assert.equal(say("import type { Scenario } from '../../spec/scenario/index.ts';"), '');
  assert.match(say("import { x } from '../../spec/scenario/index.ts';"), /but for types/);
});

test('a directory that is no module is found', () => {
  assert.match(messages('src/misc/x.ts', '').join(), /no module/);
});

test('the table has the modules that exist and no others', () => {
  const there = new Set(LAYERS.flatMap((layer) => paths(layer)).map(moduleOf));
  assert.deepEqual([...there].sort(), Object.keys(MODULES).sort());
});

test('every package that ships is used, wrapped where the table says', () => {
  const { dependencies, peerDependencies } = JSON.parse(read('package.json'));
  const shipped = Object.keys({ ...dependencies, ...peerDependencies });
  assert.deepEqual(shipped.sort(), Object.keys(PACKAGES).sort());
  const files = new Map(sources(...LAYERS).map((file) => [file.path, file]));
  for (const [name, wrappers] of Object.entries(PACKAGES)) {
    for (const path of wrappers) {
      const file = files.get(path);
      assert.ok(file !== undefined, `${path} is gone: tests/tidy/modules.ts`);
      const imported = imports(file).some(({ specifier }) =>
        `${specifier}/`.startsWith(`${name}/`),
      );
      // A font is no module: it is found by its name.
      const used = imported || file.text.includes(`'${name}'`);
      assert.ok(used, `${path} does not import ${name}`);
    }
  }
});

test('nothing that ships imports tests or bench', () => {
  const outside = sources(...LAYERS, 'scripts').filter((file) =>
    imports(file).some(({ specifier }) => /\/(tests|bench)\//.test(specifier)),
  );
  assert.deepEqual(
    outside.map((file) => file.path),
    [],
  );
});

test.run();
