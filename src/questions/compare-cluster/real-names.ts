/** Gives simulated and real series the same labels, so that they can be matched. */
import type { Labels } from '../../../engine/metrics/index.ts';
import { resourceOf } from '../../import/prometheus/resources.ts';

/** The simulator's queue names, and those of kube-controller-manager. */
const QUEUES: ReadonlyMap<string, string> = new Map([
  ['endpointslice', 'endpoint_slice'],
  ['root-ca-cert-publisher', 'root_ca_cert_publisher'],
  ['service-account', 'serviceaccount'],
  ['replicationcontroller', 'replicationmanager'],
]);

export function commonLabels(metric: string, labels: Labels): Labels {
  if (metric.startsWith('workqueue_'))
    return { ...labels, name: QUEUES.get(labels.name) ?? labels.name };
  // Since 1.34 these have `group` and `resource` instead of `type`.
  const { type, ...others } = labels;
  const named =
    metric.startsWith('etcd_request') && type !== undefined
      ? { ...others, resource: type }
      : labels;
  // A scenario need not declare each real custom kind, so they are compared together.
  if (resourceOf(named) === 'customresources') return { ...named, resource: 'customresources' };
  return named.resource === undefined
    ? named
    : { ...named, resource: named.resource.split('.')[0] };
}
