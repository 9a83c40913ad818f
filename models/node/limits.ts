/** The limits of a node: its runtime, image pulls, network plugin, kubelet and kube-proxy. */
import { mean } from '../../engine/dist/index.ts';
import type { WaitPlace } from '../../engine/metrics/index.ts';
import {
  type Binding,
  bytesValue,
  generous,
  type Limit,
  NFTABLES_SINCE,
  nodeSetting,
  ON_DEMAND_RELIST_SINCE,
  pathStep,
  type Remedy,
} from '../../spec/limits/index.ts';
import { minorVersion } from '../../spec/objects/index.ts';
import type { NodeGroupScenario } from '../../spec/scenario/index.ts';

/** The limit of a resource named `nodes/GROUP/...`. Its name is that of the group. */
export function nodeLimit(kind: keyof typeof nodeLimits, resource: string): WaitPlace {
  return { kind, name: resource.split('/').slice(1, -1).join('/') };
}

type Change = Omit<Remedy, 'set'> & { readonly fields: readonly string[] };

/** Applies a change to the groups in `names`, or to all groups if it names none. */
function inGroups(
  change: (group: NodeGroupScenario, factor: number, minor: number) => Change | null,
): Limit['lift'] {
  return ({ scenario, names, factor }: Binding): Remedy | null => {
    const { nodeGroups: all, version } = scenario.kubernetes!;
    const named = all.filter(({ name }) => names.includes(name));
    const changes = (named.length > 0 ? named : all).flatMap((group) => {
      const one = change(group, factor, minorVersion(version));
      return one === null ? [] : [{ one, group }];
    });
    if (changes.length === 0) return null;
    const { fields, ...first } = changes[0].one;
    const set = changes.flatMap(({ one, group }) =>
      one.fields.map((field) => `kubernetes.nodeGroups${pathStep(group.name)}.${field}`),
    );
    const real = fields.flatMap((assignment) => {
      const [path, value] = assignment.split('=');
      return nodeSetting(path, value, changes[0].group);
    });
    return { ...first, set, ...(real.length > 0 && { real }) };
  };
}

/** A change of one field. `suffix` is the unit of its value in a scenario. */
function field(setting: string, path: string, from: number, to: number, suffix = ''): Change {
  const unit = ({ '': '1', s: 's', '/s': '1/s', 'B/s': 'bytes/s' } as const)[suffix] ?? '1';
  return {
    setting,
    from,
    to,
    unit,
    fields: [`${path}=${suffix === 'B/s' ? `${bytesValue(to)}/s` : to + suffix}`],
  };
}

/** Runtime operations of more than a second are not usual; the defaults are 0.2 s or less. */
const OPERATION_USUAL_NS = 1e9;

function fasterRuntime({ runtime, networkPlugin }: NodeGroupScenario): Change | null {
  const steps = [
    ...(['sandbox', 'cni', 'create', 'start'] as const).map(
      (name) => [`runtime.${name}`, mean(runtime[name])] as const,
    ),
    [
      'networkPlugin.processing',
      networkPlugin === undefined ? 0 : mean(networkPlugin.processing),
    ] as const,
  ];
  const [[path, fromNs]] = steps.sort((a, b) => b[1] - a[1]);
  return fromNs < OPERATION_USUAL_NS / 2
    ? null
    : field(`the time of ${path}`, path, fromNs / 1e9, 0.2, 's');
}

function moreParallelPulls({ kubelet }: NodeGroupScenario, factor: number): Change | null {
  const { serializeImagePulls, maxParallelImagePulls: from } = kubelet;
  if (!serializeImagePulls) {
    const setting = 'maxParallelImagePulls of the kubelet';
    return from === 0
      ? null
      : field(setting, 'kubelet.maxParallelImagePulls', from, generous(from, factor));
  }
  const fields = ['kubelet.serializeImagePulls=false'];
  return {
    setting: 'serializeImagePulls of the kubelet',
    from: 'true',
    to: 'false',
    unit: '1',
    fields,
  };
}

/** Speeds up the slowest step of a pull that waits for nothing else. */
function fasterPulls({ runtime }: NodeGroupScenario, factor: number): Change {
  const latencyNs = mean(runtime.registryLatency);
  if (latencyNs > OPERATION_USUAL_NS / 2) {
    return field(
      'the latency of the registry',
      'runtime.registryLatency',
      latencyNs / 1e9,
      0.05,
      's',
    );
  }
  const rates = Object.entries({
    layerBandwidth: runtime.layerBytesPerSecond,
    nodeBandwidth: runtime.nodeBytesPerSecond,
    unpackBandwidth: runtime.unpackBytesPerSecond,
  }).sort((a, b) => a[1] - b[1]);
  const [[name, from]] = rates;
  const to = Math.ceil(from * factor);
  const fields = rates
    .filter(([, rate]) => rate < to)
    .map(([one]) => `runtime.${one}=${bytesValue(to)}/s`);
  return { setting: `runtime.${name} (or use smaller images)`, from, to, unit: 'bytes/s', fields };
}

