/** Warns of settings that the real components of the scenario's version would refuse or ignore. */
import { flagsOf, hasFlag, hasGate, NFTABLES_SINCE } from '../../../spec/limits/index.ts';
import { minorVersion } from '../../../spec/objects/index.ts';
import type { KubernetesScenario, Scenario } from '../../../spec/scenario/index.ts';
import type { RunWarning } from '../../run/index.ts';

const COMPONENTS = [
  'kube-apiserver',
  'kube-controller-manager',
  'kube-scheduler',
  'cloud-controller-manager',
] as const;

function lacking(kubernetes: KubernetesScenario): string[] {
  const minor = minorVersion(kubernetes.version);
  const flags = COMPONENTS.flatMap((component) =>
    Object.keys(flagsOf(kubernetes, component))
      .filter((flag) => !hasFlag(component, flag, minor))
      .map((flag) => `${component} --${flag}`),
  );
  const gates = Object.keys(kubernetes.apiServer.featureGates)
    .filter((gate) => !hasGate(gate, minor))
    .map((gate) => `the feature gate ${gate}`);
  const hasNftables = kubernetes.nodeGroups.some(({ kubeProxy }) => kubeProxy.mode === 'nftables');
  const unless = minor < NFTABLES_SINCE.alpha ? '' : ' without the alpha gate NFTablesProxyMode';
  const modes =
    hasNftables && minor < NFTABLES_SINCE.beta ? [`the proxy mode nftables${unless}`] : [];
  return [...flags, ...gates, ...modes];
}

export function versionWarnings({ kubernetes }: Scenario): RunWarning[] {
  if (kubernetes === null) return [];
  const warnings: RunWarning[] = [];
  const missing = lacking(kubernetes);
  if (missing.length > 0) {
    warnings.push({
      code: 'not-in-version',
      message: `Kubernetes ${kubernetes.version} lacks ${missing.join(', ')}.`,
      hint: 'The real component would not start. Remove the setting, or change kubernetes.version.',
      clause: `Kubernetes ${kubernetes.version} would refuse these settings`,
    });
  }
  const flags = flagsOf(kubernetes, 'kube-scheduler');
  const ignored = ['kube-api-qps', 'kube-api-burst'].filter((flag) => flag in flags);
  if ('config' in flags && ignored.length > 0) {
    warnings.push({
      code: 'overridden-flag',
      message: `kube-scheduler ignores --${ignored.join(' and --')} beside --config, and so does the simulation.`,
      hint: 'Set kubeScheduler.config.clientConnection instead.',
    });
  }
  return warnings;
}
