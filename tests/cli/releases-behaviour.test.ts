/** Runs the programs and scenarios of each release, and compares with what that release gave. */
import * as assert from 'node:assert/strict';
import { readdirSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import { gunzipSync } from 'node:zlib';
import { suite } from 'uvu';
import {
  type Behaviour,
  factsOf,
  isClose,
  isSameLine,
  linesOf,
  type ScenarioFacts,
} from '../../scripts/releases/behaviour.ts';
import { FIXTURES } from '../../scripts/releases/outcome.ts';
import * as library from '../../src/index.ts';
import { cached } from '../../src/repository/cached.ts';
import { call, ROOT, temporaryFolder } from './support.ts';

const test = suite('cli: what the programs and scenarios of releases do');
const { path, remove } = temporaryFolder();
const start = process.cwd();
const printed = new Map<string, string[]>();
const simulated = new Map<string, Promise<ScenarioFacts | null>>();

/** Wrong results of a release, which the changelog lists. */
const CORRECTED = ['91d7f30 custom-kubectl'];
/** Up to 0.5.0, the SLO of lists passed in a run without any list. */
const isCorrectedPass = (threshold: string, now: string): boolean =>
  now === 'untested' && threshold.includes('verb="LIST"');

function differences(then: ScenarioFacts, now: ScenarioFacts): string[] {
  return [
    ...(now.code === then.code ? [] : [`exit ${then.code}, now ${now.code}`]),
    ...Object.entries(then.verdicts)
      .filter(([name, verdict]) => now.verdicts[name] !== verdict)
      .filter(([name]) => !isCorrectedPass(name, now.verdicts[name]))
      .map(([name, verdict]) => `${name}: ${verdict}, now ${now.verdicts[name]}`),
    ...Object.entries(then.counts)
      .filter(([name, count]) => !isClose(count, now.counts[name] ?? 0))
      .map(([name, count]) => `${name}: ${count}, now ${now.counts[name]}`),
    ...then.metrics.filter((name) => !now.metrics.includes(name)),
  ];
}

test.before(() => process.chdir(path));
test.after(() => {
  process.chdir(start);
  remove();
});

for (const file of readdirSync(join(ROOT, FIXTURES)).filter((name) => name.endsWith('.ci.json'))) {
  const commit = file.slice(0, 7);
  const packed = readFileSync(join(ROOT, FIXTURES, `${commit}.behaviour.json.gz`));
  const { programs, scenarios }: Behaviour = JSON.parse(gunzipSync(packed).toString());
  const holds = ([name]: [string, unknown]): boolean => !CORRECTED.includes(`${commit} ${name}`);

  for (const [name, { source, lines }] of Object.entries(programs).filter(holds)) {
    test(`${commit}: the program ${name} prints the same`, () => {
      const now = cached(printed, source, () => linesOf(source, library));
      assert.ok(lines.length > 0);
      assert.deepEqual(
        now.map((line, i) => (isSameLine(lines[i] ?? '', line) ? lines[i] : line)),
        lines,
      );
    });
  }

  for (const [name, { source, facts }] of Object.entries(scenarios).filter(holds)) {
    test(`${commit}: the scenario ${name} has its verdicts, work and metrics`, async () => {
      const now = await cached(simulated, source, () =>
        factsOf(source, path, (argv) => call([...argv, '--no-try'])),
      );
      assert.deepEqual(differences(facts, now ?? assert.fail('no result')), []);
    });
  }
}

test('a large count may drift, but not a small one, a name or a status', () => {
  const lines = [
    'a-30 HTTP200 5 110',
    'a-30 HTTP200 5 50',
    'a-30 HTTP200 6 100',
    'a-31 HTTP200 5 100',
    'a-30 HTTP201 5 100',
  ];
  assert.deepEqual(
    lines.filter((line) => isSameLine('a-30 HTTP200 5 100', line)),
    [lines[0]],
  );
});

test.run();
