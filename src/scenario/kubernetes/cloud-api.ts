/** Converts the limits and latencies of a cloud API to model input. */

import type { CloudApiScenario } from '../../../spec/scenario/index.ts';
import type { cloudFields } from '../fields/kubernetes.ts';
import type { ValueOf } from '../schema/field.ts';

export function cloudApiOf(v: ValueOf<typeof cloudFields>): CloudApiScenario {
  return {
    apiQps: v.apiQps,
    apiBurst: v.apiBurst,
    describeLatency: v.describe.spec,
    routeLatency: v.route.spec,
    loadBalancerLatency: v.loadBalancer.spec,
    loadBalancerHostsLatency: v.loadBalancerHosts.spec,
    instanceBoot: v.boot.spec,
    volumeProvision: v.provision.spec,
    volumeAttach: v.attach.spec,
    volumeAttachQps: v.attachQps,
  };
}
