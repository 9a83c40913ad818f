/** Reads a Secret. Its data never reaches an importer. */

import type { Secret } from 'kubernetes-types/core/v1.js';
import { sizeOnly, type TableFor, unread } from '../../reader/rules.ts';
import type { ObjectSource } from '../../reader/source.ts';
import { flag } from '../../reader/values.ts';
import { ANY_OBJECT } from './metadata.ts';
import type { ObjectContent } from './readers.ts';

const SECRET = {
  ...ANY_OBJECT,
  immutable: flag,
  data: sizeOnly,
  stringData: sizeOnly,
  type: unread('Opaque'),
} satisfies TableFor<Secret>;

export function readSecret(source: ObjectSource): ObjectContent {
  const reading = source.read(SECRET);
  return { reading, fields: null, immutable: reading.value.immutable };
}
