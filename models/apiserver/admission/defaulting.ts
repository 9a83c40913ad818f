/**
 * Applies the defaults that built-in admission adds to new objects: tolerations for not-ready
 * and unreachable nodes (kubernetes plugin/pkg/admission/defaulttolerationseconds), the condition
 * of pods with scheduling gates (pkg/registry/core/pod/strategy.go), and the namespace finalizer
 * (pkg/registry/core/namespace/strategy.go).
 */
import {
  type DefaultTolerations,
  type KubeObject,
  type Pod,
  type PodSpec,
  podVersion,
  type Taint,
  type Toleration,
  tolerates,
  USUAL_TOLERATIONS,
  withMeta,
  withPodStatus,
} from '../../../spec/objects/index.ts';
import { labelKeysOf, withLabelKeys } from './label-keys.ts';

const KEYS = [
  ['node.kubernetes.io/not-ready', 'notReadyNs'],
  ['node.kubernetes.io/unreachable', 'unreachableNs'],
] as const;
const NAMESPACE_FINALIZER = 'kubernetes';

/** Defaulted specs of one pod template, keyed by the values of the labels they depend on. */
interface Specs {
  readonly keys: readonly string[];
  readonly byValues: Map<string, PodSpec>;
}

/** Shared by all servers of a cluster: pods of one template keep sharing one spec. */
export class Defaulting {
  readonly #specs = new WeakMap<PodSpec, Specs>();
  readonly #tolerations: DefaultTolerations | null;

  /** `plugins`: names of the admission plugins that are on. */
  constructor(plugins: readonly string[], tolerations = USUAL_TOLERATIONS) {
    this.#tolerations = plugins.includes('DefaultTolerationSeconds') ? tolerations : null;
  }

  /** Returns a new object with its defaults applied. */
  created(object: KubeObject): KubeObject {
    if (object.resource === 'pods') return this.#pod(object as Pod);
    if (object.resource !== 'namespaces') return object;
    const { finalizers } = object.meta;
    if (finalizers.includes(NAMESPACE_FINALIZER)) return object;
    return withMeta(object, { finalizers: [...finalizers, NAMESPACE_FINALIZER] });
  }

  #specOf({ meta: { labels }, spec: given }: Pod): PodSpec {
    let specs = this.#specs.get(given);
    if (specs === undefined) {
      specs = { keys: labelKeysOf(given), byValues: new Map() };
      this.#specs.set(given, specs);
    }
    const values = specs.keys.length === 0 ? '' : specs.keys.map((key) => labels[key]).join();
    let spec = specs.byValues.get(values);
    if (spec === undefined) {
      spec = specs.keys.length > 0 ? withLabelKeys(given, labels) : given;
      if (this.#tolerations) spec = withTolerations(spec, this.#tolerations);
      specs.byValues.set(values, spec);
    }
    return spec;
  }

  #pod(pod: Pod): Pod {
    const spec = this.#specOf(pod);
    // pkg/registry/core/pod/strategy.go applySchedulingGatedCondition.
    const isGated = spec.schedulingGates.length > 0 && pod.status.scheduled === '';
    if (!isGated && spec === pod.spec) return pod;
    const defaulted = podVersion(pod, { spec });
    return isGated ? withPodStatus(defaulted, { scheduled: 'SchedulingGated' }) : defaulted;
  }
}

function withTolerations(spec: PodSpec, times: DefaultTolerations): PodSpec {
  const missing = KEYS.filter(([key]) => {
    const taint: Taint = { key, value: '', effect: 'NoExecute', addedNs: 0 };
    return !spec.tolerations.some((toleration) => tolerates(toleration, taint));
  });
  if (missing.length === 0) return spec;
  const added = missing.map(
    ([key, time]): Toleration => ({
      key,
      operator: 'Exists',
      value: '',
      effect: 'NoExecute',
      tolerationNs: times[time],
    }),
  );
  return { ...spec, tolerations: [...spec.tolerations, ...added] };
}
