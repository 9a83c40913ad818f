/** Finds each planned run in the shards of a sweep, whichever version stored them. */
import { hashText } from '../../engine/core/index.ts';
import { UserError } from '../host/user-error.ts';
import type { RunPlan } from '../run/plan.ts';
import { VERSION } from '../run/version.ts';
import { canonicalScenario } from '../scenario/canonical.ts';
import type { DirectoryStore } from './run-store.ts';
import { assignShards, keysOf, runsHash, type ShardFile, shardCommand } from './shards.ts';

export interface StoredShard extends ShardFile {
  readonly folder: string;
  readonly store: DirectoryStore;
}

export function missingRuns(
  missing: number,
  all: number,
  indexes: readonly number[],
  first: ShardFile,
): UserError {
  const { count } = first.shard;
  const parts = [...new Set(indexes)].sort((a, b) => a - b);
  const commands = parts.map((index) => `    ${shardCommand(first, { index, count })}`);
  const version = first.version === VERSION ? '' : ` with version ${first.version}`;
  return new UserError({
    code: 'WT8055',
    message: `${missing} of ${all} runs are missing, from shard ${parts.join(', ')} of ${count}`,
    path: '',
    hint: `Pass every shard's directory, or run the missing shards${version}:\n${commands.join('\n')}`,
  });
}

/** The keys of another version, provided that it resolved the scenarios as this one does. */
function keysByContent(plans: readonly RunPlan[], { version, modelRevision }: ShardFile): string[] {
  return plans.map(({ scenario, seed }) =>
    hashText(JSON.stringify([version, modelRevision, seed, canonicalScenario(scenario)])),
  );
}

/** The keys by the point and seed that each stored run names. Equal points share their runs. */
function keysByPlace(plans: readonly RunPlan[], shards: readonly StoredShard[]): string[] {
  const own = keysOf(plans);
  const ownAt = new Map(plans.map(({ point, seed }, i) => [`${point} ${seed}`, own[i]]));
  const found = new Map<string, string>();
  const dealt = assignShards(own, shards[0].shard.count);
  // The size of each shard does not depend on the keys.
  const lacking = new Map<number, number>();
  for (const index of dealt.values()) lacking.set(index, (lacking.get(index) ?? 0) + 1);
  for (const { store, shard } of shards) {
    for (const key of store.keys()) {
      const run = store.load(key);
      const ownKey = run && ownAt.get(`${run.point} ${run.seed}`);
      if (!ownKey || found.has(ownKey)) continue;
      found.set(ownKey, key);
      lacking.set(shard.index, (lacking.get(shard.index) ?? 0) - 1);
    }
  }
  if (found.size === dealt.size) return own.map((key) => found.get(key) ?? '');
  const indexes = [...lacking].flatMap(([index, runs]) => (runs > 0 ? index : []));
  throw missingRuns(dealt.size - found.size, dealt.size, indexes, shards[0]);
}

/** One key per plan. The hash in shard.json proves that each run is at its own point. */
export function storedKeys(plans: readonly RunPlan[], shards: readonly StoredShard[]): string[] {
  const [first] = shards;
  const byContent = keysByContent(plans, first);
  const keys = runsHash(byContent) === first.runs ? byContent : keysByPlace(plans, shards);
  if (runsHash(keys) === first.runs) return keys;
  throw new UserError({
    code: 'WT8053',
    message: `the runs of the shards differ from those that '${first.folder}' lists`,
    path: first.folder,
    hint:
      `A directory may have runs of another sweep. Merge with version ${first.version}, or run ` +
      'the shards again into empty directories.',
  });
}
