/** A scenario's text with the reader of the files that it references. */
import { existsSync } from 'node:fs';
import { dirname, resolve } from 'node:path';
import type { TemplateValues } from '../../../spec/scenario/index.ts';
import { DATA_BYTES_MAX, readTextFile } from '../../host/files.ts';
import { UserError } from '../../host/user-error.ts';
import { measuredText } from '../../import/calibrate/measured-files.ts';
import type { FileReader } from '../../scenario/reader/distribution.ts';
import type { Problem } from '../../scenario/syntax/problem.ts';
import { readBenchmarkFile } from '../benchmark/files.ts';
import { readPasted } from './pasted-files.ts';

export interface ScenarioFile {
  readonly name: string;
  readonly text: string;
  readonly reader: FileReader;
  /** For a benchmark. They stay out of the text, which errors quote. */
  readonly variables?: TemplateValues;
}

/**
 * Resolves paths relative to the scenario file. A measurement that is not there can be in the
 * working directory, because flags name it too.
 */
export function readerBeside(file: string): FileReader {
  const folder = file === '-' ? '.' : dirname(file);
  return (path, config, use) => {
    if (config !== undefined) return readBenchmarkFile(folder, path, config);
    try {
      const what = 'file referenced by the scenario';
      const file = resolve(folder, path);
      if (use === undefined) {
        return { text: readTextFile(file, { bytesMax: DATA_BYTES_MAX, what }) };
      }
      const found = existsSync(file) || !existsSync(path) ? file : path;
      return measuredText({ ...readPasted(found, what), name: path }, use);
    } catch (error) {
      if (error instanceof UserError) return { error: error.message };
      throw error;
    }
  };
}

/** Takes a file from the first layer that has it, and a benchmark's files from its own layer. */
export function readerOfLayers(layers: readonly ScenarioFile[]): FileReader {
  const benchmark = layers.findLast(({ variables }) => variables !== undefined);
  return (path, config, use) => {
    if (config !== undefined && benchmark !== undefined) return benchmark.reader(path, config);
    const found = layers.map(({ reader }) => reader(path, config, use));
    return found.find((one) => 'text' in one) ?? found[0] ?? { error: `there is no ${path}` };
  };
}

/** Keeps what is read, for the manifest. A printed scenario has its benchmark's files. */
export function recording(reader: FileReader, files: Record<string, string>): FileReader {
  return (path, config, use) => {
    const read = reader(path, config, use);
    if (config === undefined && 'text' in read) files[read.storedAs ?? path] = read.text;
    return read;
  };
}

/** A problem of merged layers, at its position in one of them if that has the same problem. */
export function inItsLayer(problem: Problem, ofLayers: readonly Problem[]): Problem {
  const same = ofLayers.find(
    ({ code, message }) => code === problem.code && message === problem.message,
  );
  return same ?? { ...problem, line: 0 };
}
