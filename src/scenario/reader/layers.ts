/** Scenario files that are laid over each other, with the files that they reference. */
import type { TemplateValues } from '../../../spec/scenario/index.ts';
import type { Problem } from '../syntax/problem.ts';
import type { FileReader } from './distribution.ts';

export interface ScenarioFile {
  readonly name: string;
  readonly text: string;
  readonly reader: FileReader;
  /** For a benchmark. They stay out of the text, which errors quote. */
  readonly variables?: TemplateValues;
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
