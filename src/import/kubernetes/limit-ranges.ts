/**
 * Applies LimitRange defaults to containers, as admission does (kubernetes
 * plugin/pkg/admission/limitranger). Scenarios have no such step, so templates get them here.
 */
import { at, isMap, type Json, type JsonMap, listOf, mapOf } from './json.ts';

interface Defaults {
  readonly requests: JsonMap;
  readonly limits: JsonMap;
}

export class LimitRanges {
  readonly #byNamespace = new Map<string, Defaults>();

  add(namespace: string, value: JsonMap): void {
    for (const item of listOf(at(value, 'spec', 'limits'))) {
      if (at(item, 'type') !== 'Container') continue;
      const before = this.#byNamespace.get(namespace);
      // Defaults follow kubernetes pkg/apis/core/v1/defaults.go `SetDefaults_LimitRangeItem`.
      const most = { ...mapOf(at(item, 'max')), ...mapOf(at(item, 'default')) };
      const own = { ...mapOf(at(item, 'min')), ...most, ...mapOf(at(item, 'defaultRequest')) };
      const limits = { ...before?.limits, ...most };
      this.#byNamespace.set(namespace, { limits, requests: { ...before?.requests, ...own } });
    }
  }

  /** Returns the PodSpec with the namespace's LimitRange defaults applied. */
  applied(namespace: string, spec: JsonMap): JsonMap {
    const defaults = this.#byNamespace.get(namespace);
    if (defaults === undefined) return spec;
    const containers = listOf(spec.containers).map((c) => withDefaults(c, defaults));
    const initContainers = listOf(spec.initContainers).map((c) => withDefaults(c, defaults));
    return { ...spec, containers, ...(initContainers.length > 0 ? { initContainers } : {}) };
  }
}

function withDefaults(container: Json, defaults: Defaults): Json {
  if (!isMap(container)) return container;
  const limits = mapOf(at(container, 'resources', 'limits'));
  // A missing request defaults to the container's own limit.
  const requests = { ...limits, ...mapOf(at(container, 'resources', 'requests')) };
  return {
    ...container,
    resources: {
      requests: { ...defaults.requests, ...requests },
      limits: { ...defaults.limits, ...limits },
    },
  };
}
