/** kube-burner's `preLoadImages`: a DaemonSet pulls a job's images before the first job starts. */
import { NS_PER_S, type Process } from '../../../../engine/core/index.ts';
import {
  type Container,
  type DaemonSet,
  IDLE_BEHAVIOUR,
  metaOf,
  NO_RESOURCES,
  PLAIN_POD_SPEC,
  selectorOf,
} from '../../../../spec/objects/index.ts';
import type { BurnerJob } from '../../../../spec/scenario/index.ts';
import { idleObject } from '../../idle-objects.ts';
import type { Task } from '../driver.ts';
import { deleteNamespaces } from './cleanup.ts';
import { type Executor, instanceOf, LABEL } from './executor.ts';

const NAMESPACE = 'preload-kube-burner';
const BYTES = 3000;

/** One idle container for each image of the job. */
function* pullersOf(ex: Executor): Task<Container[]> {
  const byImage = new Map<string, Container>();
  const idle = { requests: NO_RESOURCES, limits: null, hostPorts: [], behaviour: IDLE_BEHAVIOUR };
  const probes = { readinessProbe: null, livenessProbe: null, startupProbe: null };
  for (const object of ex.job.objects) {
    const drafts = yield* ex.tool.objects(instanceOf(object, 0, 1), null);
    for (const { image } of drafts.flatMap(({ set }) => set?.template?.spec.containers ?? [])) {
      byImage.set(image.name, {
        name: image.name,
        image,
        imagePullPolicy: 'IfNotPresent',
        ...idle,
        ...probes,
      });
    }
  }
  return [...byImage.values()];
}

export function* preloadImages(ex: Executor, preLoad: NonNullable<BurnerJob['preLoad']>): Process {
  const { tool, typed, retries } = ex;
  const containers = yield* pullersOf(ex);
  if (containers.length === 0) return;
  const labels = { [LABEL.job]: 'preload' };
  yield* tool.createNamespace(typed, NAMESPACE, labels, retries);
  const meta = metaOf(tool.driver.world.uids, tool.nowNs, {
    name: 'preload',
    namespace: NAMESPACE,
  });
  const nodeSelector = tool.benchmark.assumesNodeLabels ? {} : preLoad.nodeLabels;
  const spec = { ...PLAIN_POD_SPEC, containers, nodeSelector };
  const blank = idleObject('daemonsets', meta, BYTES, spec) as DaemonSet;
  const template = { labels, spec, bytes: BYTES, hash: 'v1' };
  const set: DaemonSet = {
    ...blank,
    spec: { ...blank.spec, selector: selectorOf(labels), template },
  };
  yield* tool.call(typed, tool.driver.creation(set), retries);
  yield* tool.driver.poll({ intervalNs: 5 * NS_PER_S, timeoutNs: preLoad.periodNs }, function* () {
    const { object } = yield* tool.call(typed, {
      verb: 'get',
      resource: 'daemonsets',
      path: meta.path,
    });
    const { status } = (object ?? set) as DaemonSet;
    return status.observedGeneration > 0 && status.ready >= status.desired;
  });
  yield* deleteNamespaces(ex, labels);
}
