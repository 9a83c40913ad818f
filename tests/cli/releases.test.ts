/** Holds the command and the library to what scripts/record-release.ts recorded of each release. */

import * as assert from 'node:assert/strict';
import { cpSync, existsSync, mkdirSync, readdirSync, readFileSync, writeFileSync } from 'node:fs';
import { dirname, join } from 'node:path';
import { gunzipSync } from 'node:zlib';
import { suite } from 'uvu';
import { COMMANDS, OPENING, STORING } from '../../scripts/releases/commands.ts';
import { isSeriesColumn, misplacedColumns } from '../../scripts/releases/lines/differences.ts';
import {
  copyInputs,
  FIXTURES,
  type Outcome,
  outcomeOf,
  type Release,
} from '../../scripts/releases/outcome.ts';
import { type TemplateFacts, templateFacts } from '../../scripts/releases/templates.ts';
import { CommandLine } from '../../src/cli/command-line.ts';
import { createProgram } from '../../src/cli/program.ts';
import { runsHash } from '../../src/cli/workbench/shards.ts';
import * as library from '../../src/index.ts';
import { tables } from '../../src/output/csv-files.ts';
import { ADDED } from '../../src/output/tables/added-columns.ts';
import { assertShape, including } from '../support/shape.ts';
import { call, ROOT, temporaryFolder, testIo } from './support.ts';
import { assertRefused, notesOf } from './typed-answers.ts';

const test = suite('cli: what releases promised');
const { path, remove } = temporaryFolder();
const start = process.cwd();
const now = new Map<string, Outcome>();
const validated = new Set<string>();
let templates: TemplateFacts;
const jsonIn = (file: string) => JSON.parse(readFileSync(file, 'utf8'));

const RELEASES = readdirSync(join(ROOT, FIXTURES))
  .filter((name) => /^[0-9a-f]{7}\.json\.gz$/.test(name))
  .map((name): [string, Release] => [
    name.slice(0, 7),
    JSON.parse(gunzipSync(readFileSync(join(ROOT, FIXTURES, name))).toString()),
  ]);

/** Wrong verdicts of a release, which the changelog lists: the start of the line, and the code. */
const CORRECTED: readonly (readonly [commit: string, line: string, code: number])[] = [
  ['6b08443', 'size needs-setting.yaml', 99],
];

/** Where releases contradict each other, by subject: one release's fact, and the one that holds. */
const SETTLED: Readonly<Record<string, Readonly<Record<string, string>>>> = {
  'GitLab .wavetank': { 'allowed exit codes: none': 'allowed exit codes: 98' },
  'SCENARIO=tiny.yaml BASELINE=missing': { 'exit 0': 'exit 98' },
  'SCENARIO=tiny.yaml BASELINE=missing BASE_REF=unrelated': {
    'exit 0': 'exit 98',
    'exit 2': 'exit 98',
  },
  'SCENARIO=tiny.yaml BASE_REF=unrelated': { 'exit 2': 'exit 0' },
};

/** Makes a new working directory with the inputs and `files`. */
function enter(name: string, files: Release['files'] = {}): string {
  const folder = join(path, name);
  copyInputs(ROOT, folder);
  process.chdir(folder);
  for (const [file, text] of Object.entries(files)) {
    mkdirSync(dirname(file), { recursive: true });
    writeFileSync(file, text, 'latin1');
  }
  return folder;
}

/** Renders the JSON that a command printed, as a program does with a stored answer. */
function rendered(text: string): unknown {
  const answer = { plot: [], constants: library.knownConstants(), ...JSON.parse(text) };
  const readers: Record<string, () => unknown> = {
    summary: () => library.renderText(answer),
    comparison: () => library.comparisonFiles(answer).map((file) => [...file.chunks()]),
    capacity: () => library.capacityReport(answer),
    advice: () => library.adviceReport(answer),
    review: () => library.reviewReport(answer),
    size: () => library.sizeReport(answer),
    sizes: () => answer.sizes.map((one: library.SizeFindings) => library.sizeReport(one)),
  };
  return readers[answer.kind.split('/')[1]]();
}

