/** The short names. Each works like a field, and stands for ordinary fields that go together. */
import { DISK } from './disk.ts';
import { DOWN, LOSE, SKEW } from './faults.ts';
import { CORES, HOSTS, INSTANCE, MEMORY } from './hosts.ts';
import { ELECTION_TIMEOUT, LOSS, NODE_LOSS, NODE_RTT, RTT, SITES } from './links.ts';
import { DATABASE, REQUESTS, WRITES } from './observed.ts';
import {
  BURST,
  CONTROLLER_QPS,
  PLACEMENT,
  PODS,
  REPLICAS,
  ROLLOUT,
  SCHEDULER_QPS,
} from './pods.ts';
import type { ShortName } from './short-name.ts';

/** A name can depend on what those above it have set. */
export const SHORT_NAMES: readonly ShortName[] = [
  HOSTS,
  SITES,
  INSTANCE,
  CORES,
  MEMORY,
  DISK,
  RTT,
  LOSS,
  ELECTION_TIMEOUT,
  NODE_RTT,
  NODE_LOSS,
  SKEW,
  LOSE,
  DOWN,
  PODS,
  WRITES,
  REQUESTS,
  DATABASE,
  BURST,
  REPLICAS,
  ROLLOUT,
  PLACEMENT,
  SCHEDULER_QPS,
  CONTROLLER_QPS,
];

export function shortNameOf(name: string): ShortName | undefined {
  return SHORT_NAMES.find((one) => one.name === name);
}