function higherCniRate(
  { networkPlugin: plugin }: NodeGroupScenario,
  factor: number,
): Change | null {
  if (plugin === undefined) return null;
  const parallel = field(
    "the network plugin's parallel requests",
    'networkPlugin.parallelRequests',
    plugin.parallelRequests,
    generous(plugin.parallelRequests, factor),
  );
  const from = plugin.ratePerSecond;
  if (from === Infinity) return parallel;
  const rate = field(
    "the network plugin's rate limit",
    'networkPlugin.rateLimit',
    from,
    Math.max(5, generous(from, factor)),
    '/s',
  );
  return plugin.parallelRequests === 0
    ? rate
    : { ...rate, fields: [...rate.fields, ...parallel.fields] };
}

function newerKubelet({ scenario }: Binding): Remedy | null {
  const { version: from } = scenario.kubernetes!;
  if (minorVersion(from) >= ON_DEMAND_RELIST_SINCE) return null;
  const to = `1.${ON_DEMAND_RELIST_SINCE}`;
  const steps = ['Its kubelet relists a pod at once. Upgrade one minor version at a time.'];
  const set = [`kubernetes.version=${to}`];
  return { setting: 'the Kubernetes version', from, to, unit: '1', set, steps };
}

/** kubernetes#122697 returned the gate to alpha. A newer kubelet does not need it. */
const eventedPleg = inGroups(({ kubelet }) => {
  if (kubelet.eventedPleg || kubelet.onDemandRelist) return null;
  return {
    setting: 'the feature gate EventedPLEG',
    from: 'false',
    to: 'true',
    unit: '1',
    fields: ['kubelet.eventedPLEG=true'],
    caveat: 'This gate is alpha, and has kept static pods from starting (kubernetes#122697).',
  };
});

function fasterProxy({ kubeProxy }: NodeGroupScenario, _: number, minor: number): Change | null {
  const { minSyncPeriodNs, mode } = kubeProxy;
  if (minSyncPeriodNs > 1e9) {
    const from = minSyncPeriodNs / 1e9;
    return field('minSyncPeriod of kube-proxy', 'kubeProxy.minSyncPeriod', from, 1, 's');
  }
  if (mode !== 'iptables') return null;
  const to = minor >= NFTABLES_SINCE.beta ? 'nftables' : 'ipvs';
  return {
    setting: 'the mode of kube-proxy',
    from: mode,
    to,
    unit: '1',
    fields: [`kubeProxy.mode=${to}`],
    steps: [`Check first that the kernel and the network plugin support ${to}.`],
  };
}

export const nodeLimits = {
  'runtime-slots': {
    nature: 'queue',
    lift: inGroups(({ runtime: { parallelism }, capacity }, factor) => {
      const cores = capacity.cpuMilli / 1000;
      return parallelism > 0 && parallelism < 2 * cores
        ? field(
            "the runtime's parallel operations",
            'runtime.parallelism',
            parallelism,
            generous(parallelism, factor),
          )
        : field('the cores of each node', 'cpu', cores, Math.ceil(cores * Math.min(4, factor)));
    }),
  },
  'runtime-latency': {
    nature: 'delay',
    usualNs: OPERATION_USUAL_NS,
    lift: inGroups(fasterRuntime),
  },
  'image-pulls': { nature: 'queue', lift: inGroups(moreParallelPulls) },
  'image-download': { nature: 'delay', usualNs: 30e9, lift: inGroups(fasterPulls) },
  'pull-rate-limit': {
    nature: 'stop',
    lift: inGroups(({ kubelet: { registryQps: from, registryBurst } }) => {
      const to = Math.max(20, Math.ceil(4 * from));
      const qps = field('registryPullQPS of the kubelet', 'kubelet.registryPullQPS', from, to);
      return {
        ...qps,
        fields: [...qps.fields, `kubelet.registryBurst=${Math.max(2 * to, registryBurst)}`],
      };
    }),
  },
  registry: {
    nature: 'queue',
    lift: inGroups(({ runtime: { registryBytesPerSecond: from } }, factor) =>
      from === Infinity
        ? null
        : field(
            'the bandwidth of the registry',
            'runtime.registryBandwidth',
            from,
            generous(from, factor),
            'B/s',
          ),
    ),
  },
  'cni-rate-limit': { nature: 'queue', lift: inGroups(higherCniRate) },
  'cni-addresses': {
    nature: 'queue',
    lift: inGroups(({ networkPlugin, kubelet }) => {
      const from = networkPlugin?.addresses?.warm;
      if (from === undefined) return null;
      const to = Math.min(kubelet.maxPods, Math.max(30, 4 * from));
      return field('the warm IP addresses of each node', 'networkPlugin.addresses.warm', from, to);
    }),
  },
  /** The daemon of the network plugin needs memory for each request in flight. */
  'cni-memory': {
    nature: 'stop',
    lift: inGroups(({ networkPlugin }) => {
      if (networkPlugin === undefined) return null;
      const from = networkPlugin.parallelRequests;
      const to = from === 0 ? 4 : Math.max(1, Math.floor(from / 2));
      const change = field(
        "the network plugin's parallel requests",
        'networkPlugin.parallelRequests',
        from,
        to,
      );
      return { ...change, from: from || 'unlimited' };
    }),
  },
  /** The kubelet notices a started container at its next relist, within a second. */
  'pleg-relist': {
    nature: 'delay',
    usualNs: 2e9,
    lift: newerKubelet,
    others: (binding) => [eventedPleg(binding)],
  },
  'proxy-sync': { nature: 'delay', usualNs: 0, lift: inGroups(fasterProxy) },
} as const satisfies Record<string, Limit>;
