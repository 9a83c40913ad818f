/** The fields of a ResourceFlavor of Kueue. */

import type { Reading } from '../../reader/reading.ts';
import { notModelled, type Read } from '../../reader/rules.ts';
import { texts } from '../../reader/values.ts';
import { ANY_OBJECT } from './metadata.ts';
import { TOLERATION } from './placement.ts';

export const RESOURCE_FLAVOR = {
  ...ANY_OBJECT,
  spec: {
    nodeLabels: texts,
    tolerations: [TOLERATION],
    topologyName: notModelled('topology', { bias: 'optimistic' }),
  },
};

export type FlavorReading = Reading<Read<typeof RESOURCE_FLAVOR>>;
