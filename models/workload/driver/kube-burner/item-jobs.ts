/** kube-burner's patch, read and delete jobs: one request for each object that a list returns. */
import { NS_PER_S, type Process } from '../../../../engine/core/index.ts';
import type { ApiCall, KubeObject } from '../../../../spec/objects/index.ts';
import type { BurnerObject } from '../../../../spec/scenario/index.ts';
import { isSuccess, WaitGroup } from '../../../client-go/index.ts';
import { statusOf, type Task } from '../driver.ts';
import { type Executor, instanceOf, select } from './executor.ts';
import { waitForDeletion, waitForObjects } from './waits.ts';

function* handle(ex: Executor, object: BurnerObject, item: KubeObject, iteration: number): Process {
  const { tool, job } = ex;
  const { resource, meta } = item;
  let call = (): ApiCall => ({
    verb: job.type === 'read' ? 'get' : 'delete',
    resource,
    path: meta.path,
  });
  if (job.type === 'patch') {
    const use = instanceOf(object, iteration, 0);
    const [patch] = yield* tool.patches(use, object.patchType);
    if (patch === undefined) yield* tool.abort(`${use.file} renders no patch`);
    const verb = object.patchType === 'apply' ? 'apply' : 'patch';
    call = () => ({ ...tool.drafts.patchCall(object.kind, item, patch), verb });
  }
  yield* ex.limiter.wait();
  const result = yield* tool.call(ex.dynamic, call);
  if (isSuccess(result) || result.code === 404) return;
  ex.fail(`the ${job.type} of ${object.kind.kind} ${meta.path} got ${statusOf(result)}`);
}

function* itemsOf(ex: Executor, { kind, labelSelector }: BurnerObject): Task<KubeObject[]> {
  const items = yield* ex.tool.list(ex.dynamic, select(kind, labelSelector), {
    retries: ex.retries,
  });
  if (items === null) ex.fail(`no list of ${kind.kind} objects succeeded`);
  else if (items.length === 0)
    ex.tool.log.skip(
      'step',
      `${kind.kind} in ${ex.job.name}`,
      'no object has this kind and these labels',
    );
  return items ?? [];
}

function* runInParallel(ex: Executor): Process {
  const requests = new WaitGroup();
  for (const object of ex.job.objects) {
    const items = yield* itemsOf(ex, object);
    for (let iteration = 0; iteration < ex.job.iterations; iteration++) {
      for (const item of items) ex.tool.driver.spawn(handle(ex, object, item, iteration), requests);
    }
  }
  yield requests;
  yield* waitForObjects(ex, '');
}

export function* runItemJob(ex: Executor): Process {
  const { job, tool } = ex;
  if (!job.isSequential) return yield* runInParallel(ex);
  for (let iteration = 0; iteration < job.iterations; iteration++) {
    for (const object of job.objects) {
      const items = yield* itemsOf(ex, object);
      yield* tool.driver.all(items.map((item) => handle(ex, object, item, iteration)));
      if (job.objectWait) yield* waitForObjects(ex, '', [object]);
      if (job.type === 'delete' && job.waitForDeletion) {
        yield* waitForDeletion(
          ex,
          ex.dynamic,
          select(object.kind, object.labelSelector),
          2 * NS_PER_S,
        );
      }
      yield job.objectDelayNs;
    }
    if (job.waitWhenFinished) yield* waitForObjects(ex, '');
    yield job.iterationDelayNs;
  }
}
