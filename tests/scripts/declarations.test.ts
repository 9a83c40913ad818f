import * as assert from 'node:assert/strict';
import { spawnSync } from 'node:child_process';
import { copyFileSync, mkdirSync, mkdtempSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { dirname, join } from 'node:path';
import { fileURLToPath } from 'node:url';
import { suite } from 'uvu';
import { apiReport } from '../../scripts/api-report.ts';
import { declareTypes } from '../../scripts/build.mjs';
import { membersIn, parsePublicMembers, withPublicMembers } from '../../scripts/public-members.mjs';
import { matchesGolden } from '../support/golden.ts';

const ROOT = join(dirname(fileURLToPath(import.meta.url)), '../..');
const test = suite('scripts: declarations');

let folder: string;
let report: string;

test.before(async () => {
  folder = mkdtempSync(join(tmpdir(), 'wavetank-types-'));
  const installed = join(folder, 'node_modules/wavetank');
  mkdirSync(installed, { recursive: true });
  copyFileSync(join(ROOT, 'package.json'), join(installed, 'package.json'));
  await declareTypes(join(installed, 'build/types'));
  report = apiReport(join(installed, 'build/types/src/index.d.ts'));
});

test.after(() => rmSync(folder, { recursive: true, force: true }));

test('the package has the reported API', () => {
  matchesGolden(join(ROOT, 'tests/testdata/api-report.txt'), report);
});

test('each class of the API has the members of public-members.txt, and no others', () => {
  const listed = parsePublicMembers(readFileSync(join(ROOT, 'scripts/public-members.txt'), 'utf8'));
  const classes = report.match(/(?<=\bclass )\w+/g) ?? assert.fail('no class');
  assert.deepEqual(
    classes.filter((name) => !listed.has(name)),
    [],
  );
  const published = report
    .split(/^\/\/ .*\n/m)
    .flatMap(membersIn)
    .filter((member) => listed.has(member.split('.')[0]));
  const promised = [...listed].flatMap(([type, names]) => names.map((name) => `${type}.${name}`));
  assert.deepEqual([...new Set(published)].sort(), promised.sort());
});

test('a new member is removed with its comment, whatever its form', () => {
  const declared = (more: string) => `export interface Options { added: number; }
export declare class Raft {
  #private;
  constructor(options: Options);${more}
  /** Released. */
  tick(): void;
}`;
  const added = `
  /** New. */
  readonly field: { tick: number };
  get size(): number;
  static of(a: string): Raft;
  static of(a: number): Raft;
  [Symbol.iterator](): Iterator<number>;`;
  assert.equal(withPublicMembers(declared(added), parsePublicMembers('Raft: tick')), declared(''));
});

test('a strict project type-checks against the package', () => {
  const example = readFileSync(join(ROOT, 'tests/docs/library-example.ts'), 'utf8');
  const program = example.replace("'../../src/index.ts'", "'wavetank'");
  // The last line is a deliberate type error. It would pass if the imports resolved to `any`.
  writeFileSync(
    join(folder, 'program.ts'),
    `${program}\nexport const revision: string = (await import('wavetank')).MODEL_REVISION;\n`,
  );
  writeFileSync(join(folder, 'package.json'), '{ "type": "module" }');
  // The declarations are checked too, because one can refer to a member that was removed.
  const compilerOptions = {
    module: 'nodenext',
    target: 'es2022',
    strict: true,
    skipDefaultLibCheck: true,
    noEmit: true,
    types: [],
  };
  const config = { compilerOptions, files: ['program.ts'] };
  writeFileSync(join(folder, 'tsconfig.json'), JSON.stringify(config));
  const compiler = join(ROOT, 'node_modules/typescript-native/bin/tsc');
  const { stdout } = spawnSync(process.execPath, [compiler, '-p', folder], { encoding: 'utf8' });
  const errors = stdout.split('\n').filter((line) => line.includes('error TS'));
  assert.equal(errors.length, 1, stdout);
  assert.match(errors[0], /TS2322: Type 'number' is not assignable to type 'string'/);
});

test.run();
