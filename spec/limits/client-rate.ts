/** Where a component's client rate limit is set: in its flags, or in its configuration file. */
import type { KubernetesScenario } from '../scenario/index.ts';
import { type FlagOwner, flagRemedy, flagsOf, type Remedy, sectionOf } from './limit.ts';

/** A scheduler with --config ignores --kube-api-qps and --kube-api-burst, as its --help says. */
function hasSchedulerFile(kubernetes: KubernetesScenario): boolean {
  const flags = flagsOf(kubernetes, 'kube-scheduler');
  if ('config' in flags) return true;
  if ('kube-api-qps' in flags || 'kube-api-burst' in flags) return false;
  // Only a file can change these defaults.
  const { qps, burst, percentageOfNodesToScore, parallelism } = kubernetes.scheduler;
  const { profiles = [] } = Object(Object(kubernetes.written.kubeScheduler).config);
  const isDefault = qps === 50 && burst === 100 && percentageOfNodesToScore === 0;
  return !isDefault || parallelism !== 16 || profiles.length > 0;
}

export function clientRateRemedy(
  kubernetes: KubernetesScenario,
  owner: FlagOwner,
  from: number,
  qps: number,
  burst = 2 * qps,
): Remedy {
  if (owner !== 'kube-scheduler' || !hasSchedulerFile(kubernetes))
    return flagRemedy(owner, from, { 'kube-api-qps': qps, 'kube-api-burst': burst });
  const fields = Object.entries({ 'clientConnection.qps': qps, 'clientConnection.burst': burst });
  return {
    setting: `clientConnection.qps of ${owner}`,
    from,
    to: qps,
    unit: '1',
    set: fields.map(([name, value]) => `${sectionOf(owner)}.config.${name}=${value}`),
    real: fields.map(([name, to]) => ({ component: owner, place: 'config', name, value: `${to}` })),
  };
}
