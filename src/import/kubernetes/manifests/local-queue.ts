/** The fields of a LocalQueue of Kueue. */

import type { Read } from '../../reader/rules.ts';
import { text } from '../../reader/values.ts';
import { stopPolicy } from './cluster-queue.ts';
import { ANY_OBJECT } from './metadata.ts';

export const LOCAL_QUEUE = { ...ANY_OBJECT, spec: { clusterQueue: text, stopPolicy } };

export type LocalQueueSpec = Read<typeof LOCAL_QUEUE.spec>;
