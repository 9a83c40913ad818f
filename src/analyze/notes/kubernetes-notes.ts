/** Lists what a Kubernetes scenario depends on that is not modelled or not validated. */

import { MODEL_OMISSIONS } from '../../../spec/limits/index.ts';
import { resourceInfos } from '../../../spec/objects/index.ts';
import {
  distributionFacts,
  type KubernetesScenario,
  type Scenario,
} from '../../../spec/scenario/index.ts';
import { isOpenEnded } from '../../scenario/derived/open-ended.ts';
import { hasProduction } from '../../scenario/kubernetes/added-nodes.ts';
import { callGroupSize } from '../../scenario/kubernetes/heartbeat-cohort.ts';
import { nodeCount } from '../cluster/node-count.ts';
import { subjectsOf } from '../cluster/subjects.ts';
import { SUPPORTED_LIMITS } from '../cluster/supported-limits.ts';
import { cautionOf, LIMITATIONS } from './limitations.ts';
import type { Condition, ScenarioUse } from './model-notes.ts';

/** From this node count on, a scenario is assumed to plan a real cluster, which has add-ons. */
const PLANNED_NODES = 50;
/** Above its default rate limit, or from this cluster size on, CPU can limit the scheduler. */
const SCHEDULER_LIMITED = { qps: 50, nodes: 1000 } as const;
/** From this size on, the miss of validation/load-test is assumed to apply. */
const LARGE_BENCHMARK_NODES = 1000;

/** From this many objects on, their lists can fill an API server. */
const MANY_OBJECTS = 1000;

const BARE_NODES =
  'The nodes run no DaemonSets or agents (CNI, logging). Real nodes cost several times more: set `kubernetes.production: true`.';

/** Whether the nodes have kubelets, and nothing else that calls the API. */
export function hasBareNodes(kubernetes: KubernetesScenario): boolean {
  const { objects, agents, calibration } = kubernetes;
  // A calibration covers whatever runs on the real nodes.
  if (calibration !== undefined || !hasKubelets(kubernetes)) return false;
  const hasDaemonSets = objects.some(({ kind }) => kind === 'DaemonSet');
  return !hasDaemonSets && !agents.some(({ kind }) => kind === 'daemon');
}

export function kubernetesConditions(scenario: Scenario, use: ScenarioUse): Condition[] {
  const { kubernetes } = scenario;
  if (kubernetes === null) return [];
  return [
    kwokCondition(kubernetes),
    {
      ...cautionOf(LIMITATIONS.benchmark, 'large-benchmark'),
      applies: isOpenEnded(scenario) && nodeCount(scenario) >= LARGE_BENCHMARK_NODES,
    },
    ...clusterConditions(kubernetes, nodeCount(scenario)),
    ...componentConditions(kubernetes, scenario),
    callGroupCondition(callGroupSize(scenario)),
    ...distributionConditions(kubernetes),
    ...addOnConditions(kubernetes),
    planningCondition(kubernetes, use),
  ];
}

/** The fields that only `size` and `capacity` read. */
function planningCondition(
  { provider }: KubernetesScenario,
  { isPlan = false }: ScenarioUse,
): Condition {
  return {
    kind: 'planning-fields',
    applies: !isPlan && provider !== undefined,
    bias: 'unknown',
    text: `The hosts of ${provider} are not published, so the run has those of the scenario. Only \`size\` and \`capacity\` use kubernetes.provider.`,
  };
}

function kwokCondition({ nodeGroups }: KubernetesScenario): Condition {
  return {
    kind: 'kwok-nodes',
    applies: nodeGroups.some(({ emulator }) => emulator === 'kwok'),
    bias: 'optimistic',
    text: 'KWOK nodes run no kubelet, kube-proxy or agent, and start pods at once. Real nodes can double API server CPU time: compare with `emulator: none`.',
  };
}

