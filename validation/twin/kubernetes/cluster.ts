/** The real control plane and the scripted nodes of a scenario, and the clock of its run. */
import { execFile } from 'node:child_process';
import { writeFileSync } from 'node:fs';
import { homedir } from 'node:os';
import { join, resolve } from 'node:path';
import type { Node } from 'kubernetes-types/core/v1.js';
import { LABEL_ZONE } from '../../../spec/objects/index.ts';
import type { FaultAction, KubernetesScenario } from '../../../spec/scenario/index.ts';
import type { RealEtcd } from '../etcd/cluster.ts';
import { sleepNs } from '../etcd/faults.ts';
import type { Api } from '../processes/api.ts';
import { ControlPlane } from '../processes/control-plane.ts';
import { ScriptedNode } from '../processes/scripted-node.ts';
import type { Observation } from '../subject.ts';
import { RealComponent } from './component.ts';
import { LOAD_USER } from './figures.ts';
import { collectionOf, nodeOf } from './manifests.ts';
import { AUDIT_POLICY, servedSince } from './observe.ts';

export const BIN = process.env.KUBERNETES_BIN ?? join(homedir(), '.cache/wavetank/kubernetes/bin');
export const PORT = 6443;
/** The model's time from the start of a new kubelet until its node is Ready. */
const BOOTSTRAP_NS = 17e9;
export const USUAL_ELECTION = '--leader-elect-renew-deadline=10s --leader-elect-lease-duration=15s';

export interface Machine {
  readonly group: string;
  readonly manifest: Node;
  /** Negative for a node that exists at the start. */
  readonly readyAtNs: number;
  kubelet?: ScriptedNode;
}

export function machinesOf({ nodeGroups }: KubernetesScenario): Machine[] {
  return nodeGroups.flatMap((group) =>
    Array.from({ length: group.count + group.joining }, (_, i) => {
      const joinNs = group.joinAtNs + ((i - group.count) * 1e9) / group.joinRatePerSecond;
      const readyAtNs = i < group.count ? -1 : joinNs + BOOTSTRAP_NS;
      return { group: group.name, manifest: nodeOf(group, i), readyAtNs };
    }),
  );
}

export function extraArgs({ written }: KubernetesScenario, section: string): string {
  // The scenario's reader has checked this shape.
  const { extraArgs = {} } = written[section] as { extraArgs?: Record<string, string> };
  return Object.entries(extraArgs)
    .map(([name, value]) => `--${name}=${value}`)
    .join(' ');
}

export class RealCluster {
  readonly observation: Observation = { outcomes: {}, counts: {}, seconds: {}, cpuSeconds: {} };
  readonly webhookFaults = new Map<string, Extract<FaultAction, { kind: 'webhook' }>>();
  readonly auditLog = resolve('audit.log');
  readonly kubernetes: KubernetesScenario;
  readonly plane: ControlPlane;
  readonly machines: readonly Machine[];
  readonly components: Readonly<Record<string, RealComponent>>;
  /** Time 0 of the scenario, in Unix time. */
  originMs = Infinity;
  #admin: Api | undefined;
  #kubeconfig: string | undefined;

  constructor(kubernetes: KubernetesScenario, etcd: RealEtcd) {
    this.kubernetes = kubernetes;
    this.machines = machinesOf(kubernetes);
    const nodes = this.machines.map(({ manifest }) => [
      `system:node:${manifest.metadata?.name}`,
      'system:nodes',
    ]);
    const operators = this.#operatorUsers.map((name) => [name, 'system:serviceaccounts']);
    writeFileSync('audit.json', JSON.stringify(AUDIT_POLICY));
    const plane = new ControlPlane(BIN, PORT, {
      etcdServers: kubernetes.apiServer.replicas[0].etcdMembers.map((one) => etcd.clientUrl(one)),
      users: {
        [LOAD_USER]: 'kubeadm:cluster-admins',
        ...Object.fromEntries([...nodes, ...operators]),
      },
      apiServerFlags: `--audit-policy-file=${resolve('audit.json')} --audit-log-maxsize=10000
        --audit-log-path=${this.auditLog} ${extraArgs(kubernetes, 'kubeAPIServer')}`,
    });
    this.plane = plane;
    const { controllerManager: manager, scheduler } = kubernetes;
    const flags = (section: string): string =>
      `${USUAL_ELECTION} ${extraArgs(kubernetes, section)}`;
    const starts: Record<string, () => unknown> = {
      'kube-apiserver': () => plane.restartApiServer(),
      'kube-controller-manager': () =>
        plane.startControllers(manager.qps, manager.burst, flags('kubeControllerManager')),
      'kube-scheduler': () =>
        plane.startScheduler(scheduler.qps, scheduler.burst, flags('kubeScheduler')),
    };
    const supervised = (name: string): RealComponent =>
      new RealComponent(() => {
        starts[name]();
        return plane.child(name);
      });
    this.components = Object.fromEntries(
      Object.keys(starts).map((name) => [name, supervised(name)]),
    );
  }

  /** The rig's own client. Its requests are not counted. */
  get admin(): Api {
    this.#admin ??= this.plane.client('admin');
    return this.#admin;
  }

  get #operatorUsers(): string[] {
    return (this.kubernetes.operators ?? []).map(({ user }) => user.name);
  }

  get hasBegun(): boolean {
    return Date.now() >= this.originMs;
  }

  /** Starts the API server and the nodes. */
  async start(): Promise<void> {
    await this.plane.startApiServer(0);
    this.components['kube-apiserver'].start(this.plane.child('kube-apiserver'));
    await this.admin.create(collectionOf('clusterrolebindings'), {
      metadata: { name: LOAD_USER },
      roleRef: { kind: 'ClusterRole', name: 'cluster-admin' },
      subjects: [LOAD_USER, ...this.#operatorUsers].map((name) => ({ kind: 'User', name })),
    });
    for (const machine of this.machines) if (machine.readyAtNs < 0) await this.boot(machine);
  }

  async boot(machine: Machine): Promise<void> {
    const index = this.machines.indexOf(machine);
    machine.kubelet?.crash();
    machine.kubelet = new ScriptedNode(
      this.plane,
      index,
      machine.kubelet?.aheadMs,
      machine.manifest,
    );
    await machine.kubelet.start();
  }

  /** Whether the real programs have changed nothing but leases and events for this long. */
  isQuiet(forMs: number): boolean {
    const recent = servedSince(this.auditLog, Date.now() - forMs);
    return recent.every(({ resource, code }) => /^(leases|events)$/.test(resource) || code >= 400);
  }

  zoneOf(node: string | undefined): string | undefined {
    const machine = this.machines.find(({ manifest }) => manifest.metadata?.name === node);
    return (machine ?? this.machines.at(0))?.manifest.metadata?.labels?.[LABEL_ZONE];
  }

  at(ns: number): Promise<void> {
    return sleepNs(ns + (this.originMs - Date.now()) * 1e6);
  }

  /** Runs the real kubectl, and returns whether it succeeded. */
  kubectl(command: readonly string[], signal?: AbortSignal): Promise<boolean> {
    this.#kubeconfig ??= this.plane.kubeconfig(LOAD_USER);
    const env = { HOME: resolve(), KUBECONFIG: this.#kubeconfig };
    const words = command[0] === 'kubectl' ? command.slice(1) : command;
    return new Promise((done) => {
      execFile(join(BIN, 'kubectl'), words, { env, signal, maxBuffer: Infinity }, (error) =>
        done(error === null),
      );
    });
  }
}
