/** Names an object by its kind, namespace and name. */
import type { OmissionObject } from '../../../spec/scenario/index.ts';

/** Builds an object's key from its kind, namespace and name. */
export const pathKey = (kind: string, namespace: string, name: string): string =>
  `${kind} ${namespace === '' ? '' : `${namespace}/`}${name}`;

export const objectText = ({ kind, namespace, name }: OmissionObject): string =>
  pathKey(kind, namespace, name).trim();