/** The columns of each CSV file that a command wrote, in their order. */
function headersOf({ names }: Outcome): Map<string, string[]> {
  const headers = new Map<string, string[]>();
  for (const name of names) {
    const [, file, column] = /^(\S+\.csv) (.*)/.exec(name) ?? [];
    // The names of series are cut at the commas between their labels.
    if (file === undefined || (file.endsWith('/runs.csv') && /[{}=]/.test(column))) continue;
    if (!isSeriesColumn(column)) headers.set(file, [...(headers.get(file) ?? []), column]);
  }
  return headers;
}

test.before(async () => {
  templates = templateFacts(ROOT, join(path, 'ci'), join(ROOT, FIXTURES, 'tiny.yaml'));
  const folder = enter('now');
  for (const line of COMMANDS) now.set(line, await outcomeOf(line, folder, call));
});

test.after(() => {
  process.chdir(start);
  remove();
});

for (const [commit, { outcomes, exports, flags, answers, accepted, files }] of RELEASES) {
  test(`${commit}: each command has its exit code, JSON keys, files and columns`, () => {
    const lost = Object.entries(outcomes).flatMap(([line, then]) => {
      const { code, names } = now.get(line) ?? assert.fail(`not run: ${line}`);
      const corrected = CORRECTED.find(([of, head]) => of === commit && line.startsWith(head));
      const expected = corrected?.[2] ?? then.code;
      const kept = new Set(names);
      const missing = then.names.filter((name) => !kept.has(name));
      if (code !== expected) missing.unshift(`exit ${expected}, not ${code}`);
      return missing.length === 0 ? [] : [`${line}\n    ${missing.join(', ')}`];
    });
    assert.ok(lost.length === 0, lost.join('\n'));
  });

  test(`${commit}: each export, command and flag exists`, async () => {
    assert.deepEqual(
      exports.filter((name) => !(name in library)),
      [],
    );
    const io = testIo({ out: () => undefined, signal: new AbortController().signal });
    const { commands } = await createProgram(
      { ...io, early: () => undefined, typed: () => CommandLine.parse([]) },
      async () => undefined,
    );
    for (const [name, released] of Object.entries(flags)) {
      assert.ok(
        Object.keys(outcomes).some((line) => line.split(' ')[0] === name),
        `no line for ${name}`,
      );
      const command = commands.find((one) => [one.name(), ...one.aliases()].includes(name));
      const known = command?.options
        .flatMap(({ short, long }) => [short, long])
        .concat('-h', '--help');
      assert.deepEqual(
        released.filter((flag) => !known?.includes(flag)),
        [],
        name,
      );
    }
  });

  test(`${commit}: the scenarios that it accepted are valid`, async () => {
    enter(`${commit}-scenarios`, files);
    // Most scenarios are the same in several releases.
    const keyOf = (file: string) => `${file}\n${readFileSync(file, 'latin1')}`;
    const unseen = accepted.filter((file) => !validated.has(keyOf(file)));
    for (const file of unseen) validated.add(keyOf(file));
    if (unseen.length === 0) return;
    const { code, err } = await call(['validate', ...unseen]);
    assert.equal(code, 0, err);
  });

  test(`${commit}: its stored results open, and a new result can replace them`, async () => {
    enter(`${commit}-stored`, files);
    // With the current runs at hand, the studies need not simulate again.
    for (const line of STORING.filter((one) => !/^(run|sweep|gate) /.test(one))) {
      const runs = `${line.split(' ').at(-1)}/runs`;
      const current = join(path, 'now', runs);
      if (existsSync(current)) cpSync(current, runs, { recursive: true });
    }
    const capture = 'stored/capture/capture.json' in files ? ['import stored/capture'] : [];
    const reports = ['gate', 'benchmark']
      .filter((name) => `stored/cluster-${name}/manifest.json` in files)
      .map((name) => `report stored/cluster-${name} --out ${name}.html`);
    const storing = STORING.filter((one) => one in outcomes);
    const failed: string[] = [];
    for (const line of [...OPENING, ...capture, ...reports, ...storing]) {
      const { code, err } = await call(line.split(' '));
      if (code !== (now.get(line)?.code ?? 0)) failed.push(`${line}: exit ${code}\n${err}`);
    }
    assert.ok(failed.length === 0, failed.join('\n'));
  });

  test(`${commit}: a pipeline that uses its CI templates gets the same result`, () => {
    const then: TemplateFacts = jsonIn(join(ROOT, FIXTURES, `${commit}.ci.json`));
    const lost = Object.entries(then).flatMap(([subject, facts]) =>
      facts
        .map((fact) => SETTLED[subject]?.[fact] ?? fact)
        .filter((fact) => !templates[subject]?.includes(fact))
        .map((fact) => `${subject}: ${fact}`),
    );
    assert.ok(lost.length === 0, lost.join('\n'));
  });

  test(`${commit}: its shards merge under their version, but not with newer ones`, async () => {
    enter(`${commit}-shards`, files);
    const merge = (...more: string[]) => call(['merge', 'stored/shard-2', ...more, '--out', 'all']);
    const shard = jsonIn('stored/shard-1/shard.json');
    assert.match(assertRefused(await merge(), 2, 'WT8055'), /--shard 1\/2/);
    const newer = join(path, 'now/stored/shard-1');
    const current = jsonIn(join(newer, 'shard.json'));
    if (current.version !== shard.version || current.modelRevision !== shard.modelRevision)
      assert.match((await merge(newer)).err, /^WT8052/);
    const { code, err } = await merge('stored/shard-1');
    assert.equal(code, 0, err);
    const { version, modelRevision, runs } = jsonIn('all/manifest.json');
    assert.deepEqual([version, modelRevision], [shard.version, shard.modelRevision]);
    assert.equal(runsHash(runs.map(({ key }: { key: string }) => key)), shard.runs);
    assert.equal((await call(['check', 'all'])).code, 0);
  });

  for (const text of answers) {
    test(`${commit}: the library renders its ${JSON.parse(text).kind}`, () => {
      const shown = JSON.stringify(rendered(text));
      assert.match(shown, /\d/);
      assert.doesNotMatch(shown, /undefined|NaN/);
    });
  }
}

