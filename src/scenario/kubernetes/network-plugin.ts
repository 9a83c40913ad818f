/** Resolves the network plugin of a node group: its preset, then the fields that override it. */

import type { NetworkPluginScenario, NodeGroupScenario } from '../../../spec/scenario/index.ts';
import type { NetworkPluginValue } from '../fields/network-plugin.ts';
import type { Checker } from '../reader/checker.ts';

const S = 1e9;
const MIB = 1024 * 1024;

const PLAIN = {
  ratePerSecond: Number.POSITIVE_INFINITY,
  parallelRequests: 0,
  autoAdjustToNs: 0,
  processing: { kind: 'constant', value: 0 },
  connectTimeoutNs: 30 * S,
  idleBytes: 0,
  requestBytes: 0,
} as const;

/** Sources and assumptions: docs/models/network-plugin.md. */
const PRESETS = {
  none: PLAIN,
  cilium: {
    ...PLAIN,
    ratePerSecond: 0.5,
    parallelRequests: 4,
    autoAdjustToNs: 2 * S,
    processing: { kind: 'lognormal', p50: S, p99: 3 * S },
  },
  multus: { ...PLAIN, connectTimeoutNs: 60 * S, idleBytes: 30 * MIB, requestBytes: 3 * MIB },
} as const;

export function networkPluginOf(value: NetworkPluginValue): NetworkPluginScenario {
  const preset = PRESETS[value.preset];
  const { addresses } = value;
  return {
    ratePerSecond: value.rateLimit ?? preset.ratePerSecond,
    burst: value.rateBurst,
    parallelRequests: value.parallelRequests ?? preset.parallelRequests,
    maxWaitNs: value.maxWait,
    autoAdjustToNs: value.autoAdjustTo ?? preset.autoAdjustToNs,
    processing: value.processing?.spec ?? preset.processing,
    addresses:
      addresses === undefined
        ? null
        : {
            warm: addresses.warm,
            batch: addresses.batch,
            refill: addresses.refill.spec,
            timeoutNs: addresses.timeout,
          },
    daemonSet: value.daemonSet ?? '',
    connectTimeoutNs: value.connectTimeout ?? preset.connectTimeoutNs,
    idleBytes: value.idleMemory ?? preset.idleBytes,
    requestBytes: value.memoryPerRequest ?? preset.requestBytes,
  };
}

/** The DaemonSet of a plugin must exist, and a plugin that uses memory needs one for its limit. */
export function checkNetworkPlugins(
  groups: readonly NodeGroupScenario[],
  daemonSets: readonly string[],
  checker: Checker,
): void {
  groups.forEach(({ networkPlugin: plugin }, i) => {
    if (plugin === undefined || daemonSets.includes(plugin.daemonSet)) return;
    const path = `kubernetes.nodeGroups[${i}].networkPlugin`;
    const { daemonSet } = plugin;
    if (daemonSet !== '') {
      const hint = 'add it to kubernetes.objects, with one copy';
      const message = `there is no DaemonSet ${daemonSet}`;
      checker.unknown(`${path}.daemonSet`, message, daemonSet, daemonSets, hint);
    } else if (plugin.idleBytes + plugin.requestBytes > 0) {
      checker.at(path, 'WT1109', 'the plugin uses memory, but has no DaemonSet to limit it', {
        hint: 'set daemonSet to the name of a DaemonSet in kubernetes.objects',
      });
    }
  });
}
