/** The limits of an API client: its rate limiter, and the deadlines of its leader election. */
import {
  type Binding,
  type FlagOwner,
  flagOwnerOf,
  flagRemedy,
  generous,
  type Limit,
  pathStep,
  type Remedy,
} from '../../spec/limits/index.ts';
import type { KubernetesScenario } from '../../spec/scenario/index.ts';

/** The least rate that a remedy proposes; it is the default of kube-scheduler and the kubelet. */
const QPS_MIN = 50;

function componentOf(kubernetes: KubernetesScenario, owner: FlagOwner | undefined) {
  if (owner === 'kube-scheduler') return kubernetes.scheduler;
  if (owner === 'kube-controller-manager') return kubernetes.controllerManager;
  return owner === 'cloud-controller-manager' ? kubernetes.cloud : null;
}

/** `names` has clients: 'kube-controller-manager/job', 'kubelet', 'load/NAME', ... */
function higherRate({ scenario, names: [client], factor }: Binding): Remedy | null {
  const kubernetes = scenario.kubernetes!;
  const raised = (qps: number): number => Math.max(QPS_MIN, generous(qps, factor));
  const owner = flagOwnerOf(client);
  const component = componentOf(kubernetes, owner);
  if (owner !== undefined && component !== null) {
    const to = raised(component.qps);
    const burst = Math.max(component.burst, 2 * to);
    return flagRemedy(owner, component.qps, { 'kube-api-qps': to, 'kube-api-burst': burst });
  }
  const load = kubernetes.load.find(({ name }) => client === `load/${name}`);
  if (load !== undefined) {
    const to = raised(load.qps);
    const set = [`kubernetes.load${pathStep(load.name)}.qps=${to}`];
    return { setting: `the client's QPS of "${load.name}"`, from: load.qps, to, unit: '1', set };
  }
  if (client !== 'kubelet') return null;
  const from = Math.min(...kubernetes.nodeGroups.map(({ kubelet }) => kubelet.qps));
  const to = raised(from);
  const set = kubernetes.nodeGroups
    .filter(({ kubelet }) => kubelet.qps < to)
    .map(({ name }) => `kubernetes.nodeGroups${pathStep(name)}.kubelet.kubeAPIQPS=${to}`);
  return { setting: 'kubeAPIQPS of the kubelet', from, to, unit: '1', set };
}

/** `names` has processes that lost their lease. */
function longerLease({ scenario, names: [process] }: Binding): Remedy | null {
  const owner = flagOwnerOf(process);
  const election = componentOf(scenario.kubernetes!, owner)?.leaderElection;
  if (owner === undefined || election === undefined) return null;
  const seconds = Math.max(10, Math.ceil((4 * election.renewDeadlineNs) / 1e9));
  return flagRemedy(owner, `${election.renewDeadlineNs / 1e9}s`, {
    'leader-elect-renew-deadline': `${seconds}s`,
    'leader-elect-lease-duration': `${Math.ceil(1.5 * seconds)}s`,
  });
}

export const clientLimits = {
  'rate-limit': { nature: 'queue', lift: higherRate },
  'leader-lease': { nature: 'stop', lift: longerLease },
} as const satisfies Record<string, Limit>;
