/** The clusters that `size` is asked for: a file at several sizes, or a production profile. */

import type { ReadScenario } from '../../../assess/study.ts';
import { nodesFor, type PodCount, withPods } from './pod-count.ts';
import { type Profile, profileSettings } from './profiles.ts';
import { grownTo } from './question.ts';

export interface SizeChoice {
  /** Total node counts to grow to. Without a file, they apply to a production profile. */
  readonly nodes?: readonly number[];
  readonly pods?: PodCount;
  readonly profile?: Profile;
}

/** Reads the scenario. The settings `first` come before those of the user. */
type ReaderWith = (first: readonly string[]) => ReadScenario;

/** The size at which a profile's pods per node are counted. */
const SAMPLE_NODES = 100;

export function clustersOfFile(
  { nodes, pods, profile }: SizeChoice,
  readerWith: ReaderWith,
): ReadScenario[] {
  const read = readerWith(
    profile === undefined ? [] : [`kubernetes.production.profile=${profile}`],
  );
  const grown = nodes?.map((count) => grownTo(count, read)) ?? [read];
  return grown.map((one) => (pods ? withPods(pods, one, false) : one));
}

/** `readerWith` reads the capacity template. */
export function clustersOfProfile(
  { nodes, pods, profile }: SizeChoice,
  readerWith: ReaderWith,
): ReadScenario[] {
  const at = (count: number): ReadScenario => readerWith(profileSettings(count, profile));
  if (nodes !== undefined)
    return nodes.map(at).map((one) => (pods ? withPods(pods, one, true) : one));
  return pods ? [at(nodesFor(pods.count, at(SAMPLE_NODES)))] : [];
}
