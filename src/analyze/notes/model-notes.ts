/**
 * Lists what a scenario depends on that is not modelled or is outside the validated range. Each
 * note names the direction in which a real cluster will differ.
 */

import { quantile } from '../../../engine/dist/index.ts';
import type { Omission, Scenario } from '../../../spec/scenario/index.ts';
import { ORDINARY_CPU_SPEED } from '../../scenario/fields/cpu-speed.ts';
import { hasProduction } from '../../scenario/kubernetes/added-nodes.ts';
import { hasLoss } from '../../scenario/resolve/network.ts';
import { isNodeCount, timesObservedSize } from '../cluster/node-count.ts';
import type { ScenarioPoint } from '../figures/measured.ts';
import type { NoteCode } from './all-notes.ts';
import { gapText, openGaps } from './gap-notes.ts';
import { kubernetesConditions } from './kubernetes-notes.ts';
import { cautionOf, LIMITATIONS, VALIDATED } from './limitations.ts';
import type { Finding } from './note.ts';
import { omissionFinding } from './omission-notes.ts';

/** Printed in every summary. */
export const VALIDATED_CONDITIONS =
  'etcd 3.4.23 (puts and reads also 3.5.21 and 3.6.4), 1 or 3 members, constant fsync delays up to 60 ms and round trips up to 220 ms (above 20 ms: API calls on 3.6.14), 2 shared cores';

export interface Condition extends Omission<NoteCode<'model'>> {
  readonly applies: boolean;
  /** The scenario's load does what it is about. */
  readonly isMet?: boolean;
  /** Orders the notes of one code; default: the text. */
  readonly subject?: string;
}

export interface ScenarioUse {
  /** The scenario sizes a real cluster, however small it is. */
  readonly isPlan?: boolean;
  /** A sweep varies the number of nodes. */
  readonly variesNodes?: boolean;
}

export const NODES_WITHOUT_LOAD =
  'Pods and load do not grow with the added nodes. Use --grow or kubernetes.grow for that.';
/** Beyond this multiple of the observed size, a calibration is weak evidence. */
const EXTRAPOLATION_MAX = 5;

/** Loads from which the model underestimates the cost of TLS: validation/etcd/tls.md. */
const BUSY = { clients: 16, ratePerSecond: 2000 } as const;

/** Bytes per second: 1 Gbit/s. */
const NARROW_LINK = 125e6;
const MEMBER_LEAVES: readonly string[] = ['removeMember', 'replaceMember'];

export function conditionsFor(scenario: Scenario, use: ScenarioUse = {}): Condition[] {
  return [
    ...openGaps(scenario).map(
      (gap: Omission, i): Condition => ({
        ...gap,
        kind: 'import-gap',
        applies: true,
        bias: gap.bias ?? 'optimistic',
        text: gapText(gap),
        subject: `${scenario.kubernetes === null ? 'etcd' : 'kubernetes'}.gaps[${i}]`,
      }),
    ),
    ...scaleConditions(scenario, use),
    ...etcdConditions(scenario),
    ...hardwareConditions(scenario),
    ...loadConditions(scenario),
    ...kubernetesConditions(scenario, use),
  ].filter(({ applies }) => applies);
}

export function conditionFindings(scenario: Scenario, use: ScenarioUse, point = 0): Finding[] {
  return conditionsFor(scenario, use).map((one) => ({
    ...omissionFinding(one, point),
    subject: one.subject ?? one.text,
    ...(one.isMet && { isMet: true }),
  }));
}

export function modelFindings({ scenario, axes = {} }: ScenarioPoint, point: number): Finding[] {
  return conditionFindings(scenario, { variesNodes: Object.keys(axes).some(isNodeCount) }, point);
}

function scaleConditions(scenario: Scenario, { variesNodes }: ScenarioUse): Condition[] {
  const { kubernetes } = scenario;
  if (kubernetes === null) return [];
  const times = timesObservedSize(scenario);
  return [
    {
      kind: 'nodes-without-load',
      applies: Boolean(
        kubernetes.hasNodesWithoutLoad || (variesNodes && !hasProduction(kubernetes)),
      ),
      bias: 'optimistic',
      text: NODES_WITHOUT_LOAD,
    },
    {
      kind: 'extrapolation',
      applies: times > EXTRAPOLATION_MAX,
      bias: 'optimistic',
      text: `At ${times.toFixed(1)}x the observed size, real use can exceed the forecast. Import again as you grow.`,
    },
  ];
}

function votersOf({ etcd }: Scenario): number {
  return etcd.members.filter((member) => !member.learner).length;
}

