/** Applies the faults of nodes, components and webhooks to a real cluster. */
import type { FaultAction, FaultScenario, ProcessAction } from '../../../spec/scenario/index.ts';
import { downNs, sleepNs } from '../etcd/faults.ts';
import type { Machine, RealCluster } from './cluster.ts';
import type { RealComponent } from './component.ts';
import { addResult } from './figures.ts';

const NODES = /^nodes?\//;
const COMPONENT = /^kube-(apiserver|scheduler|controller-manager)\//;
const TARGETS: Partial<Record<FaultAction['kind'], readonly RegExp[]>> = {
  kill: [NODES, COMPONENT],
  restart: [COMPONENT],
  pause: [COMPONENT],
  clockStep: [NODES],
  cordon: [NODES],
  uncordon: [NODES],
  drain: [NODES],
};

export function isClusterFault({ action }: FaultScenario): boolean {
  if (!('target' in action)) return action.kind === 'webhook';
  return TARGETS[action.kind]?.some((pattern) => pattern.test(action.target)) ?? false;
}

const nameOf = ({ manifest }: Machine): string => manifest.metadata?.name ?? '';

export async function onComponent(
  component: RealComponent,
  action: ProcessAction,
  forNs: number,
): Promise<void> {
  if (action.kind === 'pause') {
    component.pause(true);
    await sleepNs(forNs);
    return component.pause(false);
  }
  await component.stop(action.kind === 'restart' && action.graceful ? 'SIGTERM' : 'SIGKILL');
  const waitNs = action.kind === 'kill' ? downNs(action, forNs) : 0;
  if (waitNs === Infinity) return component.startAfterBackoff();
  await sleepNs(waitNs);
  component.start();
}

async function onMachine(
  cluster: RealCluster,
  machine: Machine,
  { action, forNs }: FaultScenario,
): Promise<void> {
  if (action.kind === 'kill') {
    machine.kubelet?.crash();
    await sleepNs(downNs(action, forNs));
    await cluster.boot(machine);
  } else if (action.kind === 'clockStep') {
    if (machine.kubelet !== undefined) machine.kubelet.aheadMs += action.byNs / 1e6;
  } else {
    await cluster.kubectl([action.kind, nameOf(machine)]);
    await sleepNs(forNs);
    await cluster.kubectl(['uncordon', nameOf(machine)]);
  }
}

async function drain(
  cluster: RealCluster,
  nodes: string[],
  action: Extract<FaultAction, { kind: 'drain' }>,
  forNs: number,
): Promise<void> {
  const flags = [
    `--force=${action.force}`,
    `--ignore-daemonsets=${action.ignoreDaemonSets}`,
    `--disable-eviction=${action.disableEviction}`,
    `--grace-period=${Number.isNaN(action.graceNs) ? -1 : Math.round(action.graceNs / 1e9)}`,
  ];
  const end = new AbortController();
  let begun = 0;
  const work = async (): Promise<void> => {
    while (begun < nodes.length && !end.signal.aborted) {
      const node = nodes[begun++];
      await cluster.kubectl(['drain', node, ...flags], end.signal);
      if (!end.signal.aborted) addResult(cluster.observation, `drain of ${node}`, 'ended');
    }
  };
  for (let i = 0; i < Math.min(action.parallel, nodes.length); i++) void work();
  await sleepNs(forNs);
  end.abort();
  await cluster.kubectl(['uncordon', ...nodes.slice(0, begun)]);
}

export async function applyFault(cluster: RealCluster, fault: FaultScenario): Promise<void> {
  const { action, forNs } = fault;
  await cluster.at(fault.atNs);
  if (action.kind === 'webhook') {
    cluster.webhookFaults.set(action.webhook, action);
    await sleepNs(forNs);
    cluster.webhookFaults.delete(action.webhook);
  }
  if (!('target' in action)) return;
  const { target } = action;
  const machines = cluster.machines.filter(
    (one) => target === `node/${nameOf(one)}` || target === `nodes/${one.group}`,
  );
  if (action.kind === 'drain') await drain(cluster, machines.map(nameOf), action, forNs);
  else if (NODES.test(target))
    await Promise.all(machines.map((one) => onMachine(cluster, one, fault)));
  // `TARGETS` allows no other action on a component.
  else await onComponent(cluster.components[target.split('/')[0]], action as ProcessAction, forNs);
}
