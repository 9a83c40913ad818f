/** Draws one setting from a release's vocabulary. The release may still refuse it. */
import type { Dice } from '../../fuzz-draw.ts';
import { childrenOf, type Field, type Tree, textOf } from './tree.ts';
import type { Schema, Values, Vocabulary } from './vocabulary.ts';

/** Counts at which clusters change their nature. They also keep a run tiny. */
const SMALL_NUMBERS = [1, 2, 3, 5];
/** Not the digits of a name, a version or a status code, as in etcd/2, gp3, 1.34 or "429". */
const NUMBER = /(?<![\w/."]|\w-)\d+(?![\d.])/g;
const WHOLE_PART_CHANCE = 0.3;
const SCHEMA_DEPTH_MAX = 8;

export function withSmallNumbers(text: string, dice: Dice): string {
  return text.replace(NUMBER, () => `${dice.pick(SMALL_NUMBERS)}`);
}

function fromValues(values: Values, dice: Dice): Field | undefined {
  if (values.size === 0) return undefined;
  const [path, texts] = dice.pick([...values]);
  return { path, text: dice.pick(texts) };
}

/** A single value, or a whole group, list or item. */
function fromTree(tree: Tree, dice: Dice): Field {
  let [path, value] = dice.pick(childrenOf(tree, ''));
  while (childrenOf(value, path).length > 0 && !dice.chance(WHOLE_PART_CHANCE))
    [path, value] = dice.pick(childrenOf(value, path));
  return { path, text: textOf(value) };
}

export function fromSchema({ $defs = {} }: Schema, dice: Dice): Field | undefined {
  let node = $defs.scenario;
  let path = '';
  for (let depth = 0; depth < SCHEMA_DEPTH_MAX; depth++) {
    if (node.$ref !== undefined) node = $defs[node.$ref.replace('#/$defs/', '')];
    const values = [
      ...(node.enum ?? []),
      ...(node.examples ?? []),
      ...[node.default, node.const].filter((value) => value !== undefined),
      ...(node.type === 'boolean' ? [true, false] : []),
    ];
    if (node.anyOf !== undefined && (values.length === 0 || dice.chance(WHOLE_PART_CHANCE))) {
      node = dice.pick(node.anyOf);
    } else if (values.length > 0) {
      return { path: path.slice(1), text: `${dice.pick(values)}` };
    } else if (node.items !== undefined) {
      [path, node] = [`${path}[0]`, node.items];
    } else if (node.properties !== undefined) {
      const [name, inner] = dice.pick(Object.entries(node.properties));
      [path, node] = [`${path}.${name}`, inner];
    } else {
      return undefined;
    }
  }
  return undefined;
}

/** `resolved` is the scenario so far, as the release prints it. */
export function drawSetting(words: Vocabulary, resolved: Tree, dice: Dice): Field | undefined {
  const shortName = (): Field | undefined => fromValues(words.shortNames, dice);
  const commonField = (): Field | undefined => fromValues(words.commonFields, dice);
  // What users type most counts twice.
  const source = dice.pick([
    shortName,
    shortName,
    commonField,
    commonField,
    () => fromValues(words.shownSettings, dice),
    () => fromTree(dice.pick(words.scenarios), dice),
    () => fromTree(resolved, dice),
    () => fromSchema(words.schema, dice),
  ]);
  return source();
}
