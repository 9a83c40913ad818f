/** The changes with which a cluster survives a fault that its defaults do not survive. */
import { flagOwnerOf, pathStep, type Remedy } from '../../../spec/limits/index.ts';
import type { KubernetesScenario, Scenario } from '../../../spec/scenario/index.ts';
import type { FaultCause } from '../diagnosis/cause.ts';
import { canFollow } from './installation.ts';

/** The faults that take a process away. */
const LOSSES: readonly FaultCause['action'][] = ['kill', 'oomKill', 'restart', 'pause'];
/** The fewest etcd members that keep a quorum without one of them. */
const REPLICAS = 3;

/** A webhook that does not respond still holds each request for its timeout. */
function failOpen({ target }: FaultCause, { apiServer }: KubernetesScenario): Remedy[] {
  const webhook = apiServer.webhooks.find(({ name }) => name === target);
  if (webhook?.failurePolicy !== 'Fail' || webhook.kind === 'conversion') return [];
  const path = `kubernetes.kubeAPIServer.webhooks${pathStep(target)}`;
  return [
    {
      ...{ setting: `failurePolicy of the webhook "${target}"`, from: 'Fail', unit: '1' },
      to: 'Ignore, with timeoutSeconds: 1',
      set: [`${path}.failurePolicy=Ignore`, `${path}.timeout=1s`],
      caveat: 'Requests then pass unchecked while the webhook is down or slow.',
    },
  ];
}

function moreHosts({ action, target }: FaultCause, { etcd, kubernetes }: Scenario): Remedy[] {
  const isOneProcess = flagOwnerOf(target) !== undefined && !target.endsWith('/all');
  const from = (kubernetes?.apiServer.replicas ?? etcd.members).length;
  if (!LOSSES.includes(action) || !isOneProcess || from > 1) return [];
  const set = [
    ...(kubernetes ? [`kubernetes.controlPlane.replicas=${REPLICAS}`] : []),
    ...(etcd.members.length < REPLICAS ? [`etcd.members=${REPLICAS}`] : []),
  ];
  const setting = `the number of ${kubernetes ? 'control-plane hosts' : 'etcd members'}`;
  return [{ setting, from, to: REPLICAS, unit: '1', set }];
}

export function toleranceRemedies(fault: FaultCause, scenario: Scenario): Remedy[] {
  const all =
    fault.action === 'webhook' ? failOpen(fault, scenario.kubernetes!) : moreHosts(fault, scenario);
  return all.filter((one) => canFollow(one, scenario));
}