function hasKubelets({ nodeGroups }: KubernetesScenario): boolean {
  return nodeGroups.some(({ emulator }) => emulator === undefined);
}

function callGroupCondition(size: number): Condition {
  return {
    kind: 'call-groups',
    applies: size > 1,
    bias: 'pessimistic',
    text: `Frequent Events, token requests and kubelets' reads of pods are simulated in groups of up to ${size}, and all are charged. \`--fidelity exact\` simulates each.`,
  };
}

/** Whether cluster-wide lists come at least once per second, or in a closed loop. */
function hasFrequentLists({ load }: KubernetesScenario): boolean {
  return load.some(
    (one) =>
      one.kind === 'requests' &&
      one.verb === 'list' &&
      one.scope === 'cluster' &&
      (one.ratePerSecond >= 1 || one.clients > 0),
  );
}

/** Whether agents or loads list many objects whose size the user did not give. */
function hasListedDefaults(kubernetes: KubernetesScenario): boolean {
  const { agents, load, objects, calibration } = kubernetes;
  if (calibration !== undefined || hasProduction(kubernetes)) return false;
  const listed: readonly string[] = [
    ...agents.flatMap(({ lists }) => lists),
    ...load.flatMap((one) => (one.kind === 'requests' && one.verb === 'list' ? one.resource : [])),
  ];
  return objects.some(({ kind, bytes, copies }) => {
    const info = resourceInfos.find((one) => one.kind === kind);
    return copies >= MANY_OBJECTS && bytes === info?.typicalBytes && listed.includes(info.name);
  });
}

function clusterConditions(kubernetes: KubernetesScenario, nodes: number): Condition[] {
  const { version, heartbeatCohort } = kubernetes;
  return [
    {
      kind: 'bare-nodes',
      applies:
        nodes >= PLANNED_NODES &&
        kubernetes.written.production === undefined &&
        hasBareNodes(kubernetes),
      bias: 'optimistic',
      text: BARE_NODES,
    },
    {
      ...cautionOf(LIMITATIONS.cpu, 'no-margin'),
      applies: hasProduction(kubernetes) && kubernetes.calibration === undefined,
    },
    {
      kind: 'kubernetes-costs',
      applies: true,
      bias: 'unknown',
      text: `Kubernetes ${version}: CPU costs were measured on 1.34, or are estimates (constants.csv). Real costs can be higher or lower.`,
    },
    {
      kind: 'runtime-times',
      applies: nodes > 0 && hasKubelets(kubernetes),
      bias: 'unknown',
      text: 'Container runtime times are inputs, and decide most of pod startup. A busy real node is slower.',
    },
    {
      kind: 'merged-updates',
      applies: kubernetes.load.some(({ kind }) => kind === 'churn' || kind === 'rollouts'),
      bias: 'pessimistic',
      text: 'On a busy control plane, real controllers merge more updates of a status or of endpoints, and send fewer of these writes.',
    },
    {
      ...cautionOf(LIMITATIONS.nodes, 'many-nodes'),
      applies: nodes > SUPPORTED_LIMITS.nodes,
    },
    {
      kind: 'heartbeat-cohorts',
      applies: heartbeatCohort !== undefined && hasKubelets(kubernetes),
      bias: 'pessimistic',
      text: `Heartbeats are simulated in groups of ${heartbeatCohort} nodes (kubernetes.heartbeatCohort). Real heartbeat latency is lower, most of all below 8 cores. CPU use can be a few percent too low.`,
    },
  ];
}

