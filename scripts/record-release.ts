/**
 * Builds released commits and records what tests/cli/releases*.test.ts hold the current code to.
 * Usage: npx tsx scripts/record-release.ts [--ci] [--behaviour] [--commands] COMMIT...
 * The flags select parts of the record. The default is all three.
 */
import { spawnSync } from 'node:child_process';
import { cpSync, mkdtempSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { pathToFileURL } from 'node:url';
import { gzipSync } from 'node:zlib';
import { ROOT } from './build.mjs';
import { builtCommit } from './releases/builds.ts';
import { CAPTURE, COMMANDS, STORING } from './releases/commands.ts';
import {
  copyInputs,
  FIXTURES,
  filesIn,
  type Outcome,
  outcomeOf,
  type Release,
  type Run,
} from './releases/outcome.ts';
import { recordBehaviour } from './releases/record-behaviour.ts';
import { templateFacts } from './releases/templates.ts';

const OUTPUT_BYTES_MAX = 1 << 30;
const KEPT =
  /^stored\/|^confirmed\/[^/]+$|\.yaml$|^(examples|experiments|tests)\/.*\.yml$|^experiments.*\.csv$/;
/** Tables that no command reads, and the cached runs of studies. */
const LARGE = [
  /\/(timeseries|histograms|metrics|summary|constants)\.csv$/,
  /^stored\/cluster-\w+\/(baseline\/|.*\.csv$)/,
  /^stored\/(?!run|cluster|shard).*\/runs\//,
];
const NOT_IN_RELEASE =
  /required option|unknown (command|option '--(?!no-such))|argument '\d+,\d+' is invalid/;

const NODES = ['a', 'b'].map((name) => ({
  metadata: { name },
  status: { capacity: { cpu: '4', memory: '8Gi' } },
}));
/** A kubectl that prints two nodes and connects to nothing. */
const KUBECTL = `#!/bin/sh
[ "$2" = config ] && { printf https://127.0.0.1:6443; exit; }
case "$5" in
*/metrics) echo 'Error from server (NotFound): no' >&2; exit 1 ;;
*/nodes*) echo '${JSON.stringify({ kind: 'NodeList', apiVersion: 'v1', items: NODES })}' ;;
*) echo '{}' ;;
esac
`;

async function flagsOf(run: Run): Promise<Release['flags']> {
  const flags: Record<string, string[]> = {};
  for (const command of (await run(['--help', '--all'])).out.match(
    /(?<=^ {2})(?!help)[a-z][a-z-]+/gm,
  ) ?? []) {
    flags[command] =
      (await run([command, '--help'])).out.match(/(?<=^ {2}(-\w, )?)-[\w-]+/gm) ?? [];
  }
  return flags;
}

function documentedColumns(source: string): Release['columns'] {
  const sections = readFileSync(join(source, 'docs/reference/outputs.md'), 'utf8').split(/^## /m);
  return Object.fromEntries(
    sections.flatMap((section) => {
      const [file] = /^\S+\.csv$/m.exec(section) ?? [];
      return file === undefined ? [] : [[file, section.match(/(?<=^\| `)[^`]+/gm) ?? []]];
    }),
  );
}

/** The release's examples and experiments, what it generated, and the variants of the fixtures. */
async function acceptedIn(folder: string, source: string, run: Run): Promise<string[]> {
  for (const name of ['examples', 'experiments', 'tests/testdata/reference']) {
    cpSync(join(source, name), join(folder, name), { recursive: true });
  }
  for (const name of ['tiny', 'cluster', 'imported']) {
    const { out } = await run(['run', `${name}.yaml`, '--print-config']);
    writeFileSync(join(folder, `printed-${name}.yaml`), out);
  }
  const base = readFileSync(join(folder, 'cluster.yaml'), 'utf8');
  const commands = readFileSync(join(ROOT, FIXTURES, 'kubectl.txt'), 'utf8')
    .trim()
    .split('\n');
  for (const [i, kubectl] of commands.entries()) {
    const load = `  load: [${JSON.stringify({ name: 'command', start: '3s', kubectl })}]\n`;
    writeFileSync(join(folder, `kubectl-${i}.yaml`), base + load);
  }
  const paths = filesIn(folder).filter((path) => path.endsWith('.yaml'));
  const { out } = await run(['validate', ...paths]);
  const refused: string[] = out.match(/^\S+(?=: \d+ (error|mistake)s?$)/gm) ?? [];
  return paths.filter((path) => out.includes(`${path}:`) && !refused.includes(path));
}

async function record(temporary: string, source: string, commit: string): Promise<Release> {
  const folder = join(temporary, 'work');
  copyInputs(ROOT, folder);
  writeFileSync(join(temporary, 'kubectl'), KUBECTL, { mode: 0o755 });
  const env = { ...process.env, PATH: `${temporary}:${process.env.PATH}` };
  let err = '';
  const run: Run = async (argv) => {
    const options = { cwd: folder, env, encoding: 'utf8', maxBuffer: OUTPUT_BYTES_MAX } as const;
    const done = spawnSync(process.execPath, [join(source, 'build/cli.mjs'), ...argv], options);
    err = done.stderr;
    return { code: done.status ?? -1, out: done.stdout };
  };
  const outcomes: Record<string, Outcome> = {};
  const answers: string[] = [];
  for (const line of COMMANDS) {
    const { out, ...outcome } = await outcomeOf(line, folder, run);
    if (NOT_IN_RELEASE.test(err)) continue;
    console.log(commit, outcome.code, line, out === '' ? `\n    ${err.split('\n')[0]}` : '');
    outcomes[line] = outcome;
    if (STORING.includes(line) && out.startsWith('{')) answers.push(out);
  }
  await run(CAPTURE.split(' '));
  const accepted = await acceptedIn(folder, source, run);
  const kept = filesIn(folder).filter(
    (path) => KEPT.test(path) && !LARGE.some((one) => one.test(path)),
  );
  return {
    outcomes,
    exports: Object.keys(await import(pathToFileURL(join(source, 'build/index.mjs')).href)),
    flags: await flagsOf(run),
    columns: documentedColumns(source),
    answers,
    accepted,
    files: Object.fromEntries(
      kept.map((path) => [path, readFileSync(join(folder, path), 'latin1')]),
    ),
  };
}

function writePacked(name: string, value: object): void {
  writeFileSync(join(ROOT, FIXTURES, name), gzipSync(JSON.stringify(value, null, 1), { level: 9 }));
}

const parts = process.argv.slice(2).filter((word) => word.startsWith('--'));
const wants = (part: string): boolean => parts.length === 0 || parts.includes(part);

for (const commit of process.argv.slice(2).filter((word) => !parts.includes(word))) {
  const temporary = mkdtempSync(join(tmpdir(), 'wavetank-release-'));
  try {
    const source = await builtCommit(commit);
    if (wants('--ci')) {
      const facts = templateFacts(source, join(temporary, 'ci'), join(ROOT, FIXTURES, 'tiny.yaml'));
      writeFileSync(
        join(ROOT, FIXTURES, `${commit}.ci.json`),
        `${JSON.stringify(facts, null, 2)}\n`,
      );
    }
    if (wants('--behaviour'))
      writePacked(`${commit}.behaviour.json.gz`, await recordBehaviour(source, temporary));
    if (wants('--commands'))
      writePacked(`${commit}.json.gz`, await record(temporary, source, commit));
  } finally {
    rmSync(temporary, { recursive: true, force: true });
  }
}
