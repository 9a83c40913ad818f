/** Reads one side of a gate: stored results, a scenario or manifests, from disk or from git. */
import { existsSync } from 'node:fs';
import { basename, dirname, join, relative, sep } from 'node:path';
import {
  DATA_BYTES_MAX,
  filesBelow,
  isDirectory,
  readTextFile,
  textOfBytes,
  UserError,
} from '../../host/index.ts';
import type { ManifestFile } from '../../import/index.ts';
import type { FileReader } from '../../scenario/index.ts';
import { exampleFiles, experimentNames, findScenario } from '../bundled.ts';
import { isManifestName } from '../inputs.ts';
import type { Io } from '../io.ts';
import { headOf } from '../listed-files.ts';
import { readerBeside } from '../load.ts';
import { Committed } from './git.ts';

export interface ScenarioSide {
  readonly kind: 'scenario';
  readonly name: string;
  readonly text: string;
  readonly reader: FileReader;
}

export interface ManifestSide {
  readonly kind: 'manifests';
  readonly name: string;
  readonly files: readonly ManifestFile[];
}

export type Side =
  | { readonly kind: 'results'; readonly name: string }
  | ScenarioSide
  | ManifestSide;

const READ = { bytesMax: DATA_BYTES_MAX, what: 'manifest or scenario' };
const SCENARIO = /^\s*(\{.{0,200})?["']?apiVersion["']?:\s*["']?wavetank\/v/m;
const OF_KUBERNETES = /^["']?(kind|items)["']?:\s*["']?(?!Scenario|Experiment)\S/m;

const isScenario = (text: string): boolean => SCENARIO.test(text) && !OF_KUBERNETES.test(text);

/** Whether a command wrote results there, complete or not. */
function holdsResults(directory: string): boolean {
  const manifest = join(directory, 'manifest.json');
  if (existsSync(manifest)) return !/"apiVersion"\s*:/.test(headOf(manifest));
  const runs = join(directory, 'runs');
  const hasRuns = isDirectory(runs) && filesBelow(runs, /^[\da-f]{16,}\.json/).length > 0;
  return hasRuns || existsSync(join(directory, 'shard.json'));
}

/** Leaves out hidden entries, packages and the results of earlier commands. */
function manifestPaths(paths: readonly string[], isResults: (directory: string) => boolean) {
  const results = paths
    .filter((path) => basename(path) === 'manifest.json')
    .map(dirname)
    .filter(isResults);
  return paths.filter(
    (path) =>
      isManifestName(path) &&
      !/(^|\/)(\.|node_modules\/)/.test(path) &&
      !results.some((directory) => path.startsWith(`${directory}/`)),
  );
}

/** A repository can have empty files, and a change can empty one to remove its objects. */
function orEmpty(read: () => string): string {
  try {
    return read();
  } catch (error) {
    if (error instanceof UserError && error.code === 'WT8006') return '';
    throw error;
  }
}

function fileSide(name: string, text: string, reader: FileReader): Side {
  if (isScenario(text)) return { kind: 'scenario', name, text, reader };
  const path = name === '-' ? name : basename(name);
  const file = { name: name === '-' ? 'standard input' : name, path, text, isInDirectory: false };
  return { kind: 'manifests', name: file.name, files: [file] };
}

function readPath(name: string, { packageRoot }: Io): Side {
  const isKnown =
    name === '-' ||
    existsSync(name) ||
    exampleFiles(packageRoot).has(name) ||
    experimentNames(packageRoot).includes(name);
  // The reader of results reports a path that does not exist.
  if (!isKnown && !isManifestName(name)) return { kind: 'results', name };
  if (!isDirectory(name) || existsSync(join(name, 'experiment.yaml'))) {
    const file = findScenario(name, packageRoot);
    return fileSide(file, readTextFile(file, READ), readerBeside(file).reader);
  }
  if (holdsResults(name)) return { kind: 'results', name };
  const all = filesBelow(name, /./).map((file) => relative(name, file).replaceAll(sep, '/'));
  const files = manifestPaths(all, (directory) => holdsResults(join(name, directory))).map(
    (path) => {
      const file = join(name, path);
      return {
        name: file,
        path,
        text: orEmpty(() => readTextFile(file, READ)),
        isInDirectory: true,
      };
    },
  );
  const hasManifests = files.some(({ text }) => !isScenario(text));
  return hasManifests ? { kind: 'manifests', name, files } : { kind: 'results', name };
}

function readCommitted(ref: string, name: string): Side {
  if (!existsSync(name)) {
    const [message, hint] = [`'${name}' does not exist`, 'Check the path.'];
    throw new UserError({ code: 'WT8001', message, path: name, hint });
  }
  const committed = new Committed(ref, name);
  const label = `${name} at ${ref}`;
  const isInDirectory = isDirectory(name);
  const all = committed.list().sort();
  const isResults = (directory: string): boolean => all.includes(`${directory}/summary.csv`);
  const paths = isInDirectory ? manifestPaths(all, isResults) : all;
  const files = committed.read(paths).flatMap((bytes, i): ManifestFile[] => {
    if (bytes === null) return [];
    const file = join(committed.directory, paths[i]);
    const text = orEmpty(() => textOfBytes(`${file} at ${ref}`, bytes, READ));
    return [{ name: file, path: paths[i], text, isInDirectory }];
  });
  if (isInDirectory || files.length === 0 || !isScenario(files[0].text)) {
    return { kind: 'manifests', name: label, files };
  }
  const reader: FileReader = (path) => {
    const [bytes] = committed.read([path]);
    return bytes ? { text: textOfBytes(path, bytes, READ) } : { error: `${ref} has no ${path}` };
  };
  return { kind: 'scenario', name: label, text: files[0].text, reader };
}

function joined(sides: readonly Side[]): Side {
  if (sides.length === 1) return sides[0];
  const files = sides.flatMap((side) => {
    if (side.kind === 'manifests') return side.files;
    throw new UserError({
      code: 'WT8091',
      message: `'${side.name}' has no manifests, so it cannot be one of several paths of a side`,
      path: side.name,
      hint: 'To lay manifests over a scenario, pass it with --over.',
    });
  });
  return { kind: 'manifests', name: sides.map(({ name }) => name).join(', '), files };
}

export function readSide(names: readonly string[], io: Io): Side {
  return joined(names.map((name) => readPath(name, io)));
}

/** The same paths at a git ref. Standard input has no earlier version. */
export function readSideAt(ref: string, names: readonly string[]): Side {
  const paths = names.filter((name) => name !== '-');
  if (paths.length > 0) return joined(paths.map((name) => readCommitted(ref, name)));
  throw new UserError({
    code: 'WT8091',
    message: '--base-ref: git has no earlier version of standard input',
    path: '',
    hint: 'Render the base too, and pass that file with --baseline.',
  });
}
