/** The limits of the network: distance, bandwidth and loss. */
import { mean } from '../../engine/dist/index.ts';
import { bytesValue, type Limit, type Remedy } from '../../spec/limits/index.ts';
import type { NetworkScenario } from '../../spec/scenario/index.ts';

/** A round trip between the zones of one region. */
const NEAR_NS = 1e6;
/** Beyond this round trip, hosts are in different regions. */
const RTT_USUAL_NS = 10e6;

const ENDS = { peerRtt: 'etcd members', clientRtt: 'clients and servers' } as const;
const NAMED_MAX = 3;

function namesText(names: readonly string[]): string {
  const more = names.length - NAMED_MAX;
  return [...names.slice(0, NAMED_MAX), ...(more > 0 ? [`${more} more pairs`] : [])].join(
    ', and between ',
  );
}

/** Shortens default round trips, and that of every pair which is further apart than zones. */
function nearer(network: NetworkScenario, fields: readonly (keyof typeof ENDS)[]): Remedy | null {
  const far = [
    ...fields.map((field) => ({
      path: `network.${field}`,
      rttNs: mean(network[field]),
      ends: `${ENDS[field]} (${field})`,
    })),
    ...network.pairs.map(({ rtt, between }, i) => ({
      path: `network.pairs.${i}.rtt`,
      rttNs: mean(rtt),
      ends: between.join(' and '),
    })),
  ].filter(({ rttNs }) => rttNs > 2 * NEAR_NS);
  if (far.length === 0) return null;
  return {
    setting: `the round trip between ${namesText(far.map(({ ends }) => ends))}`,
    from: Math.max(...far.map(({ rttNs }) => rttNs)) / 1e9,
    to: NEAR_NS / 1e9,
    unit: 's',
    set: far.map(({ path }) => `${path}=${NEAR_NS / 1e6}ms`),
  };
}

/** The ends of the links that lose packets; '' if the whole network does, and null if none does. */
export function lossyLink({ lossProbability, pairs }: NetworkScenario): string | null {
  if (lossProbability > 0) return '';
  const lossy = pairs.filter((pair) => pair.lossProbability > 0);
  return namesText(lossy.map(({ between }) => between.join(' and '))) || null;
}

export const networkLimits = {
  'peer-latency': {
    isHardware: true,
    nature: 'delay',
    usualNs: RTT_USUAL_NS,
    lift: ({ scenario }) => nearer(scenario.network, ['peerRtt']),
  },
  'client-latency': {
    isHardware: true,
    nature: 'delay',
    usualNs: RTT_USUAL_NS,
    // An API server is a client of etcd, and reaches other hosts as the members do.
    lift: ({ scenario: { network, kubernetes } }) =>
      nearer(network, kubernetes === null ? ['clientRtt'] : ['clientRtt', 'peerRtt']),
  },
  'network-bandwidth': {
    isHardware: true,
    nature: 'queue',
    lift: ({ scenario: { network }, factor }) => {
      const links = [network, ...network.pairs].map(({ bandwidthBytesPerSecond }, i) => ({
        path: i === 0 ? 'network' : `network.pairs.${i - 1}`,
        rate: bandwidthBytesPerSecond,
      }));
      const from = Math.min(...links.map(({ rate }) => rate));
      const to = Math.ceil(from * factor);
      const set = links
        .filter(({ rate }) => rate < to)
        .map(({ path }) => `${path}.bandwidth=${bytesValue(to)}/s`);
      return { setting: 'the network bandwidth', from, to, unit: 'bytes/s', set };
    },
  },
  'packet-loss': {
    nature: 'delay',
    usualNs: 0,
    lift: ({ scenario: { network } }) => {
      const losses = [network, ...network.pairs].map(({ lossProbability }) => lossProbability);
      const set = losses.flatMap((loss, i) =>
        loss === 0 ? [] : `network${i === 0 ? '' : `.pairs.${i - 1}`}.loss=0%`,
      );
      const from = `${Number((100 * Math.max(...losses)).toPrecision(3))} %`;
      const link = lossyLink(network);
      return {
        setting: `packet loss${link ? ` between ${link}` : ''}`,
        from,
        to: '0 %',
        unit: '1',
        set,
      };
    },
  },
} as const satisfies Record<string, Limit>;
