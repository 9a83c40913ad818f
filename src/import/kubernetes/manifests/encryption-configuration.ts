/** Imports the provider of an EncryptionConfiguration. Keys are never read. */

import { type Read, seen, unread } from '../../reader/rules.ts';
import { text } from '../../reader/values.ts';
import type { NoteTaker } from '../tally.ts';
import { ANY_OBJECT } from './metadata.ts';

const PROVIDERS = ['aescbc', 'aesgcm', 'secretbox', 'kms'] as const;

export const ENCRYPTION_CONFIGURATION = {
  ...ANY_OBJECT,
  resources: [
    {
      resources: seen([text], unread(['*.*'])),
      providers: [
        { aescbc: {}, aesgcm: {}, secretbox: {}, identity: {}, kms: { apiVersion: text } },
      ],
    },
  ],
};

/** Returns `kubeAPIServer.encryption`. Only a rule's first provider encrypts writes. */
export function encryptionOf(
  value: Read<typeof ENCRYPTION_CONFIGURATION>,
  note: NoteTaker,
): string {
  for (const { resources = [], providers = [] } of value.resources ?? []) {
    const [first = {}] = providers;
    const provider = PROVIDERS.find((name) => first[name] !== undefined);
    if (provider === undefined) continue;
    if (!resources.includes('*.*')) {
      const reason =
        'kubernetes.kubeAPIServer.encryption covers all resources, which overstates its cost';
      note(reason, `the file encrypts ${resources.join(', ')} with ${provider}`);
    }
    if (provider !== 'kms') return provider;
    return first.kms?.apiVersion === 'v2' ? 'kmsv2' : 'kmsv1';
  }
  return 'none';
}
