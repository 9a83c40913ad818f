/** The limits of kube-controller-manager: workers, and the batching of endpoint updates. */
import { flagRemedy, flagsOf, type Limit, SYNC_FLAGS } from '../../spec/limits/index.ts';

const OWNER = 'kube-controller-manager';

/** Work queues whose key in `SYNC_FLAGS` or whose client has another name than the queue. */
const QUEUES: Readonly<Record<string, { readonly workers: string; readonly client: string }>> = {
  garbage_collector_attempt_to_delete: { workers: 'gc', client: 'generic-garbage-collector' },
  garbage_collector_attempt_to_orphan: { workers: 'gc', client: 'generic-garbage-collector' },
  horizontalpodautoscaler: {
    workers: 'horizontal-pod-autoscaler',
    client: 'horizontal-pod-autoscaler',
  },
  resourcequota_primary: { workers: 'resourcequota', client: 'resourcequota' },
  ttl_jobs_to_delete: { workers: 'ttl-after-finished', client: 'ttl-after-finished' },
  claims: { workers: '', client: 'persistent-volume-binder' },
  volumes: { workers: '', client: 'persistent-volume-binder' },
};

/** The client that the workers of a queue make their calls with. */
export function clientOfQueue(queue: string): string {
  return `${OWNER}/${QUEUES[queue]?.client ?? queue}`;
}

/** The name of a queue's controller if `--controllers` disables it. */
export function disabledController(disabled: readonly string[], queue: string): string | undefined {
  const plain = (name: string): string => name.replace(/[-_]/g, '');
  return disabled.find((name) => plain(queue).startsWith(plain(name).replace(/controller$/, '')));
}

export const controllerLimits = {
  /** `names` has work queues, and `size` the workers of the first. */
  workers: {
    nature: 'queue',
    lift: ({ names: [queue], size }) => {
      const flag = SYNC_FLAGS[QUEUES[queue]?.workers ?? queue];
      // A busy controller merges updates, so its backlog understates the workers that it needs.
      return flag === undefined ? null : flagRemedy(OWNER, size, { [flag]: 10 * size });
    },
  },
  /** `names` has controllers, as `--controllers` names them. */
  'disabled-controller': {
    nature: 'stop',
    lift: ({ scenario, names }) => {
      const kubernetes = scenario.kubernetes!;
      const off = kubernetes.controllerManager.disabledControllers.filter(
        (name) => !names.includes(name),
      );
      // `*` leaves out the controllers that are off by default, such as kubeadm's bootstrapsigner.
      const { controllers = '' } = flagsOf(kubernetes, OWNER);
      const on = controllers.split(',').filter((name) => /^\w/.test(name));
      const to = ['*', ...on, ...off.map((name) => `-${name}`)].join();
      const { set } = flagRemedy(OWNER, '', { controllers: `"${to}"` });
      return { ...flagRemedy(OWNER, '', { controllers: to }), from: null, set };
    },
  },
  'endpoint-batching': {
    nature: 'delay',
    usualNs: 0,
    lift: ({ scenario }) => {
      const from = `${scenario.kubernetes!.controllerManager.endpointUpdatesBatchPeriodNs / 1e9}s`;
      return flagRemedy(OWNER, from, { 'endpointslice-updates-batch-period': '0s' });
    },
  },
} as const satisfies Record<string, Limit>;
