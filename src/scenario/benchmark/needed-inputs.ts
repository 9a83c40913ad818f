/**
 * Reduces a benchmark's variables and included files to what the simulation needs. Results store
 * them, and any of them can be a password. A text becomes filler if the benchmark then has the same
 * plan and the same objects, apart from contents of which the models see only the size.
 */
import type {
  BenchmarkScenario,
  TemplateValues,
  WrittenValue,
} from '../../../spec/scenario/index.ts';
import { ACTION, fillerOf } from './credentials.ts';
import { kindRefOf } from './kinds.ts';
import { mapLeaves } from './map-leaves.ts';
import { BenchmarkError } from './settings.ts';
import { TOOL_RULES } from './tools.ts';

export interface Inputs {
  readonly variables: TemplateValues;
  /** Texts that replace included files. */
  readonly files: Readonly<Record<string, string>>;
}

export interface Reading {
  readonly inputs: Inputs;
  readonly benchmark: BenchmarkScenario;
  /** One instance of each object template and patch. */
  readonly samples: readonly WrittenValue[];
  /** The paths that ReadFile or IncludeFile read. */
  readonly included: readonly string[];
}

const SIZE_ONLY = /^(data|stringData|binaryData|env|args|command|annotations|httpHeaders)$/;
/** A later iteration can use a number, a duration or a switch, even if the first does not. */
const SETTING = /^(true|false|-?[\d.]{1,10}([KMGT]i?)?|([\d.]{1,6}(m?s|m|h)){1,3})$/i;
const READINGS_MAX = 200;

function fingerprintOf({ benchmark, samples }: Reading): string {
  const objects = samples.map((sample) => {
    const { apiVersion = '', kind = '' } = Object(sample);
    const isCustom =
      kind !== '' && kindRefOf(`${apiVersion}`, `${kind}`).resource === 'customresources';
    return mapLeaves(sample, (leaf, path) => {
      const isOpaque = path.some((key) => SIZE_ONLY.test(key)) || (isCustom && path[0] === 'spec');
      return isOpaque && !path.includes('valueFrom') ? fillerOf(String(leaf)) : leaf;
    });
  });
  // The values of a template show in its sample.
  const withoutValues = (_: string, value: unknown): unknown =>
    Object(value).missingKey === undefined ? value : Object(value).file;
  return JSON.stringify([benchmark.plan, benchmark.skipped, objects], withoutValues);
}

/** The fields and quoted words in a benchmark's actions. */
export function namesIn({ files, config, plan }: BenchmarkScenario): Set<string> {
  const names = Object.entries(files).flatMap(([path, text]) => {
    const hasFields = path === config || TOOL_RULES[plan.tool].sharesVariables;
    const actions = (text.match(ACTION) ?? []).filter((one) => hasFields || one.includes('env'));
    return actions.flatMap((action) => action.match(/(?<=["`])[\w.-]+|(?<=[.${])\w+/g) ?? []);
  });
  return new Set(names);
}

export function withNeededInputs(
  variables: TemplateValues,
  read: (inputs: Inputs) => Reading,
): Reading {
  let best = read({ variables, files: {} });
  if (Object.keys(variables).length + best.included.length === 0) return best;
  const { benchmark, included } = best;
  const fingerprint = fingerprintOf(best);
  let readings = 0;
  const adopt = (inputs: Inputs): boolean => {
    try {
      readings++;
      const reading = read(inputs);
      if (fingerprintOf(reading) === fingerprint) best = reading;
      return best === reading;
    } catch (error) {
      if (error instanceof BenchmarkError) return false;
      throw error;
    }
  };
  /** Applies a change to as many items as it can, by bisection. */
  const reduce = (items: readonly string[], change: (chosen: Set<unknown>) => Inputs): void => {
    if (items.length === 0 || readings >= READINGS_MAX) return;
    if (adopt(change(new Set(items))) || items.length === 1) return;
    reduce(items.slice(0, items.length >> 1), change);
    reduce(items.slice(items.length >> 1), change);
  };
  const names = namesIn(benchmark);
  reduce(
    Object.keys(variables).filter((name) => !names.has(name)),
    (chosen) => ({
      files: {},
      variables: Object.fromEntries(
        Object.entries(best.inputs.variables).filter(([name]) => !chosen.has(name)),
      ),
    }),
  );
  if (readings >= READINGS_MAX || ('PATH' in best.inputs.variables && !names.has('PATH'))) {
    const message = `${benchmark.config} uses all variables at once, which would store the environment in the results`;
    throw new BenchmarkError(message, 'name each variable that it needs');
  }
  const files = Object.fromEntries(included.map((path) => [path, benchmark.files[path]]));
  const texts = new Set<string>();
  mapLeaves(
    [best.inputs.variables, files],
    (leaf) => void (typeof leaf === 'string' && texts.add(leaf)),
  );
  const isNeeded = (text: string): boolean =>
    names.has(text) ||
    SETTING.test(text) ||
    fillerOf(text) === text ||
    fingerprint.includes(JSON.stringify(text));
  reduce(
    [...texts].filter((text) => !isNeeded(text)),
    (chosen) =>
      mapLeaves({ ...best.inputs, files: { ...files, ...best.inputs.files } }, (leaf) =>
        chosen.has(leaf) ? fillerOf(String(leaf)) : leaf,
      ),
  );
  return best;
}
