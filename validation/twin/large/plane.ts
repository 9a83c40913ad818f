/** Runs the control plane of a large cluster on loopback, each host on its own private clock. */
import { type ChildProcess, execFileSync, spawn } from 'node:child_process';
import { openSync, readFileSync, writeFileSync } from 'node:fs';
import { join, resolve } from 'node:path';
import type {
  ComponentScenario,
  KubernetesScenario,
  Scenario,
} from '../../../spec/scenario/index.ts';
import { RealMember } from '../etcd/member.ts';
import { ENVIRONMENT } from '../etcd/programs.ts';
import { flagsOf } from '../etcd/settings.ts';
import { BIN, extraArgs, PORT } from '../kubernetes/cluster.ts';
import { Api, GO_WINDOWS } from '../processes/api.ts';
import { CLIENTS } from '../processes/clients.ts';
import { GATES, until, WITH_HOST_NAME } from '../processes/control-plane.ts';
import { startHaproxy } from '../replicated/haproxy.ts';
import { PrivateClock } from './clock.ts';
import { Supervised } from './supervised.ts';
import { RIG, Usage } from './usage.ts';

export const ACCESS = { server: `https://127.0.0.1:${PORT}`, certificate: 'ca.crt', key: 'ca.key' };
export const SCHEDULER_PORT = 10259;
const SERVING = '--bind-address=127.0.0.1 --tls-cert-file=server.crt --tls-private-key-file=ca.key';
/** Real nodes do not wait for the control plane's cores, so the rig's processes go first. */
const NICE_MIN = 5;
/** Linux gives a thread 1.25 times the weight for each step of its nice value. */
const WEIGHT_PER_NICE = 1.25;

export interface Replica {
  /** Such as `kube-apiserver/0`. */
  readonly name: string;
  readonly host: string;
  readonly process: Supervised;
}

function writeCredentials(): void {
  const credentials = [
    { user: 'server', file: 'server.crt' },
    { user: 'root', groups: ['system:masters'], file: 'root.crt' },
    ...['kube-controller-manager', 'kube-scheduler'].map((name) => ({
      user: `system:${name}`,
      file: `${name}.crt`,
    })),
  ];
  execFileSync(CLIENTS, [JSON.stringify({ ...ACCESS, credentials })]);
}

function writeKubeconfig(program: string, port: number): string {
  const cluster = { server: `https://127.0.0.1:${port}`, 'certificate-authority': 'ca.crt' };
  const user = { 'client-certificate': `${program}.crt`, 'client-key': 'ca.key' };
  const config = {
    clusters: [{ name: 'rig', cluster }],
    users: [{ name: 'rig', user }],
    contexts: [{ name: 'rig', context: { cluster: 'rig', user: 'rig' } }],
    'current-context': 'rig',
  };
  const file = `${program}-${port}.json`;
  writeFileSync(file, JSON.stringify(config));
  return file;
}

export class LargePlane {
  readonly scenario: Scenario;
  readonly kubernetes: KubernetesScenario;
  readonly clock: PrivateClock;
  readonly usage: Usage;
  readonly members: readonly RealMember[];
  readonly servers: readonly Replica[];
  readonly managers: readonly Replica[];
  readonly schedulers: readonly Replica[];
  /** The winner of etcd's last election. It and `elections` are read from the members' logs. */
  leader: RealMember;
  elections = 0;

  /** All files go to the working directory. */
  constructor(scenario: Scenario) {
    this.scenario = scenario;
    this.kubernetes = scenario.kubernetes!;
    this.clock = new PrivateClock(
      resolve(),
      scenario.hosts.map(({ name }) => name),
    );
    this.usage = new Usage(this.clock, () => {
      for (const member of this.members) member.slowDisk(this.clock.slowness);
    });
    writeCredentials();
    this.members = scenario.etcd.members.map((_, index) => this.#member(index));
    this.leader = this.members[0];
    const { apiServer, controllerManager, scheduler } = this.kubernetes;
    this.servers = apiServer.replicas.map((one, i) => this.#replica(one, this.#serverFlags(i)));
    // The TTL controller would patch each copied Node once.
    this.managers = controllerManager.replicas.map((one, i) =>
      this.#replica(
        one,
        `--kubeconfig=${writeKubeconfig('kube-controller-manager', this.portOf(i))}
        --kube-api-qps=${controllerManager.qps} --kube-api-burst=${controllerManager.burst}
        --secure-port=0 --root-ca-file=ca.crt --service-account-private-key-file=ca.key
        --use-service-account-credentials --flex-volume-plugin-dir=flex --controllers=*,-ttl
        ${extraArgs(this.kubernetes, 'kubeControllerManager')}`,
      ),
    );
    this.schedulers = scheduler.replicas.map((one, i) =>
      this.#replica(
        one,
        `--kubeconfig=${writeKubeconfig('kube-scheduler', this.portOf(i))}
        --kube-api-qps=${scheduler.qps} --kube-api-burst=${scheduler.burst}
        ${SERVING} --secure-port=${SCHEDULER_PORT + i} --client-ca-file=ca.crt
        ${extraArgs(this.kubernetes, 'kubeScheduler')}`,
      ),
    );
  }

  get replicas(): Replica[] {
    return [...this.servers, ...this.managers, ...this.schedulers];
  }

