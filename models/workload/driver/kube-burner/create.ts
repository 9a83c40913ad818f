/** kube-burner's create job (pkg/burner/create.go). */
import { groupsBy, NS_PER_S, type Process } from '../../../../engine/core/index.ts';
import type { BurnerObject, ObjectDraft } from '../../../../spec/scenario/index.ts';
import { isSuccess, WaitGroup } from '../../../client-go/index.ts';
import { statusOf } from '../driver.ts';
import { collectGroup } from './cleanup.ts';
import { type Executor, instanceOf, LABEL, retriesWithin, select } from './executor.ts';
import { waitForObjects, waitInNamespaces } from './waits.ts';

const VERIFIED_PAGE = 500;

export function* createObject(ex: Executor, draft: ObjectDraft, namespace: string): Process {
  const result = yield* ex.tool.create(ex.dynamic, draft, namespace, ex.retries);
  if (result.code === 409 && !ex.takenNames.has(draft.kind.kind))
    ex.takenNames.set(draft.kind.kind, `${namespace && `${namespace}/`}${draft.name}`);
  if (isSuccess(result) || result.code === 409) return;
  ex.fail(
    `the creation of ${draft.kind.kind} ${namespace && `${namespace}/`}${draft.name} got ${statusOf(result)}`,
  );
}

/** Returns when all replicas are rendered. `requests` waits for the responses. */
function* createReplicas(
  ex: Executor,
  object: BurnerObject,
  iteration: number,
  requests: WaitGroup,
): Process {
  const { tool } = ex;
  const documents = ex.job.objects.filter(
    ({ template }) => template?.file === object.template?.file,
  ).length;
  function* render(replica: number): Process {
    const drafts = yield* tool.objects(instanceOf(object, iteration, replica), {
      ...ex.labels,
      [LABEL.index]: `${ex.job.objects.indexOf(object)}`,
      [LABEL.iteration]: `${iteration}`,
      [LABEL.replica]: `${replica}`,
      [LABEL.group]: `${object.group.id}`,
    });
    const draft =
      drafts[object.document] ??
      (yield* tool.abort(`${object.template?.file} has fewer objects in iteration ${iteration}`));
    if (drafts.length > documents) {
      const reason = 'the first iteration renders fewer, and decides how many are created';
      tool.log.skip('field', `later documents of ${object.template?.file}`, reason);
    }
    if (draft.namespace !== '') {
      const named = ex.namedNamespaces.get(object) ?? new Set();
      ex.namedNamespaces.set(object, named.add(draft.namespace));
    }
    tool.driver.spawn(
      createObject(ex, draft, draft.namespace || ex.namespaceOf(iteration)),
      requests,
    );
  }
  if (object.runOnce ? iteration > 0 : iteration % object.repeatEvery !== 0) return;
  const renders = new WaitGroup();
  for (let replica = 1; replica <= object.replicas; replica++) {
    yield* ex.limiter.wait();
    tool.driver.spawn(render(replica), renders);
  }
  yield renders;
}

function* iterate(
  ex: Executor,
  objects: readonly BurnerObject[],
  iterations: readonly number[],
  waitsForEach: boolean,
): Process {
  const { job } = ex;
  const requests = new WaitGroup();
  let awaited: string | undefined;
  for (const iteration of iterations) {
    const namespace = ex.namespaceOf(iteration);
    yield* ex.createNamespace(namespace);
    for (const object of objects) yield* createReplicas(ex, object, iteration, requests);
    if (waitsForEach && (!job.namespacedIterations || namespace !== awaited)) {
      yield requests;
      yield* waitForObjects(ex, namespace);
      awaited = namespace;
    }
    // The other half is for the waits that follow.
    ex.advance(objects.length / job.objects.length / iterations.length / 2 || 0);
    if (job.iterationDelayNs > 0) yield job.iterationDelayNs;
  }
  yield requests;
}

/** Runs the iterations from `from` to before `to`, and waits for their objects. */
export function* createIterations(ex: Executor, from: number, to: number): Process {
  const { objects, podWait, waitWhenFinished, preCreateNamespaces } = ex.job;
  const iterations = Array.from({ length: to - from }, (_, i) => from + i);
  const namespaces = [...new Set(iterations.map((iteration) => ex.namespaceOf(iteration)))];
  const isGrouped = objects.some(({ group }) => group.id > 0);
  for (const name of isGrouped || preCreateNamespaces ? namespaces : [])
    yield* ex.createNamespace(name);
  if (!isGrouped) {
    yield* iterate(ex, objects, iterations, podWait && !waitWhenFinished);
    if (waitWhenFinished) yield* waitInNamespaces(ex, namespaces);
    return;
  }
  const ordered = [...objects].sort((a, b) => a.group.id - b.group.id);
  for (const members of groupsBy(ordered, ({ group }) => `${group.id}`)) {
    yield* iterate(ex, members, iterations, false);
    for (const name of podWait || waitWhenFinished ? namespaces : [])
      yield* waitForObjects(ex, name, members);
    yield Math.max(...members.map(({ group }) => group.pauseBeforeNs));
    const collected = members.filter(({ group }) => group.gc);
    if (collected.length === 0) continue;
    yield* collectGroup(ex, collected);
    yield Math.max(...members.map(({ group }) => group.pauseAfterNs));
  }
}

/** Counts the objects of each template. */
export function* verify(ex: Executor, iterations: number): Process {
  const { objects, verifyObjects, errorOnVerify } = ex.job;
  const options = { limit: VERIFIED_PAGE, retries: retriesWithin(60 * NS_PER_S) };
  for (const [index, object] of objects.entries()) {
    if (!verifyObjects || object.group.gc) continue;
    const selection = select(object.kind, { ...ex.labels, [LABEL.index]: `${index}` });
    const found = (yield* ex.tool.list(ex.dynamic, selection, options))?.length ?? 0;
    const wanted =
      object.replicas * (object.runOnce ? 1 : Math.ceil(iterations / object.repeatEvery));
    if (found === wanted || !errorOnVerify || object.hasTemplatedKind) continue;
    const taken = ex.takenNames.get(object.kind.kind);
    if (taken !== undefined) {
      const text = `several ${object.kind.kind} objects have the name ${taken}`;
      ex.tool.log.blame({ kind: 'files', text });
    }
    ex.fail(`verification found ${found} of ${wanted} ${object.kind.kind} objects`);
  }
}
