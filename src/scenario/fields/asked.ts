/** `asked`: the fields that the user set or varied on top of a file. No run depends on it. */
import type { AskedFields } from '../../../spec/scenario/index.ts';
import * as field from '../schema/field.ts';
import { figuresOfField } from './field-figures.ts';

const paths = (description: string, example: string) =>
  field.list(field.string({ description: 'A path or a short name.' }), { description, example });

const askedFields = {
  set: paths('Set with -s or @.', '[disk]'),
  varied: paths('The axes of a sweep.', '[electionTimeout]'),
};

export const askedField = field.optionalGroup(
  () => ({ name: 'asked', description: 'The fields of a question.', fields: askedFields }),
  {
    description:
      'The fields that a question is about, which select the figures of the answer. Commands ' +
      'fill it in, so that stored results show the same figures.',
  },
);

export function isOfThresholds(path: string): boolean {
  return /^(thresholds|slos)\b/.test(path);
}

/** Adds the settings of a command to those that a stored scenario has. */
export function askedOf(
  written: AskedFields | undefined,
  given: AskedFields,
): { asked?: AskedFields } {
  const joined = (part: keyof AskedFields): string[] =>
    [...new Set([...(written?.[part] ?? []), ...given[part]])].filter(
      (path) => isOfThresholds(path) || figuresOfField(path) !== undefined,
    );
  const [set, varied] = [joined('set'), joined('varied')];
  return set.length + varied.length === 0 ? {} : { asked: { set, varied } };
}
