/**
 * Decides which objects a `requests` load may use.
 *
 * A load reads any object. It writes only the objects that the scenario lists and those that loads
 * create, because the others belong to a component: a write to a leader's Lease counts as a
 * renewal, and a deleted Node takes its pods with it. There are two exceptions. A `prefix` names
 * its targets. And a load may annotate the pods, Nodes and other objects that controllers act on,
 * which takes nothing from their owners.
 */
import { type ResourceName, resourcesWith } from '../../spec/objects/index.ts';
import type { LoadScenario, RequestsScenario } from '../../spec/scenario/index.ts';
import type { LoadWorld } from './loads.ts';
import { copyPath, resourceOf } from './objects.ts';

/** The requests of a load, or one kind of call of all replicas of an agent. */
export type Requests = RequestsScenario & Pick<LoadScenario, 'name' | 'startNs' | 'stopNs'>;

/** Share of the updates, patches or applies that are written to etcd. */
export function changeShare({ verb, changes, dryRun }: RequestsScenario): number {
  return dryRun ? 0 : (changes ?? (verb === 'apply' ? 0 : 1));
}

const ACTED_ON: ReadonlySet<ResourceName> = new Set(resourcesWith('actedOn'));

/** Time between two writes to one of a load's own objects: client-go's leader election period. */
export const REWRITE_S = 2;

export interface RequestTargets {
  /** The initial objects that the load may use. */
  readonly paths: string[];
  /** The resource of each of them that is not of the load's own resource. */
  readonly otherKinds: ReadonlyMap<string, ResourceName>;
  /** Number of initial objects that it leaves to their components. */
  readonly reserved: number;
  /** Number of objects that it creates before it rewrites any. */
  readonly toCreate: number;
  /** Whether it may use an object that no `requests` load created. */
  allows(path: string): boolean;
}

export function requestTargets(load: Requests, world: LoadWorld): RequestTargets {
  const { resource, alsoOn = [] } = load;
  const otherKinds = new Map(
    alsoOn.flatMap((other) => world.pathsOf(other).map((path) => [path, other] as const)),
  );
  const all = [...world.pathsOf(resource), ...otherKinds.keys()];
  const allows = ruleOf(load, world);
  const paths = all.filter(allows);
  const reserved = load.prefix === undefined ? all.length - paths.length : 0;
  // Writes to a single object would conflict, so the load's objects stand in for the reserved ones.
  const wanted = Math.max(load.clients, Math.ceil(load.ratePerSecond * REWRITE_S));
  const toCreate = paths.length > 0 ? 0 : Math.max(1, Math.min(reserved || wanted, wanted));
  return { paths, otherKinds, reserved, toCreate, allows };
}

function ruleOf(load: Requests, world: LoadWorld): (path: string) => boolean {
  const { verb, resource, alsoOn = [], prefix } = load;
  if (prefix !== undefined) return (path) => path.startsWith(prefix);
  const isRead = verb === 'get' || verb === 'list';
  const isDelete = verb === 'delete' || verb === 'deletecollection';
  if (isRead || (!isDelete && ACTED_ON.has(resource))) return () => true;
  const listed = new Set<string>();
  for (const set of new Set([...world.initialSets, ...world.sets.values()])) {
    const { name } = resourceOf(set);
    if (name !== resource && !alsoOn.includes(name)) continue;
    for (let copy = 0; copy < set.copies; copy++) listed.add(copyPath(set, copy));
  }
  return (path) => listed.has(path);
}
