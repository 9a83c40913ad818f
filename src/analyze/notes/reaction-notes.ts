/** Notes a run that ends before Kubernetes, etcd or a client reacts to a fault. */
import { NS_PER_S } from '../../../engine/core/index.ts';
import {
  type FaultAction,
  type FaultScenario,
  type Scenario,
  USUAL_TOLERATIONS,
} from '../../../spec/scenario/index.ts';
import type { Finding } from './note.ts';

interface Reaction {
  /** Completes "the run ends before". */
  readonly what: string;
  readonly afterNs: number;
}

/** client-go pings an idle connection after 30 s, and closes it 15 s later. */
const DEAD_CONNECTION_NS = 45e9;
/** kubelet pkg/kubelet/kubelet.go: genericPlegRelistThreshold. */
const PLEG_NS = 180e9;
/** The suggested horizon leaves this much time to see the reaction. */
const AFTERMATH_S = 30;

/** The targets that stop working or answering. */
function silenced(action: FaultAction): readonly string[] {
  if ('groups' in action) return action.groups.flat();
  const { kind } = action;
  const stops =
    kind === 'kill' || kind === 'pause' || kind === 'deadBackend' || kind === 'expireCertificate';
  return stops ? [action.target] : [];
}

function reactionsTo(action: FaultAction, { kubernetes, etcd, hosts }: Scenario): Reaction[] {
  const classes = silenced(action).map((target) =>
    hosts.some(({ name }) => name === target) ? 'host' : target.split('/')[0],
  );
  const on = (pattern: RegExp, what: string, afterNs: number): Reaction[] =>
    classes.some((name) => pattern.test(name)) ? [{ what, afterNs }] : [];
  const election = on(/^(etcd|host|zone)$/, 'etcd elects a leader', 2 * etcd.electionTimeoutNs);
  if (kubernetes === null) return election;
  if (action.kind === 'hangRuntime')
    return [{ what: 'the kubelet reports its runtime as down', afterNs: PLEG_NS }];
  const { scheduler, controllerManager: manager } = kubernetes;
  const graceNs = manager.nodeMonitorGracePeriodNs;
  const zones = kubernetes.nodeGroups.flatMap((group) => group.zones);
  if (zones.some((zone) => classes.includes(zone) || silenced(action).includes(`zone/${zone}`)))
    classes.push('nodes');
  // A killed process resets its connections, and its supervisor starts it again.
  const isKill = action.kind === 'kill';
  const nodes = isKill ? /^nodes?$/ : /^(nodes?|kubelet|loadBalancer)$/;
  const servers = isKill ? /^host$/ : /^(host|kube-apiserver|etcd|clients?|operator|agent)$/;
  const lease = 'a leader lease expires';
  return [
    ...election,
    ...on(/^(kube-scheduler|host)$/, lease, scheduler.leaderElection.leaseDurationNs),
    ...on(/controller-manager$|^host$/, lease, manager.leaderElection.leaseDurationNs),
    ...on(servers, 'clients give up their connections', DEAD_CONNECTION_NS),
    ...on(nodes, 'the nodes are marked NotReady', graceNs),
    ...on(
      nodes,
      'pods are evicted by default',
      graceNs + (kubernetes.apiServer.tolerations ?? USUAL_TOLERATIONS).unreachableNs,
    ),
  ];
}

/** The first reaction that the fault lasts long enough for, and that the run does not reach. */
function missedReaction(fault: FaultScenario, scenario: Scenario): Reaction | undefined {
  const { action, atNs, forNs } = fault;
  const lastsNs =
    action.kind === 'kill' && action.restartAfterNs >= 0 ? action.restartAfterNs : forNs;
  return reactionsTo(action, scenario)
    .filter(({ afterNs }) => afterNs < lastsNs && atNs + afterNs > scenario.horizonNs)
    .sort((a, b) => a.afterNs - b.afterNs)
    .at(0);
}

/** If the run shows no harm, the note belongs in the first line. */
export function reactionFindings(point: number, scenario: Scenario, isCalm: boolean): Finding[] {
  return scenario.faults.flatMap((fault) => {
    const reaction = missedReaction(fault, scenario);
    if (reaction === undefined || fault.atNs >= scenario.horizonNs) return [];
    const { what, afterNs } = reaction;
    const seconds = Math.ceil((fault.atNs + afterNs) / NS_PER_S) + AFTERMATH_S;
    return {
      code: 'before-reaction',
      subject: '',
      message: `The run ends before ${what}, about ${afterNs / NS_PER_S} s after the fault "${fault.name}".`,
      hint: `To see that, add -s horizon=${seconds}s.`,
      ...(isCalm && { clause: `the run ends before ${what}` }),
      point,
      weight: -afterNs,
    };
  });
}
