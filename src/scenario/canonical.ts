/** Serializes a scenario canonically, whatever its source file. A run's key hashes this text. */
import { compareText, hashText } from '../../engine/core/index.ts';
import type { LoadScenario, NodeGroupScenario, Scenario } from '../../spec/scenario/index.ts';

/** More images of a node group stand as their hash. */
const IMAGES_SPELT_MAX = 256;

type Plain =
  | string
  | number
  | boolean
  | null
  | readonly Plain[]
  | { readonly [key: string]: Plain };

/** Keys sorted by code unit; numbers that JSON lacks as strings. */
function stringify(value: Plain): string {
  if (typeof value === 'number') return Number.isFinite(value) ? String(value) : `"${value}"`;
  if (value === null || typeof value !== 'object') return JSON.stringify(value);
  if (Array.isArray(value)) return `[${value.map(stringify).join(',')}]`;
  const record = value as { readonly [key: string]: Plain };
  const keys = Object.keys(record).filter((key) => record[key] !== undefined);
  keys.sort(compareText);
  return `{${keys.map((key) => `${JSON.stringify(key)}:${stringify(record[key])}`).join(',')}}`;
}

/** An imported cluster has hundreds of groups, and each has the same thousands of images. */
function withImagesHashed(groups: readonly NodeGroupScenario[]): readonly object[] {
  const hashes = new Map<object, string>();
  return groups.map((group) => {
    if (group.images.length <= IMAGES_SPELT_MAX) return group;
    // Images are plain data.
    const hash = hashes.get(group.images) ?? hashText(stringify(group.images as unknown as Plain));
    hashes.set(group.images, hash);
    return { ...group, images: hash };
  });
}

/** Spelt out, the pods and calls of a long trace are more than a text may hold. */
function withTraceHashed(load: LoadScenario): object {
  if ('stretches' in load) return { ...load, stretches: hashText(JSON.stringify(load.stretches)) };
  if (load.kind !== 'replay') return load;
  return { ...load, pods: load.pods.reduce((all, pod) => hashText(all + JSON.stringify(pod)), '') };
}

/**
 * Serializes the resolved scenario, including the contents of profiles. It omits what no run
 * depends on (name, description, number of replications, formatting). It also omits the seed, which
 * the run's key holds separately.
 */
export function canonicalScenario(scenario: Scenario): string {
  const { name: _n, description: _d, seed: _s, replications: _r, kubernetes, ...etcd } = scenario;
  if (kubernetes === null) return stringify(etcd as unknown as Plain);
  const { written: _w, hasNodesWithoutLoad: _h, ...rest } = kubernetes;
  const cluster = {
    ...rest,
    nodeGroups: withImagesHashed(rest.nodeGroups),
    load: rest.load.map(withTraceHashed),
  };
  // A scenario is plain data by its definition.
  return stringify({ ...etcd, kubernetes: cluster } as unknown as Plain);
}
