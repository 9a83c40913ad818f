/** Asks TypeScript's language service, as an editor does, which exports are deprecated. */
import * as assert from 'node:assert/strict';
import { execFileSync } from 'node:child_process';
import { readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import ts from 'typescript';
import { suite } from 'uvu';
import { ROOT, temporaryFolder } from '../cli/support.ts';

const test = suite('docs: deprecated exports');
const { path: folder, remove } = temporaryFolder();
const read = (path: string): string => readFileSync(join(ROOT, path), 'utf8');

function exportsOf(path: string): string[] {
  const lists = [...read(path).matchAll(/^export (?:type )?\{([^}]*)\}/gm)];
  return lists.flatMap(([, list]) => list.match(/\w+(?=\s*(,|$))/g) ?? []);
}

function deprecatedAmong(names: readonly string[]): string[] {
  const declare = "(await import('./scripts/build.mjs')).declareTypes(process.env.TYPES)";
  const env = { ...process.env, TYPES: folder };
  execFileSync(process.execPath, ['--input-type=module', '-e', declare], { cwd: ROOT, env });
  const file = join(folder, 'user.ts');
  const text = `import type { ${names.join(', ')} } from './src/index.js';`;
  writeFileSync(file, text);
  const service = ts.createLanguageService({
    getCompilationSettings: () => ({ moduleResolution: ts.ModuleResolutionKind.Bundler }),
    getScriptFileNames: () => [file],
    getScriptVersion: () => '1',
    getScriptSnapshot: (path) => ts.ScriptSnapshot.fromString(ts.sys.readFile(path) ?? ''),
    getCurrentDirectory: () => folder,
    getDefaultLibFileName: ts.getDefaultLibFilePath,
    readFile: ts.sys.readFile,
    fileExists: ts.sys.fileExists,
  });
  assert.equal(service.getSemanticDiagnostics(file).length, 0);
  return service
    .getSuggestionDiagnostics(file)
    .filter(({ reportsDeprecated }) => reportsDeprecated)
    .map(({ start, length }) => text.slice(start, start + length));
}

test.after(remove);

test('an editor marks every export of src/compat, and none that the guide documents', () => {
  const [documented, others] = ['src/index.ts', 'src/compat/index.ts'].map(exportsOf);
  assert.ok(others.includes('searchSize') && documented.includes('SchedulerPlugin'));
  const marked = new Set(deprecatedAmong([...documented, ...others]));
  assert.deepEqual([...marked].sort(), others.sort());
});

test.run();