function componentConditions(kubernetes: KubernetesScenario, scenario: Scenario): Condition[] {
  const { apiServer, scheduler } = kubernetes;
  const nodes = nodeCount(scenario);
  return [
    {
      kind: 'api-without-tls',
      applies: !apiServer.tls,
      bias: 'optimistic',
      text: 'TLS is off. Real CPU use will be higher.',
    },
    {
      kind: 'go-memory',
      applies: apiServer.gc !== undefined,
      bias: 'optimistic',
      text: "The CPU cost of gogc and goMemLimit follows Go's rules, and was not measured. Real CPU use can be higher.",
    },
    {
      kind: 'contention-profiling',
      applies: apiServer.profilesContention === true,
      bias: 'unknown',
      text: MODEL_OMISSIONS['contention-profiling'].text,
    },
    {
      ...cautionOf(LIMITATIONS.rate, 'large-lists'),
      applies: hasFrequentLists(kubernetes),
    },
    {
      ...cautionOf(LIMITATIONS.scheduler, 'scheduler-throughput'),
      applies: scheduler.qps > SCHEDULER_LIMITED.qps || nodes >= SCHEDULER_LIMITED.nodes,
      isMet: subjectsOf([scenario]).includes('scheduler'),
    },
  ];
}

function distributionConditions({ distribution, written }: KubernetesScenario): Condition[] {
  const { hasSupervisor = false } = distributionFacts(distribution);
  const hasExternalEtcd = Object(written.controlPlane).topology === 'external';
  return [
    {
      kind: 'kine',
      applies: hasSupervisor && !hasExternalEtcd,
      bias: 'optimistic',
      text: `${distribution} is simulated on etcd. kine (SQLite, MySQL, PostgreSQL) is not modelled: expect it to be slower under load.`,
    },
    {
      kind: 'distribution-processes',
      applies: hasSupervisor,
      bias: 'optimistic',
      text: `The supervisor, tunnels and packaged controllers of ${distribution} are not modelled. Real CPU and memory use will be higher.`,
    },
  ];
}

function addOnConditions(kubernetes: KubernetesScenario): Condition[] {
  const { apiServer, nodeGroups, agents, cloud } = kubernetes;
  return [
    {
      kind: 'crd-costs',
      applies: apiServer.crds !== undefined,
      bias: 'optimistic',
      text: 'CRD costs were measured at rest. Real memory peaks higher while CRDs are installed.',
    },
    {
      kind: 'agent-rates',
      applies: agents.length > 0,
      bias: 'optimistic',
      text: 'Agents were not measured; their request rates are inputs. A real agent in a reconcile loop sends more.',
    },
    {
      kind: 'agent-storm',
      applies: agents.some(
        ({ kind, lists, ownNodeOnly, start, process }) =>
          start === undefined &&
          (process?.restartAtNs ?? Infinity) === Infinity &&
          kind === 'daemon' &&
          !ownNodeOnly &&
          lists.includes('pods'),
      ),
      bias: 'optimistic',
      text: 'An agent on each node lists all pods. They are already running here, and can overload the control plane when they start together: set `restartAt`.',
    },
    {
      kind: 'listed-sizes',
      applies: hasListedDefaults(kubernetes),
      bias: 'optimistic',
      text: 'The listed objects have default sizes of a few KB. Real ones can be many times larger, and memory grows with them: set their `size`.',
    },
    {
      kind: 'agent-memory',
      applies: agents.some(({ process }) => (process?.memoryLimitBytes ?? Infinity) < Infinity),
      bias: 'optimistic',
      text: "An agent's memory counts only its caches. A real agent peaks higher while it lists.",
    },
    {
      kind: 'network-plugin',
      applies: nodeGroups.some(({ networkPlugin }) => networkPlugin !== undefined),
      bias: 'optimistic',
      text: 'Network plugin times are inputs and do not grow with load. A real burst of pods can take longer.',
    },
    {
      kind: 'webhook-latency',
      applies: apiServer.webhooks.length > 0,
      bias: 'optimistic',
      text: 'Webhook latency is an input and does not grow with load. A real webhook slows down in a burst.',
    },
    {
      kind: 'cloud-times',
      applies: cloud !== null,
      bias: 'unknown',
      text: 'Cloud API times are inputs. A real provider can be slower, most of all during an outage.',
    },
  ];
}
