import * as assert from 'node:assert/strict';
import { spawnSync } from 'node:child_process';
import { copyFileSync, mkdirSync, mkdtempSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { createRequire } from 'node:module';
import { tmpdir } from 'node:os';
import { dirname, join } from 'node:path';
import { fileURLToPath } from 'node:url';
import { suite } from 'uvu';
import { apiReport } from '../../scripts/api-report.ts';
import { declareTypes } from '../../scripts/build.mjs';
import { matchesGolden } from '../support/golden.ts';

const ROOT = join(dirname(fileURLToPath(import.meta.url)), '../..');
const test = suite('scripts: declarations');

test('the package has the reported API, and a strict project type-checks against it', async () => {
  const folder = mkdtempSync(join(tmpdir(), 'wavetank-types-'));
  try {
    const installed = join(folder, 'node_modules/wavetank');
    mkdirSync(installed, { recursive: true });
    copyFileSync(join(ROOT, 'package.json'), join(installed, 'package.json'));
    await declareTypes(join(installed, 'build/types'));
    matchesGolden(
      join(ROOT, 'tests/testdata/api-report.txt'),
      apiReport(join(installed, 'build/types/src/index.d.ts')),
    );
    const example = readFileSync(join(ROOT, 'tests/docs/library-example.ts'), 'utf8');
    const program = example.replace("'../../src/index.ts'", "'wavetank'");
    // The last line is a deliberate type error. It would pass if the imports resolved to `any`.
    writeFileSync(
      join(folder, 'program.ts'),
      `${program}\nexport const revision: string = (await import('wavetank')).MODEL_REVISION;\n`,
    );
    writeFileSync(join(folder, 'package.json'), '{ "type": "module" }');
    const compilerOptions = {
      module: 'nodenext',
      target: 'es2022',
      strict: true,
      skipLibCheck: true,
      noEmit: true,
      types: [],
    };
    const config = { compilerOptions, files: ['program.ts'] };
    writeFileSync(join(folder, 'tsconfig.json'), JSON.stringify(config));
    const compiler = createRequire(import.meta.url).resolve('typescript/lib/tsc.js');
    const { stdout } = spawnSync(process.execPath, [compiler, '-p', folder], { encoding: 'utf8' });
    const errors = stdout.split('\n').filter((line) => line.includes('error TS'));
    assert.equal(errors.length, 1, stdout);
    assert.match(errors[0], /TS2322: Type 'number' is not assignable to type 'string'/);
  } finally {
    rmSync(folder, { recursive: true, force: true });
  }
});

test.run();
