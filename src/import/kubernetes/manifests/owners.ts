/** Reads the controller of an object. */

import type { ObjectMeta } from 'kubernetes-types/meta/v1.js';
import { kindOf } from '../../reader/kinds.ts';
import { inert, type Read, type TableFor, unread } from '../../reader/rules.ts';
import { flag, text } from '../../reader/values.ts';

export const OWNERS = {
  ownerReferences: [
    {
      apiVersion: text,
      kind: text,
      name: text,
      controller: flag,
      uid: inert,
      blockOwnerDeletion: unread(true),
    },
  ],
} satisfies TableFor<ObjectMeta>;

export interface Owner {
  readonly kind: string;
  readonly name: string;
}

export function controllerOf(metadata: Read<typeof OWNERS> | undefined): Owner | null {
  const owner = metadata?.ownerReferences?.find(({ controller }) => controller);
  return owner === undefined ? null : { kind: kindOf(owner), name: owner.name ?? '' };
}
