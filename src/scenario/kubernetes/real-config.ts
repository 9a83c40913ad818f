/**
 * Finds the fields with which a real kubelet, kube-proxy or scheduler does not start. The sources
 * are the packages apis/config/validation of these components.
 */
import { NFTABLES_SINCE } from '../../../spec/limits/index.ts';
import type { KubernetesValue } from '../fields/kubernetes.ts';
import type { NodeGroupValue } from '../fields/kubernetes-nodes.ts';
import type { Checker } from '../reader/checker.ts';

const INT32_MAX = 2_147_483_647;
const KUBELET_INTEGERS = [
  'kubeAPIQPS',
  'kubeAPIBurst',
  'eventRecordQPS',
  'eventBurst',
  'maxPods',
  'maxParallelImagePulls',
  'registryPullQPS',
  'registryBurst',
] as const;

function refuser(component: string, path: string, checker: Checker) {
  return (field: string, expected: string): void =>
    checker.refuse(
      `${path}.${field}`,
      'WT1205',
      `${component} does not start with this value of ${field}`,
      { expected },
    );
}

export function checkNodeConfig(
  { kubelet, kubeProxy, emulator }: NodeGroupValue,
  minor: number,
  path: string,
  checker: Checker,
): void {
  if (emulator === 'kwok') return;
  const ofKubelet = refuser('the kubelet', `${path}.kubelet`, checker);
  for (const field of KUBELET_INTEGERS) {
    const value = kubelet[field] ?? 0;
    if (!Number.isInteger(value)) ofKubelet(field, 'a whole number');
    else if (value > INT32_MAX) ofKubelet(field, `at most ${INT32_MAX}`);
  }
  if (kubelet.serializeImagePulls && kubelet.maxParallelImagePulls > 1)
    ofKubelet('maxParallelImagePulls', 'at most 1, or serializeImagePulls: false');
  const { mode, minSyncPeriod, syncPeriod } = kubeProxy;
  if (mode === 'nftables' && minor < NFTABLES_SINCE.alpha) {
    const message = `kube-proxy 1.${minor} has no mode nftables: it came with 1.${NFTABLES_SINCE.alpha}`;
    const hint = 'use iptables or ipvs, or change kubernetes.version';
    checker.refuse(`${path}.kubeProxy.mode`, 'WT1202', message, { hint });
  }
  if (mode !== 'ebpf' && mode !== 'none' && minSyncPeriod > syncPeriod) {
    const expected = `at most syncPeriod, which is ${syncPeriod / 1e9}s`;
    refuser('kube-proxy', `${path}.kubeProxy`, checker)('minSyncPeriod', expected);
  }
}

export function checkSchedulerConfig(
  config: KubernetesValue['kubeScheduler']['config'],
  checker: Checker,
): void {
  const refuse = refuser('kube-scheduler', 'kubernetes.kubeScheduler.config', checker);
  const { podInitialBackoffSeconds: initial, podMaxBackoffSeconds: max, profiles } = config;
  if (!Number.isInteger(initial) || initial < 1)
    refuse('podInitialBackoffSeconds', 'a whole number of at least 1');
  else if (!Number.isInteger(max) || max < initial)
    refuse(
      'podMaxBackoffSeconds',
      `a whole number of at least podInitialBackoffSeconds, ${initial}`,
    );
  profiles.forEach(({ schedulerName, weights }, i) => {
    if (profiles.findIndex((other) => other.schedulerName === schedulerName) < i)
      refuse(`profiles[${i}].schedulerName`, 'a name that no other profile has');
    for (const [plugin, weight] of Object.entries(weights)) {
      if (!Number.isInteger(weight)) refuse(`profiles[${i}].weights.${plugin}`, 'a whole number');
    }
  });
}
