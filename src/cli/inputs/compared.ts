/** Reads the operands of `compare`: result directories, or scenarios with their settings. */
import { existsSync } from 'node:fs';
import { basename, join } from 'node:path';
import { isDirectory } from '../../host/directory.ts';
import type { Loaded, LoadOptions } from '../../sources/files/parse-file.ts';
import { readResults } from '../../store/read-results.ts';
import type { ResultSet } from '../../store/result-set.ts';
import { splitOverrides } from '../flags/options.ts';
import type { Io } from '../terminal/io.ts';
import { loadScenario } from './load.ts';

/** Merges result sets, adding a `setting` axis with each file name and its distinct overrides. */
export function allOf(sets: readonly ResultSet[]): ResultSet {
  const parts = sets.map(({ name }) => {
    const { file, set } = splitOverrides(name);
    return [basename(file), ...set];
  });
  const names = parts.map((own) =>
    own.filter((part, i) => i === 0 || !parts.every((other) => other.includes(part))).join('@'),
  );
  const distinct = new Set(names).size === sets.length;
  const points = sets.flatMap(({ name, points }, i) =>
    points.map((point) => ({
      ...point,
      axes: { setting: distinct ? names[i] : `${i + 1}: ${name}`, ...point.axes },
    })),
  );
  return { ...sets[0], points, incomplete: sets.find((set) => set.incomplete)?.incomplete };
}

/** Reads a result directory, or loads a scenario without simulating it. Null if it is invalid. */
export function readSetting(
  text: string,
  options: LoadOptions & { readonly seeds?: number },
  io: Io,
): ResultSet | Loaded | null {
  if (isDirectory(text) && !existsSync(join(text, 'experiment.yaml'))) return readResults(text, io);
  const { file, set } = splitOverrides(text);
  const { seed, seeds, antithetic, benchmarks } = options;
  const load = { set: [...options.set, ...set], seed, replications: seeds, antithetic, benchmarks };
  return loadScenario(file, load, io);
}
