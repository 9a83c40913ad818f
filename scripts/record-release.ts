/**
 * Records what a release stores, for tests/cli/stored-data.test.ts.
 * Usage: npx tsx scripts/record-release.ts COMMIT CHECKOUT
 * CHECKOUT is a built checkout of the release.
 */
import { spawnSync } from 'node:child_process';
import {
  cpSync,
  mkdtempSync,
  readdirSync,
  readFileSync,
  rmSync,
  statSync,
  writeFileSync,
} from 'node:fs';
import { tmpdir } from 'node:os';
import { join, resolve } from 'node:path';
import { gzipSync } from 'node:zlib';
import { ROOT } from './build.mjs';
import { copyInputs, FIXTURES, GENERATING, STORING, type StoredData } from './stored-data.ts';

const OUTPUT_BYTES_MAX = 1 << 30;
const KEPT = /^stored\/|\.yaml$|^(examples|experiments)\/.*\.yml$|^experiments.*\.csv$/;
/** Tables that no command reads, and the cached runs of studies. */
const LARGE = [
  /\/(timeseries|histograms|metrics|summary|constants)\.csv$/,
  /^stored\/cluster-\w+\/(baseline\/|.*\.csv$)/,
  /^stored\/(?!run|cluster|shard).*\/runs\//,
];

function record(checkout: string, folder: string): StoredData {
  const printed = (argv: readonly string[]): string =>
    spawnSync(process.execPath, [join(checkout, 'build/cli.mjs'), ...argv], {
      cwd: folder,
      encoding: 'utf8',
      maxBuffer: OUTPUT_BYTES_MAX,
    }).stdout;
  copyInputs(checkout, folder);
  for (const name of ['examples', 'experiments']) {
    cpSync(join(checkout, name), join(folder, name), { recursive: true });
  }
  for (const line of [...STORING, ...GENERATING]) printed(line.split(' '));
  for (const name of ['tiny', 'cluster', 'imported']) {
    const text = printed(['run', `${name}.yaml`, '--print-config']);
    writeFileSync(join(folder, `printed-${name}.yaml`), text);
  }
  const paths = readdirSync(folder, { recursive: true, encoding: 'utf8' })
    .filter((path) => KEPT.test(path) && statSync(join(folder, path)).isFile())
    .filter((path) => !LARGE.some((one) => one.test(path)))
    .sort();
  const scenarios = paths.filter((path) => path.endsWith('.yaml'));
  const validated = printed(['validate', ...scenarios]);
  const refused: string[] = validated.match(/^\S+(?=: \d+ errors?$)/gm) ?? [];
  return {
    accepted: scenarios.filter((path) => validated.includes(`${path}:`) && !refused.includes(path)),
    files: Object.fromEntries(
      paths.map((path) => [path, readFileSync(join(folder, path), 'latin1')]),
    ),
  };
}

const [commit, checkout] = process.argv.slice(2);
const folder = mkdtempSync(join(tmpdir(), 'wavetank-release-'));
try {
  const text = JSON.stringify(record(resolve(checkout), folder), null, 1);
  const file = join(ROOT, FIXTURES, `${commit.slice(0, 7)}.json.gz`);
  writeFileSync(file, gzipSync(text, { level: 9 }));
} finally {
  rmSync(folder, { recursive: true, force: true });
}
