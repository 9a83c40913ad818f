/** Finds etcd's programs, and builds the two injectors. */
import { execFileSync } from 'node:child_process';
import { existsSync } from 'node:fs';
import { join, resolve } from 'node:path';
import { fileURLToPath } from 'node:url';
import { type DistributionSpec, quantile } from '../../../engine/dist/index.ts';

/** The size of a table of delays in hold.c and switch.c. */
const QUANTILES = 256;
/** etcd would read a proxy and its own flags from the environment. */
export const ENVIRONMENT = {
  PATH: `${process.env.PATH}:/usr/sbin:/sbin`,
  GOMAXPROCS: process.env.GOMAXPROCS,
};

/** Returns the path of the first of `names` that is installed beside etcd. */
export function program(...names: string[]): string {
  const { ETCD_BIN, PATH = '', KUBERNETES_BIN = '' } = process.env;
  const directories = ETCD_BIN ? [ETCD_BIN] : [...PATH.split(':'), KUBERNETES_BIN];
  const directory = directories.find((one) => existsSync(join(one, 'etcd'))) ?? '';
  const path = names.map((name) => resolve(directory, name)).find(existsSync);
  if (path === undefined) throw new Error(`${names[0]} not found: set ETCD_BIN to its directory`);
  return path;
}

export function etcdVersion(): string {
  const text = execFileSync(program('etcd'), ['--version'], { encoding: 'utf8', env: ENVIRONMENT });
  return /\d+\.\d+\.\d+/.exec(text)?.[0] ?? 'unknown';
}

/** Compiles an injector into the working directory, once. */
export function injector(name: 'hold' | 'switch'): string {
  const source = fileURLToPath(new URL(`${name}.c`, import.meta.url));
  if (!existsSync(name)) execFileSync('cc', ['-o', name, source, '-pthread', '-lm']);
  return resolve(name);
}

/** Equally likely values, from which an injector draws. */
export function delayTable(delay: DistributionSpec): number[] {
  return Array.from({ length: QUANTILES }, (_, i) => quantile(delay, (i + 0.5) / QUANTILES));
}
