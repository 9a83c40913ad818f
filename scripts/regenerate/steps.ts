/** Lists every generator, in an order in which each finds its inputs up to date. */
import { readFileSync } from 'node:fs';
import { join, relative } from 'node:path';
import { filesBelow } from '../../src/host/directory.ts';
import { experimentNames } from '../generate-claims.ts';
import { readTable } from '../golden/tables.ts';
import { readFileLists } from '../testing/selection.ts';
import { codeDigest, dataDigest, digestOf } from './fingerprint.ts';

export interface Step {
  readonly name: string;
  /** A script and its arguments. */
  readonly command: readonly string[];
  /** Left out by --quick. */
  readonly isSlow: boolean;
  /** The step is skipped while this stays the same. Without it the step always runs. */
  readonly fingerprint?: () => string;
}

/** Tests with these write files if WAVETANK_UPDATE is set. */
const WRITES_ACCURACY = /support\/(ledger|trials)/;
const WRITES_SNAPSHOT = /support\/(page-part|golden)|page-commands|env\.WAVETANK_UPDATE/;
const RECORDS_WORDING = /support\/wording/;

/** The directories of validation that the tests of components read. */
const MEASUREMENTS = [
  'api-server',
  'control-plane',
  'node',
  'etcd/data',
  'loss',
  'slow-disks',
  'disk',
  'overload',
  'benchmarks',
];

function testsWith(pattern: RegExp, root: string): string[] {
  return filesBelow(join(root, 'tests'), /\.test\.ts$/)
    .filter((path) => pattern.test(readFileSync(path, 'utf8')))
    .map((path) => relative(root, path));
}

/** Returns a step that reruns a full experiment only if its files or quick-run digests changed. */
function fullExperiment(root: string, name: string): Step {
  const fingerprint = (): string => {
    const rows = readTable(join(root, 'results/golden'), 'digests');
    const own = JSON.stringify(rows.filter(({ experiment }) => experiment === name));
    const files = [`experiments/${name}`, `results/golden/${name}.csv`];
    return digestOf([own, dataDigest(root, files, /\.(yaml|csv)$/)]);
  };
  const command = ['scripts/golden.ts', '--update', name];
  return { name: `experiment/${name}`, command, isSlow: true, fingerprint };
}

export function stepsOf(root: string): Step[] {
  const page = (name: string): Step => ({
    name,
    command: [`scripts/generate-${name}.ts`],
    isSlow: false,
  });
  const step = (name: string, command: string[], data: string[], code = [command[0]]): Step => ({
    name,
    command,
    isSlow: true,
    fingerprint: () => digestOf([codeDigest(root, code), dataDigest(root, data)]),
  });
  const tests = (name: string, files: string[], data: string[]): Step =>
    step(name, ['scripts/test.ts', '--full', ...files], data, files);
  const table = (name: string, script: string): Step =>
    step(name, [`validation/${name}/${script}.ts`], [`validation/${name}`]);
  const quick = (slow: Step): Step => ({ ...slow, isSlow: false });
  const names = experimentNames(root);
  const experiments = names.map((name) => `experiments/${name}/experiment.yaml`);
  const writers = testsWith(WRITES_SNAPSHOT, root);
  const { full } = readFileLists(root);
  const guides = writers.filter((path) => full.includes(path));
  const snapshots = writers.filter((path) => !full.includes(path));
  return [
    // This step writes the planning margin, which later steps use.
    table('fleet', 'compare'),
    quick(step('profile-models', ['scripts/generate-profile-models.ts'], [])),
    step('profile-drills', ['scripts/generate-profile-drills.ts'], []),
    // Tests and worker threads run the build, which contains what the steps above wrote.
    { name: 'build', command: ['scripts/ensure-installed.mjs'], isSlow: false },
    page('reference'),
    quick(step('digests', ['scripts/golden.ts', '--update', '--quick'], experiments)),
    ...names.map((name) => fullExperiment(root, name)),
    tests(
      'components',
      testsWith(WRITES_ACCURACY, root),
      MEASUREMENTS.map((name) => `validation/${name}`),
    ),
    step('etcd', ['bin/wavetank.mjs', 'accuracy'], ['validation/etcd'], ['src/cli/entry.ts']),
    table('reports', 'generate'),
    step(
      'kubernetes',
      ['validation/kubernetes/compare.ts'],
      ['validation/kubernetes', 'examples/streamed-list.yaml', ...experiments],
    ),
    step('fleet-size', ['validation/fleet/compare.ts', '--size'], ['validation/fleet']),
    step('batch', ['validation/batch/main.ts', 'replay'], ['validation/batch', 'validation/twin']),
    table('twin', 'pairs'),
    table('elections', 'compare'),
    step('fleet-vitals', ['validation/fleet/vitals.ts'], ['validation/fleet']),
    step('picture', ['scripts/generate-pictures.ts'], ['examples'], ['src/cli/entry.ts']),
    table('sizing', 'compare'),
    table('own-cluster', 'forecast'),
    step(
      'accuracy-measured',
      ['validation/ledger/measured.ts'],
      ['validation/measured.csv', 'validation/cases'],
    ),
    { name: 'accuracy-stored', command: ['validation/ledger/stored-runs.ts'], isSlow: false },
    ...['claims', 'symptoms', 'index', 'accuracy'].map(page),
    tests('wording', testsWith(RECORDS_WORDING, root), ['examples', 'tests/testdata']),
    tests('guides', guides, ['docs', 'examples']),
    quick(tests('snapshots', snapshots, ['README.md', 'docs', 'examples', 'tests/testdata'])),
  ];
}
