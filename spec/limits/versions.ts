/**
 * Which Kubernetes versions have a flag, a feature gate or a proxy mode. Up to 1.34, the source is
 * what the binaries accept, which tests/diagnosis/real-binaries.test.ts checks.
 */

/** The minor versions that are modelled. A later one is simulated as the last. */
export const MODELLED_MINORS = { first: 28, last: 37 } as const;

/** The first minor version of flags that 1.28 lacks. 35 stands for an unknown one after 1.34. */
const FLAGS_SINCE: Readonly<Record<number, string>> = {
  29: 'allow-metric-labels-manifest authentication-config authorization-config',
  30: 'disable-force-detach-on-timeout log-text-info-buffer-size log-text-split-stream',
  31: 'disable-http2-serving emulated-version storage-initialization-timeout',
  32: 'concurrent-daemonset-syncs requestheader-uid-headers service-account-signing-endpoint',
  33: 'emulation-forward-compatible runtime-config-emulation-forward-compatible',
  34: `coordinated-leadership-lease-duration coordinated-leadership-renew-deadline
    coordinated-leadership-retry-period`,
  35: `concurrent-device-taint-eviction-syncs concurrent-disruption-syncs
    controller-shutdown-timeout min-compatibility-version`,
  // kubernetes#134701 added the first.
  36: 'concurrent-resourceclaim-syncs tls-curve-preferences',
};

/** The last minor version of flags that were removed. */
const FLAGS_UNTIL: Readonly<Record<number, string>> = {
  30: `horizontal-pod-autoscaler-downscale-delay horizontal-pod-autoscaler-upscale-delay
    volume-host-allow-local-loopback volume-host-cidr-denylist`,
};

/** Only kube-apiserver's clients have these flags. */
const CLIENT_FLAGS =
  /^(leader-elect.*|(\w+-)?kubeconfig|master|authentication-(skip|tolerate)-lookup.*|authorization-always-allow-paths)$/;

/** The gates that a model reads. A component refuses to start with a gate that it does not know. */
const GATES_SINCE: Readonly<Record<number, string>> = {
  31: 'WatchCacheInitializationPostStartHook',
  34: 'SizeBasedListCostEstimate',
};

/** kube-proxy's nftables mode is behind an alpha gate from the first, and on from the second. */
export const NFTABLES_SINCE = { alpha: 29, beta: 31 } as const;

/** From this version, the kubelet relists a pod when it has started it (PLEGOnDemandRelist). */
export const ON_DEMAND_RELIST_SINCE = 36;

function minorIn(table: Readonly<Record<number, string>>, name: string, usual: number): number {
  const found = Object.entries(table).find(([, names]) => names.split(/\s+/).includes(name));
  return found === undefined ? usual : Number(found[0]);
}

/** Whether a component has, in this minor version, a flag that the scenario format accepts. */
export function hasFlag(component: string, flag: string, minor: number): boolean {
  if (component === 'kube-apiserver' && CLIENT_FLAGS.test(flag)) return false;
  return minor >= minorIn(FLAGS_SINCE, flag, 0) && minor <= minorIn(FLAGS_UNTIL, flag, Infinity);
}

export function hasGate(gate: string, minor: number): boolean {
  return minor >= minorIn(GATES_SINCE, gate, 0);
}
