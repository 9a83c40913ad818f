/** How kube-burner deletes what a job has created. */
import type { Process } from '../../../../engine/core/index.ts';
import type { Labels } from '../../../../spec/objects/index.ts';
import type { BurnerObject, ObjectSelection } from '../../../../spec/scenario/index.ts';
import { isSuccess } from '../../../client-go/index.ts';
import { scopeOf } from '../drafts.ts';
import { statusOf } from '../driver.ts';
import { builtIn } from '../tool.ts';
import { type Executor, LABEL, select } from './executor.ts';
import { waitForDeletion } from './waits.ts';

export function* deleteCollection(ex: Executor, selection: ObjectSelection): Process {
  yield* ex.tool.call(ex.dynamic, {
    verb: 'deletecollection',
    ...scopeOf(selection),
    propagation: 'Foreground',
  });
}

export function* deleteNamespaces(ex: Executor, labels: Labels): Process {
  const { tool, typed } = ex;
  const selection = select(builtIn('namespaces'), labels);
  const found = yield* tool.list(typed, selection);
  if (found === null) return ex.fail('the list of namespaces failed');
  for (const { meta } of found) {
    const result = yield* tool.call(typed, {
      verb: 'delete',
      resource: 'namespaces',
      path: meta.path,
    });
    if (!isSuccess(result) && ![404, 409].includes(result.code)) {
      return ex.fail(`the deletion of the namespace ${meta.name} got ${statusOf(result)}`);
    }
    ex.namespaces.delete(meta.name);
  }
  if (found.length > 0) yield* waitForDeletion(ex, typed, selection);
}

/** Deletes each collection, and then waits for the namespaced ones. */
function* deleteCollections(
  ex: Executor,
  selections: readonly ObjectSelection[],
  waits = true,
): Process {
  for (const selection of selections) yield* deleteCollection(ex, selection);
  for (const selection of waits ? selections : []) {
    if (selection.kind.isNamespaced) yield* waitForDeletion(ex, ex.dynamic, selection);
  }
}

function collectionsOf(
  ex: Executor,
  object: BurnerObject,
  labels: Labels,
  others: Iterable<string>,
): ObjectSelection[] {
  const namespaces = object.kind.isNamespaced ? (ex.namedNamespaces.get(object) ?? others) : [''];
  return [...namespaces].map((namespace) => select(object.kind, labels, namespace));
}

export function collectGroup(ex: Executor, objects: readonly BurnerObject[]): Process {
  const selections = objects.flatMap((object) =>
    collectionsOf(ex, object, { ...ex.labels, [LABEL.group]: `${object.group.id}` }, ex.namespaces),
  );
  return deleteCollections(ex, selections, ex.job.waitForDeletion);
}

export function* collectGarbage(ex: Executor): Process {
  const labels = { [LABEL.job]: ex.job.name };
  for (const object of ex.job.objects) {
    yield* ex.limiter.wait();
    yield* deleteCollections(ex, collectionsOf(ex, object, labels, []));
  }
  const namespaces = yield* ex.tool.list(ex.typed, select(builtIn('namespaces'), labels));
  const kinds = ex.job.objects.map(({ kind }) => kind).filter((kind) => kind.isNamespaced);
  for (const { meta } of ex.plan.deletesByKind ? (namespaces ?? []) : []) {
    yield* deleteCollections(
      ex,
      kinds.map((kind) => select(kind, labels, meta.name)),
    );
  }
  yield* deleteNamespaces(ex, labels);
}