for (const [commit, { outcomes, columns }] of RELEASES) {
  if (columns === undefined) continue;

  test(`${commit}: its columns keep their places, and new ones go last`, () => {
    const listed = tables.filter(({ file }) => file in columns);
    assert.equal(listed.length, Object.keys(columns).length);
    for (const table of listed) {
      const names = table.columns.map(({ name }) => name);
      const hint = `${table.file}: for a figure, see src/output/tables/added-columns.ts`;
      assert.deepEqual(names.slice(0, columns[table.file].length), columns[table.file], hint);
    }
    for (const [line, then] of Object.entries(outcomes)) {
      const headers = headersOf(now.get(line) ?? assert.fail(`not run: ${line}`));
      for (const [file, header] of headersOf(then))
        assert.deepEqual(misplacedColumns(header, headers.get(file) ?? []), [], file);
    }
  });

  test(`${commit}: the metrics that it lacks are the last in runs.csv`, () => {
    const released = outcomes['list metrics'].names;
    assert.ok(released.includes('etcd_server_has_leader'));
    const added = now.get('list metrics')?.names.filter((name) => !released.includes(name)) ?? [];
    assert.deepEqual(
      ADDED.metrics.slice(ADDED.metrics.length - added.length).sort(),
      added.sort(),
      `append to src/output/tables/added-columns.ts: ${added.join(', ')}`,
    );
  });
}

test('every kubectl load that a release accepted also runs', async () => {
  enter('kubectl');
  const commands = readFileSync(join(ROOT, FIXTURES, 'kubectl.txt'), 'utf8')
    .trim()
    .split('\n');
  const load = commands.map((kubectl, i) => ({ name: `load-${i}`, start: '3s', kubectl }));
  writeFileSync('cluster.yaml', `  load: ${JSON.stringify(load)}\n`, { flag: 'a' });
  const printed = await call(['run', 'cluster.yaml', '--jobs', '1']);
  assert.equal(printed.code, 0, printed.out + printed.err);
  assertShape(
    notesOf(printed),
    including({ code: 'approximated-field', message: (text) => text.includes('--record') }),
  );
});

test.run();
