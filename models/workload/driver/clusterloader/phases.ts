/**
 * ClusterLoader2's phases (pkg/test/simple_test_executor.go). A phase creates or deletes objects
 * until each namespace has its count. If the count is the same as before, it updates them.
 */
import type { Process } from '../../../../engine/core/index.ts';
import type { ApiResult } from '../../../../spec/objects/index.ts';
import type { LoaderObject, LoaderPhase, TemplateUse } from '../../../../spec/scenario/index.ts';
import { isSuccess } from '../../../client-go/index.ts';
import { storedPath } from '../drafts.ts';
import { statusOf, type Task } from '../driver.ts';
import type { StepReport } from '../report.ts';
import { type Framework, RETRIES } from './framework.ts';

interface Instance {
  readonly operation: 'create' | 'update' | 'delete';
  readonly namespace: string;
  readonly index: number;
}

/** Returns the response that failed, or null. */
type Operation = (
  framework: Framework,
  object: LoaderObject,
  instance: Instance,
) => Task<ApiResult | null>;

const nameOf = ({ basename }: LoaderObject, { index }: Instance): string => `${basename}-${index}`;

function useOf(object: LoaderObject, instance: Instance): TemplateUse {
  const own = {
    Index: instance.index,
    Name: nameOf(object, instance),
    Namespace: instance.namespace,
  };
  return { ...object.template, values: { ...object.template.values, ...own } };
}

const OPERATIONS: Readonly<Record<Instance['operation'], Operation>> = {
  *create({ tool, dynamic }, object, instance) {
    for (const draft of yield* tool.objects(useOf(object, instance), null)) {
      const named = { ...draft, name: nameOf(object, instance), generatesName: false };
      const result = yield* tool.create(dynamic, named, instance.namespace, RETRIES);
      if (!isSuccess(result) && result.code !== 409) return result;
    }
    return null;
  },
  *update({ tool, dynamic }, object, instance) {
    const patches = yield* tool.patches(useOf(object, instance), 'merge');
    for (const [i, kind] of object.kinds.slice(0, patches.length).entries()) {
      const path = storedPath(kind, instance.namespace, nameOf(object, instance));
      const read = yield* tool.call(
        dynamic,
        { verb: 'get', resource: kind.resource, path },
        RETRIES,
      );
      if (read.object === null) return read;
      const result = yield* tool.call(
        dynamic,
        tool.drafts.patchCall(kind, read.object, patches[i]),
        RETRIES,
      );
      if (!isSuccess(result)) return result;
    }
    return null;
  },
  *delete({ tool, dynamic }, object, instance) {
    for (const kind of object.kinds) {
      const path = storedPath(kind, instance.namespace, nameOf(object, instance));
      const call = {
        verb: 'delete',
        resource: kind.resource,
        path,
        propagation: 'Background',
      } as const;
      const result = yield* tool.call(dynamic, call, RETRIES);
      if (!isSuccess(result) && result.code !== 404) return result;
    }
    return null;
  },
};

export class LoaderPhases {
  readonly #framework: Framework;
  /** The number of objects, by namespace, kind and base name. */
  readonly #counts = new Map<string, number>();

  constructor(framework: Framework) {
    this.#framework = framework;
  }

  *run(
    { namespaces, replicas, bundle, pace }: LoaderPhase,
    report: StepReport,
    advance: (share: number) => void,
  ): Process {
    const { driver, log } = this.#framework.tool;
    const instances: Instance[] = [];
    for (const namespace of bundle.length > 0 ? namespaces : []) {
      const counts = new Set<number>();
      for (const object of bundle) counts.add(yield* this.#exchange(object, namespace, replicas));
      if (counts.size > 1)
        return log.fail(report, `the objects of a bundle differ in number in ${namespace}`);
      const [current] = counts;
      const operation = current === replicas ? 'update' : current < replicas ? 'create' : 'delete';
      const from = current === replicas ? 0 : Math.min(current, replicas);
      for (let index = from; index < Math.max(current, replicas); index++) {
        instances.push({ operation, namespace, index });
      }
    }
    yield* driver.paced(pace, instances.length, (i) => {
      advance(1 / instances.length);
      return this.#act(bundle, instances[i], report);
    });
  }

  /** Stores the new count, and returns the one before. */
  *#exchange(
    { kinds: [kind], basename, unknown }: LoaderObject,
    namespace: string,
    count: number,
  ): Task<number> {
    const { tool, dynamic } = this.#framework;
    const key = `${namespace} ${kind.kind} ${basename}`;
    const before = this.#counts.get(key);
    this.#counts.set(key, count);
    if (before !== undefined || unknown === null) return before ?? 0;
    const found = yield* tool.list(
      dynamic,
      { kind, namespace, selector: unknown },
      { retries: RETRIES },
    );
    return found?.length ?? 0;
  }

  *#act(bundle: readonly LoaderObject[], instance: Instance, report: StepReport): Process {
    const { operation, namespace } = instance;
    for (const object of operation === 'delete' ? [...bundle].reverse() : bundle) {
      const failure = yield* OPERATIONS[operation](this.#framework, object, instance);
      if (failure === null) continue;
      const name = `${object.kinds[0].kind} ${namespace}/${nameOf(object, instance)}`;
      this.#framework.tool.log.fail(report, `the ${operation} of ${name} got ${statusOf(failure)}`);
      if (operation !== 'delete') return;
    }
  }
}