  /** With several API servers, the usual port is the load balancer's. */
  portOf(server: number): number {
    return this.kubernetes.apiServer.replicas.length > 1 ? PORT + 1 + server : PORT;
  }

  /** A new client in system:masters, which flow control exempts. */
  root(port = this.portOf(0)): Api {
    const [ca, cert, key] = ['ca.crt', 'root.crt', 'ca.key'].map((file) => readFileSync(file));
    return new Api(port, ca, undefined, { ...GO_WINDOWS, cert, key });
  }

  async startEtcd(): Promise<void> {
    const peers = this.members.map(({ name, options }) => `${name}=${options.peerUrl}`);
    for (const member of this.members) {
      member.role = 'voter';
      member.clusterFlags = [`--initial-cluster=${peers}`];
      member.start();
      this.usage.add('etcd', member.process?.pid);
    }
    for (const member of this.members) {
      await until(member.name, async () => {
        if (member.process === null) throw new Error(`etcd exited: ${member.log().slice(-500)}`);
        return (await member.status()) !== null;
      });
    }
    const first = this.members[this.scenario.etcd.firstLeader ?? 0];
    await until(`${first.name} as the leader`, async () => {
      if (this.leader === first) return this.elections > 0;
      await this.leader.call('Maintenance/MoveLeader', { 1: first.id }).catch(() => {});
      return false;
    });
  }

  /** Starts the first `count` API servers, and waits until they are ready. */
  async startServers(count = this.servers.length): Promise<void> {
    const starts = this.servers.slice(0, count).map(async ({ name, process }, i) => {
      process.start();
      const root = this.root(this.portOf(i));
      await until(name, async () => {
        if (process.ownExits > 0) throw new Error(`${name} exited. Set TWIN_LOGS to keep its log`);
        return (await root.send('GET', '/readyz')).code === 200;
      });
      root.close();
    });
    await Promise.all(starts);
  }

  /** HAProxy is no Go program, so its timers are multiplied instead. */
  startLoadBalancer(dilation: number): void {
    if (this.servers.length === 1) return;
    const endpoints = this.servers.map((_, i) => `127.0.0.1:${this.portOf(i)}`);
    this.usage.add(RIG, startHaproxy(this.kubernetes.apiServer, endpoints, dilation).pid);
  }

  /** The words that run a program with its host's cores, weight and clock. */
  #prefix({ host, cpuWeight }: Pick<ComponentScenario, 'host' | 'cpuWeight'>): string[] {
    const { cores } = this.scenario.hosts.find(({ name }) => name === host)!;
    const ratio = this.kubernetes.apiServer.replicas[0].cpuWeight / cpuWeight;
    const nice = NICE_MIN + Math.round(Math.log(ratio) / Math.log(WEIGHT_PER_NICE));
    const environment = ['env', `GOMAXPROCS=${cores}`, 'GODEBUG=madvdontneed=1'];
    return [...environment, 'nice', '-n', `${nice}`, ...this.clock.prefix(host)];
  }

  #member(index: number): RealMember {
    const { etcd, hosts } = this.scenario;
    const member = etcd.members[index];
    const url = (port: number): string => `http://127.0.0.1:${port + 10 * index}`;
    const { disks } = hosts.find(({ name }) => name === member.host)!;
    return new RealMember({
      name: member.name,
      namespace: '/proc/self/ns/net',
      prefix: this.#prefix(member),
      clientUrl: url(2379),
      peerUrl: url(2380),
      operatorUrl: url(2381),
      // As kubeadm sets it.
      flags: [...flagsOf(etcd), '--experimental-watch-progress-notify-interval=5s'],
      fsync: disks.find(({ name }) => name === member.walDisk)!.fsync,
      onLog: (line) => {
        if (!line.includes('became leader at term')) return;
        this.leader = this.members[index];
        this.elections++;
      },
    });
  }

  #serverFlags(index: number): string {
    const { etcdMembers } = this.kubernetes.apiServer.replicas[index];
    const members = this.members.filter(({ name }) => etcdMembers.includes(name));
    return `${SERVING} --secure-port=${this.portOf(index)} --client-ca-file=ca.crt
      --etcd-servers=${members.map(({ options }) => options.clientUrl)}
      --advertise-address=127.0.0.1 --endpoint-reconciler-type=none
      --service-account-issuer=rig --service-account-key-file=ca.crt
      --service-account-signing-key-file=ca.key --service-cluster-ip-range=10.96.0.0/16
      --authorization-mode=Node,RBAC --enable-admission-plugins=NodeRestriction
      --feature-gates=${GATES} ${extraArgs(this.kubernetes, 'kubeAPIServer')}`;
  }

  #replica(component: ComponentScenario, flags: string): Replica {
    const { name, host } = component;
    const [program] = name.split('/');
    const [command, ...words] = [
      ...WITH_HOST_NAME,
      host.replace('/', '-'),
      ...this.#prefix(component),
      join(BIN, program),
      ...flags.trim().split(/\s+/),
    ];
    const start = (): ChildProcess => {
      const log = openSync(`${name.replace('/', '-')}.log`, 'a');
      const child = spawn(command, words, { env: ENVIRONMENT, stdio: ['ignore', log, log] });
      this.usage.add(program, child.pid);
      return child;
    };
    return { name, host, process: new Supervised(this.clock, start) };
  }
}
