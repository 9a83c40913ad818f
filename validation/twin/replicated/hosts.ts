/** Runs stacked control-plane hosts: each etcd member's network namespace gets the other programs. */
import { readFileSync, writeFileSync } from 'node:fs';
import { get } from 'node:https';
import { resolve } from 'node:path';
import type { KubernetesScenario } from '../../../spec/scenario/index.ts';
import type { RealEtcd } from '../etcd/cluster.ts';
import { BIN, extraArgs, machinesOf, PORT, USUAL_ELECTION } from '../kubernetes/cluster.ts';
import { RealComponent } from '../kubernetes/component.ts';
import { LOAD_USER } from '../kubernetes/figures.ts';
import { ControlPlane, type Placement, until, WITH_HOST_NAME } from '../processes/control-plane.ts';

const ETCD_TLS = '--etcd-cafile=etcd.crt --etcd-certfile=etcd.crt --etcd-keyfile=etcd.key';
/** The node controller writes a node's status only to mark it NotReady. */
const AUDIT_POLICY = {
  apiVersion: 'audit.k8s.io/v1',
  kind: 'Policy',
  omitStages: ['RequestReceived'],
  rules: [{ level: 'Metadata', verbs: ['update'], resources: [{ resources: ['nodes/status'] }] }],
};
const PROBE_MS = 3000;

export interface RealReplica {
  /** Such as `kube-apiserver/0`. */
  readonly name: string;
  /** The index of its host, which is also that of the host's etcd member. */
  readonly host: number;
  readonly component: RealComponent;
}

export class RealHosts {
  readonly etcd: RealEtcd;
  readonly plane: ControlPlane;
  readonly addresses: readonly string[];
  readonly servers: readonly RealReplica[];
  /** Controller managers, then schedulers. */
  readonly controllers: readonly RealReplica[];
  /** The name of each process that was started. */
  readonly #processes: string[] = [];

  constructor(kubernetes: KubernetesScenario, etcd: RealEtcd) {
    const { apiServer, controllerManager: manager, scheduler } = kubernetes;
    const users: Record<string, string> = { [LOAD_USER]: 'kubeadm:cluster-admins' };
    for (const { manifest } of machinesOf(kubernetes))
      users[`system:node:${manifest.metadata?.name}`] = 'system:nodes';
    const plane = new ControlPlane(BIN, PORT, { directory: resolve(), users });
    plane.writeCredentials(0);
    writeFileSync('audit.json', JSON.stringify(AUDIT_POLICY));
    this.etcd = etcd;
    this.plane = plane;
    this.addresses = apiServer.replicas.map((_, host) => etcd.network.address(host + 1));
    this.servers = this.#supervise(apiServer.replicas, (placement, host) => {
      const urls = apiServer.replicas[host].etcdMembers.map((name) => etcd.clientUrl(name));
      const flags = `--bind-address=0.0.0.0 --advertise-address=${this.addresses[host]}
        --endpoint-reconciler-type=lease --audit-policy-file=audit.json
        --audit-log-path=audit-${host}.log ${etcd.scenario.etcd.tls ? ETCD_TLS : ''}
        ${extraArgs(kubernetes, 'kubeAPIServer')}`;
      plane.spawnApiServer(urls.join(), flags, placement);
    });
    const flags = (section: string): string =>
      `${USUAL_ELECTION} ${extraArgs(kubernetes, section)}`;
    this.controllers = [
      ...this.#supervise(manager.replicas, (placement) =>
        plane.startControllers(
          manager.qps,
          manager.burst,
          flags('kubeControllerManager'),
          placement,
        ),
      ),
      ...this.#supervise(scheduler.replicas, (placement) =>
        plane.startScheduler(scheduler.qps, scheduler.burst, flags('kubeScheduler'), placement),
      ),
    ];
  }

  /** In the order in which kubeadm upgrades those of one host. */
  get replicas(): RealReplica[] {
    return [...this.servers, ...this.controllers];
  }

  /** Starts a replica, and waits for the /readyz of an API server. */
  async start(replica: RealReplica): Promise<void> {
    replica.component.start();
    if (this.servers.includes(replica)) await until(replica.name, () => this.#isReady(replica));
  }

  leasesLost(): number {
    return this.#processes.filter((name) => /leaderelection lost/i.test(this.plane.log(name)))
      .length;
  }

  nodesLost(): number {
    const updates = this.servers
      .flatMap(({ host }) => readFileSync(`audit-${host}.log`, 'utf8').split('\n').slice(0, -1))
      .map((line) => JSON.parse(line))
      .filter(({ responseStatus }) => responseStatus.code === 200);
    return new Set(updates.map(({ objectRef }) => objectRef.name)).size;
  }

  #supervise(
    replicas: readonly { readonly name: string }[],
    spawn: (placement: Placement, host: number) => void,
  ): RealReplica[] {
    return replicas.map(({ name }, host) => {
      const { namespace } = this.etcd.members[host].options;
      const prefix = ['nsenter', `--net=${namespace}`, ...WITH_HOST_NAME, `host-${host}`];
      let starts = 0;
      const component = new RealComponent(() => {
        const process = `${name.replace('/', '-')}.${starts++}`;
        this.#processes.push(process);
        spawn({ name: process, prefix }, host);
        return this.plane.child(process);
      });
      return { name, host, component };
    });
  }

  #isReady({ host }: RealReplica): Promise<boolean> {
    const options = {
      agent: false,
      ca: this.plane.tls.cert,
      // The certificate names only loopback.
      checkServerIdentity: () => undefined,
      signal: AbortSignal.timeout(PROBE_MS),
    };
    return new Promise((done) => {
      get(`https://${this.addresses[host]}:${PORT}/readyz`, options, (response) =>
        done(response.resume().statusCode === 200),
      ).on('error', () => done(false));
    });
  }
}
