/**
 * Defines shapes: pods with the same class, namespace, labels and owner. A shape caches the state
 * of plugins that examine other pods. The least recently used states are dropped.
 */
import {
  controllerOf,
  type Pod,
  resourcesWith,
  type SelectorRequirement,
  type TopologySpreadConstraint,
} from '../../../spec/objects/index.ts';
import type { ClusterCache } from '../cache/cluster-cache.ts';
import type { PodGroup } from '../cache/pod-groups.ts';
import { PodAffinityState } from '../plugins/inter-pod-affinity.ts';
import { SpreadFilter, SpreadScore, systemDefaults } from '../plugins/topology-spread.ts';
import type { PodClass } from './pod-class.ts';

/** Maximum number of cached pod shapes. Each uses up to a few bytes per node. */
const SHAPES_MAX = 512;

const OWNERS_THAT_SPREAD: readonly string[] = resourcesWith('spreads');

export interface PodShape {
  readonly podClass: PodClass;
  readonly group: PodGroup;
  /** uid of the controlling owner; 0 = none. */
  readonly owner: number;
  /** The cache's `serviceVersion` when the default constraints were built; -1 if not used. */
  serviceVersion: number;
  spreadFilter: SpreadFilter | null;
  spreadScore: SpreadScore | null;
  /** The key under which shapes share `spreadScore`. */
  scoreKey: string;
  readonly podAffinity: PodAffinityState;
}

export class PodShapes {
  readonly #cache: ClusterCache;
  readonly #defaultSpread: boolean;
  /** Least recently used first. */
  readonly #used = new Set<PodShape>();
  /** Each pod of an indexed Job or a StatefulSet is a shape, and their scores are the same. */
  readonly #scores = new Map<string, { readonly score: SpreadScore; users: number }>();

  constructor(cache: ClusterCache, defaultSpread: boolean) {
    this.#cache = cache;
    this.#defaultSpread = defaultSpread;
  }

  of(pod: Pod, podClass: PodClass): PodShape {
    const { labels, namespace } = pod.meta;
    const group = this.#cache.groups.intern(namespace, labels, false);
    const owner = controllerOf(pod)?.uid ?? 0;
    let shapes = podClass.shapes.get(group.id);
    if (shapes === undefined) {
      shapes = [];
      podClass.shapes.set(group.id, shapes);
    }
    let shape = shapes.find((s) => s.owner === owner);
    if (shape === undefined) {
      shape = this.#create(podClass, group, owner);
      shapes.push(shape);
    }
    this.#used.delete(shape);
    this.#used.add(shape);
    const { serviceVersion } = this.#cache;
    if (shape.serviceVersion >= 0 && shape.serviceVersion !== serviceVersion) {
      this.#setSpread(shape, pod);
    }
    return shape;
  }

  #create(podClass: PodClass, group: PodGroup, owner: number): PodShape {
    if (this.#used.size >= SHAPES_MAX) {
      for (const oldest of this.#used) {
        this.#drop(oldest);
        break;
      }
    }
    return {
      podClass,
      group,
      owner,
      serviceVersion: 0,
      spreadFilter: null,
      spreadScore: null,
      scoreKey: '',
      podAffinity: new PodAffinityState(this.#cache, group, podClass.spec.affinity),
    };
  }

  #drop(shape: PodShape): void {
    this.#used.delete(shape);
    shape.spreadFilter?.dispose();
    this.#releaseScore(shape);
    shape.podAffinity.dispose();
    const { shapes } = shape.podClass;
    const left = (shapes.get(shape.group.id) ?? []).filter((s) => s !== shape);
    if (left.length === 0) shapes.delete(shape.group.id);
    else shapes.set(shape.group.id, left);
  }

  /** podtopologyspread/common.go `buildDefaultConstraints`. */
  #setSpread(shape: PodShape, pod: Pod): void {
    const { podClass, group } = shape;
    const explicit = podClass.spec.topologySpread;
    shape.spreadFilter?.dispose();
    shape.spreadFilter = null;
    this.#releaseScore(shape);
    const context = this.#cache;
    if (explicit.length > 0) {
      shape.serviceVersion = -1;
      const hard = explicit.filter((c) => c.whenUnsatisfiable === 'DoNotSchedule');
      const soft = explicit.filter((c) => c.whenUnsatisfiable === 'ScheduleAnyway');
      if (hard.length > 0) shape.spreadFilter = new SpreadFilter(context, podClass, group, hard);
      if (soft.length > 0) this.#setScore(shape, soft, true);
      return;
    }
    if (!this.#defaultSpread) {
      shape.serviceVersion = -1;
      return;
    }
    const { requirements, complete } = this.#defaultSelector(pod);
    // If the owner is not in the informer yet, rebuild the constraints next time.
    shape.serviceVersion = complete ? this.#cache.serviceVersion : 0;
    if (requirements.length === 0) return;
    this.#setScore(shape, systemDefaults({ requirements }), false);
  }

  #setScore(shape: PodShape, specs: TopologySpreadConstraint[], isExplicit: boolean): void {
    const { podClass, group } = shape;
    // Explicit constraints are part of the class.
    const selector = isExplicit ? null : specs[0].labelSelector;
    const key = JSON.stringify([podClass.id, group.namespace, selector]);
    const shared = this.#scores.get(key) ?? {
      score: new SpreadScore(this.#cache, podClass, group.namespace, specs, isExplicit),
      users: 0,
    };
    shared.users++;
    this.#scores.set(key, shared);
    shape.spreadScore = shared.score;
    shape.scoreKey = key;
  }

  #releaseScore(shape: PodShape): void {
    if (shape.spreadScore === null) return;
    if (--this.#scores.get(shape.scoreKey)!.users === 0) {
      shape.spreadScore.dispose();
      this.#scores.delete(shape.scoreKey);
    }
    shape.spreadScore = null;
  }

  /** Combines the selectors of a pod's Services and controller (spread.go `DefaultSelector`). */
  #defaultSelector(pod: Pod): { requirements: SelectorRequirement[]; complete: boolean } {
    const byKey = new Map<string, SelectorRequirement>();
    for (const selector of this.#cache.serviceSelectors(pod)) {
      for (const requirement of selector.requirements) byKey.set(requirement.key, requirement);
    }
    const requirements = [...byKey.values()];
    const owner = controllerOf(pod);
    if (owner === null || !OWNERS_THAT_SPREAD.includes(owner.resource)) {
      return { requirements, complete: true };
    }
    const selector = this.#cache.ownerSelector(owner);
    if (selector !== null) requirements.push(...selector.requirements);
    return { requirements, complete: selector !== null };
  }
}
