/** Names the fields of an object, without the keys that can be credentials. */
import { isFieldName } from '../../scenario/api-rules/field-names.ts';
import { isKnownFlag } from './allow-list.ts';

export type FieldPath = readonly (string | number)[];

/** Only Kubernetes and its projects define labels and annotations of this form. */
const RESERVED_KEY = /^([a-z-]+\.)*(kubernetes|(x-)?k8s)\.io\/[a-z-]+$/;

/** Whether a message can show a key. Any other key is the user's own, and can be a credential. */
export const isKnownKey = (key: string): boolean =>
  isFieldName(key) || isKnownFlag(key) || RESERVED_KEY.test(key);

export const shownKey = (key: string): string => (isKnownKey(key) ? key : '…');

/** For example `spec.containers[0].args` or `metadata.labels[kubernetes.io/os]`. */
export function fieldText(path: FieldPath): string {
  const steps = path.map((step) => {
    if (typeof step === 'number') return `[${step}]`;
    const key = shownKey(step);
    return /[./]/.test(key) ? `[${key}]` : `.${key}`;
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
