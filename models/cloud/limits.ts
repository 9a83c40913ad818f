/** The limits of the cloud's API. `names` has kinds of calls, such as 'attachVolume'. */
import { mean } from '../../engine/dist/index.ts';
import { generous, type Limit } from '../../spec/limits/index.ts';
import type { KubernetesScenario } from '../../spec/scenario/index.ts';

const SECTION = 'kubernetes.cloudControllerManager';

/** The field and the resolved member that hold the latency of each slow kind of call. */
const LATENCIES = {
  attachVolume: ['attach', 'volumeAttach'],
  createVolume: ['provision', 'volumeProvision'],
  createRoute: ['route', 'routeLatency'],
  createLoadBalancer: ['loadBalancer', 'loadBalancerLatency'],
} as const;

/** The mean latency of a slow kind of call. Without a cloud, a storage array serves volumes. */
export function cloudLatencyNs({ cloud, storageArray }: KubernetesScenario, call: string): number {
  const [, found] = Object.entries(LATENCIES).find(([name]) => name === call) ?? [];
  return found === undefined ? 0 : mean((cloud ?? storageArray)[found[1]]);
}

export const cloudLimits = {
  'cloud-rate-limit': {
    nature: 'queue',
    lift: ({ scenario, names: [call], factor }) => {
      const { cloud } = scenario.kubernetes!;
      if (cloud === null) return null;
      const [field, from] =
        call === 'attachVolume' ? ['attachQps', cloud.volumeAttachQps] : ['apiQps', cloud.apiQps];
      const to = Math.max(10, generous(from, factor));
      const setting = `the cloud API's quota for ${call}`;
      return { setting, from, to, unit: '1/s', set: [`${SECTION}.${field}=${to}`] };
    },
  },
  'cloud-latency': {
    nature: 'delay',
    usualNs: 60e9,
    lift: ({ scenario, names: [call], factor }) => {
      const { cloud } = scenario.kubernetes!;
      const [, found] = Object.entries(LATENCIES).find(([name]) => name === call) ?? [];
      if (cloud === null || found === undefined) return null;
      const from = cloudLatencyNs(scenario.kubernetes!, call) / 1e9;
      const to = Number((from / factor).toPrecision(2));
      return {
        setting: `the time of the cloud's ${call}`,
        from,
        to,
        unit: 's',
        set: [`${SECTION}.${found[0]}=${to}s`],
      };
    },
  },
} as const satisfies Record<string, Limit>;
