/** Finds fields and flags by a word of their name, their values or their description. */

import { modelledFlags } from '../components/etcd-flags.ts';
import { COMPONENT_OF_FIELD, flagNamesOf } from '../components/kubernetes-flags.ts';
import type { Field } from '../schema/field.ts';

export interface FoundField {
  readonly path: string;
  readonly text: string;
}

/** A shorter word is part of too many others. */
const LETTERS_MIN = 3;

/** gracePeriod, --grace-period and "grace period" are equal. */
function letters(text: string): string {
  return text.toLowerCase().replace(/[^a-z\d]/g, '');
}

function componentFlags(): FoundField[] {
  return Object.entries(COMPONENT_OF_FIELD).flatMap(([field, component]) =>
    flagNamesOf(component!).map((flag) => ({
      path: `kubernetes.${field}.extraArgs.${flag}`,
      text: `A flag of ${component}.`,
    })),
  );
}

const nameOf = (path: string): string => letters(path.slice(path.lastIndexOf('.') + 1));

/** The path of a flag of the control plane, however it is spelled; '' if there is none. */
export function componentFlagPath(name: string): string {
  return componentFlags().find(({ path }) => nameOf(path) === letters(name))?.path ?? '';
}

/** The best matches first: by name, then by a value or a real setting, then by description. */
export function searchFields(
  word: string,
  fields: readonly { readonly path: string; readonly field: Field }[],
): FoundField[] {
  const wanted = letters(word);
  if (wanted.length < LETTERS_MIN || word.includes('_')) return [];
  const has = (text = ''): boolean => letters(text).includes(wanted);
  const all = [
    ...fields.map(({ path, field }) => ({
      path,
      text: field.description,
      others: [field.flag, ...(field.values ?? [])],
    })),
    ...Object.entries(modelledFlags).map(([flag, { text }]) => ({
      path: `etcd.extraArgs.${flag}`,
      text,
      others: [],
    })),
    ...componentFlags().map((flag) => ({ ...flag, others: [] })),
  ];
  const found = new Set([
    ...all.filter(({ path }) => nameOf(path) === wanted),
    ...all.filter(({ path }) => nameOf(path).includes(wanted)),
    ...all.filter(({ others }) => others.some(has)),
    ...all.filter(({ text }) => has(text)),
  ]);
  return [...found].map(({ path, text }) => ({ path, text }));
}