function etcdConditions(scenario: Scenario): Condition[] {
  const { version, heartbeatIntervalNs, electionTimeoutNs, preVote } = scenario.etcd;
  const voters = votersOf(scenario);
  return [
    {
      kind: 'etcd-version',
      applies: !VALIDATED.version.test(version),
      bias: 'unknown',
      text: `etcd ${version} was not measured (3.4 to 3.6 were). Real CPU use can be higher or lower.`,
    },
    {
      kind: 'etcd-members',
      applies: !VALIDATED.members.some((members) => members === voters),
      bias: 'unknown',
      text: `${voters} voting members: most validation used 1 or 3. Real latency can be higher or lower.`,
    },
    {
      kind: 'etcd-timers',
      applies:
        heartbeatIntervalNs !== VALIDATED.heartbeatNs || electionTimeoutNs !== VALIDATED.electionNs,
      bias: 'unknown',
      text: 'Validation used a 100 ms heartbeat and a 1 s election timeout. Real failovers can be longer or shorter.',
    },
    {
      kind: 'member-clients',
      applies: scenario.faults.some(({ action }) => MEMBER_LEAVES.includes(action.kind)),
      bias: 'optimistic',
      text: 'Real clients of an etcd member that is removed or replaced get more errors than simulated.',
    },
    {
      kind: 'etcd-pre-vote',
      applies: preVote && version.startsWith('3.4'),
      bias: 'unknown',
      text: 'etcd 3.4 was validated without pre-vote. Real elections can be longer or shorter.',
    },
  ];
}

function hardwareConditions(scenario: Scenario): Condition[] {
  const { network, hosts } = scenario;
  const disks = hosts.flatMap((host) => host.disks);
  const rtts = [network.peerRtt, ...network.pairs.map((pair) => pair.rtt)];
  return [
    {
      kind: 'cpu-speed',
      applies: hosts.some(({ cpuSpeed = 1 }) => cpuSpeed !== 1 && cpuSpeed !== ORDINARY_CPU_SPEED),
      bias: 'unknown',
      text: 'cpuSpeed scales all CPU costs by one estimated factor. Real costs can be higher or lower.',
    },
    {
      kind: 'etcd-without-tls',
      applies: scenario.etcd.tls === false,
      bias: 'optimistic',
      text: 'etcd.tls is off. With TLS, real etcd needs more CPU time per request.',
    },
    {
      ...cautionOf(LIMITATIONS.disk, 'slow-fsync'),
      applies: disks.some((disk) => quantile(disk.fsync, 0.5) > VALIDATED.fsyncNs),
    },
    {
      kind: 'variable-fsync',
      applies: disks.some((disk) => disk.fsync.kind !== 'constant' && !disk.hasSlowRuns),
      bias: 'unknown',
      text: 'Validation used constant fsync delays. Real slow fsyncs come in bursts, so the tail can be higher.',
    },
    {
      kind: 'disk-queue',
      applies: disks.some((disk) => disk.queueDepth !== Infinity),
      bias: 'unknown',
      text: 'A disk with a limited queue depth was not validated. Real latency can be higher or lower.',
    },
    {
      ...cautionOf(LIMITATIONS.link, 'distant-members'),
      applies:
        votersOf(scenario) > 1 && rtts.some((rtt) => quantile(rtt, 0.5) > VALIDATED.peerRttNs),
    },
    {
      kind: 'peer-bytes',
      applies:
        votersOf(scenario) > 1 &&
        [network, ...network.pairs].some((link) => link.bandwidthBytesPerSecond < NARROW_LINK),
      bias: 'unknown',
      text: 'Real etcd members can send more bytes to their peers than simulated. That matters on a narrow link.',
    },
    {
      ...cautionOf(LIMITATIONS.transfer, 'packet-loss'),
      applies: hasLoss(network),
    },
  ];
}

function loadConditions({ workload, etcd }: Scenario): Condition[] {
  return workload.flatMap(({ op, valueSize, clients, ratePerSecond }): Condition[] => {
    const isBusy = clients >= BUSY.clients || ratePerSecond >= BUSY.ratePerSecond;
    const most = op === 'watch' ? VALIDATED.watchers : VALIDATED.clients;
    return [
      {
        kind: 'large-values',
        applies: op === 'put' && quantile(valueSize, 0.5) > VALIDATED.valueBytes,
        bias: 'optimistic',
        text: 'Most validation used values of up to 1 KiB. Real latency of larger values can be higher.',
      },
      {
        kind: 'busy-tls',
        applies: op === 'put' && isBusy && etcd.tls !== false,
        bias: 'optimistic',
        text: 'With TLS, a busy real etcd needs more CPU time per small put than simulated.',
      },
      {
        kind: 'many-clients',
        applies: clients > most,
        bias: 'optimistic',
        text: `Validation used up to ${most} ${op} clients. Real CPU use of more clients can be higher.`,
      },
      {
        kind: 'etcd-operation',
        applies: op === 'txn' || op === 'delete',
        bias: 'unknown',
        text: `${op} requests were not validated. Their real CPU time can be higher or lower.`,
      },
    ];
  });
}
