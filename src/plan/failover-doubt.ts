/** Decides whether simulated failovers can change a plan (docs/models/planner.md). */
import { clusterSize } from '../analyze/index.ts';
import { profilesByName } from '../import/index.ts';
import { otherLeaders } from '../run/index.ts';
import { initTemplate, parseScenario, type Scenario } from '../scenario/index.ts';
import type { ClusterDemand } from './demand/demand.ts';
import type { FailoverMode } from './failover.ts';
import { peakOn } from './growth.ts';
import { configuredLimits, hostLimits } from './limits.ts';
import { clusterOf } from './lookups.ts';

/** Above these sizes, `--failover auto` estimates the recovery, because runs take minutes. */
const NODES_MAX = 500;
const PODS_MAX = 15_000;
/** Below this share of every limit, a backlog is gone within twice the time it took to grow. */
const USED_MAX = 2 / 3;
/** An outage adds nothing to the database, and a work queue merges the keys that pile up. */
const UNAFFECTED: readonly string[] = ['etcd size', 'workers'];
const SECTIONS = 'controlPlane etcdPod kubeAPIServer kubeScheduler kubeControllerManager agents';
/** Settings that only size a component. The limits cover them. */
const SIZES = /^(cores|memory|cpuSpeed|zones|(kube-api-)?(qps|burst)|concurrent-.*)$/;

function failoverSettings(scenario: Scenario): string {
  const { written, distribution, operators = [] } = clusterOf(scenario);
  const { members, electionTimeoutNs } = scenario.etcd;
  const sections = SECTIONS.split(' ').map((name) => written[name]);
  return JSON.stringify(
    [sections, distribution, operators.length, members.length, electionTimeoutNs],
    (key, value) => (SIZES.test(key) ? undefined : value),
  );
}

/** The template's control plane is known to survive both failovers while it has room. */
function isLikeTemplate(scenario: Scenario): boolean {
  const template = parseScenario(initTemplate('capacity'), { file: '', profiles: profilesByName });
  // Clients that retry can sustain an overload, and the loss of a fast member leaves the slow ones.
  const hasOwnClients = [clusterOf(scenario).written.load]
    .flat()
    .some((load) => Object(load).requests || Object(load).watches);
  if (template.scenario === null || hasOwnClients || otherLeaders(scenario).length > 0)
    return false;
  return failoverSettings(scenario) === failoverSettings(template.scenario);
}

export function maySimulateFailover(scenario: Scenario, failover: FailoverMode = 'auto'): boolean {
  const { nodes = 0, pods = 0 } = clusterSize(scenario) ?? {};
  return failover === 'auto' ? nodes <= NODES_MAX && pods <= PODS_MAX : failover === 'simulate';
}

/** `scenario` has all its hosts up. */
export function simulatesFailover(
  scenario: Scenario,
  demand: ClusterDemand,
  failover: FailoverMode = 'auto',
): boolean {
  if (!maySimulateFailover(scenario, failover)) return false;
  if (failover === 'simulate') return true;
  const peak = peakOn(demand, { scenario, headroom: 0 });
  const limits = [...hostLimits(peak, scenario), ...configuredLimits(demand, peak, scenario)];
  const isTight = limits.some(
    ({ kind, required, value }) => !UNAFFECTED.includes(kind) && required > USED_MAX * value,
  );
  return isTight || !isLikeTemplate(scenario);
}
