/** Names objects and their fields. */
import type { OmissionObject } from '../../../spec/scenario/index.ts';

export type FieldPath = readonly (string | number)[];

/** Builds an object's key from its kind, namespace and name. */
export const pathKey = (kind: string, namespace: string, name: string): string =>
  `${kind} ${namespace === '' ? '' : `${namespace}/`}${name}`;

export const objectText = ({ kind, namespace, name }: OmissionObject): string =>
  pathKey(kind, namespace, name).trim();

/** Any other key can be a value that a typing error has turned into a key. */
const NAME = /^([a-z\d.-]+\/[\w.-]{1,63}|[a-zA-Z][a-zA-Z._-]{0,62}(\d{1,2}[a-zA-Z]{0,12})?)$/;

/** For example `spec.containers[0].args` or `metadata.labels[example.com/team]`. */
export function fieldText(path: FieldPath): string {
  const steps = path.map((step) => {
    if (typeof step === 'number') return `[${step}]`;
    if (!NAME.test(step)) return '.…';
    return /[./]/.test(step) ? `[${step}]` : `.${step}`;
  });
  return steps.join('').replace(/^\./, '');
}

export const withoutIndices = (field: string): string => field.replace(/\[\d+\]/g, '[]');

export function isWithin(path: FieldPath, outer: FieldPath): boolean {
  return outer.every((step, i) => step === path[i]);
}

/** Finds a mapping or a list by its identity. */
export function pathTo(part: object, root: unknown): FieldPath | undefined {
  if (root === part) return [];
  if (typeof root !== 'object' || root === null) return undefined;
  for (const [key, inner] of Object.entries(root)) {
    const rest = pathTo(part, inner);
    if (rest !== undefined) return [Array.isArray(root) ? Number(key) : key, ...rest];
  }
  return undefined;
}
