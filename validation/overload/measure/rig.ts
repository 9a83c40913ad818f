/** Runs etcd and an API server on the first core, and the client-go programs on the second. */
import { execFile, execFileSync } from 'node:child_process';
import { randomBytes, randomUUID } from 'node:crypto';
import { promisify } from 'node:util';
import { bindRole, tokenOf } from '../../measure/objects.ts';
import { ControlPlane } from '../../twin/processes/control-plane.ts';
import type { Series } from '../cases.ts';

const PORT = 29100;
const DEFAULT = '/api/v1/namespaces/default';
const ACCOUNTS = { writer: 'apps', agent: 'apps', leader: 'kube-system' };

/** `admin` is in system:masters, and `operator` is an ordinary administrator. */
export type User = keyof typeof ACCOUNTS | 'admin' | 'operator';

export interface ClientEvent {
  readonly kind: string;
  readonly start: number;
  readonly end: number;
  readonly isOk: boolean;
}

const appOf = (index: number): string => `app-${Math.floor(index / 10)}`;

function statusOf(index: number): object {
  const at = new Date(Date.now() - 1e6 * index).toISOString();
  const types = ['Initialized', 'Ready', 'ContainersReady', 'PodScheduled'];
  const conditions = types.map((type) => ({ type, status: 'True', lastTransitionTime: at }));
  const containerStatuses = [appOf(index), 'proxy'].map((name) => ({
    name,
    containerID: `containerd://${randomBytes(32).toString('hex')}`,
    ready: true,
    state: { running: { startedAt: at } },
  }));
  const podIP = `10.1.${index % 30}.${Math.floor(index / 30)}`;
  return { status: { phase: 'Running', podIP, startTime: at, conditions, containerStatuses } };
}

function podOf(index: number): object {
  const app = appOf(index);
  const probe = { httpGet: { path: '/healthz', port: 8080 } };
  const container = (name: string): object => ({
    name,
    image: `example.com/${name}@sha256:${randomBytes(32).toString('hex')}`,
    env: Array.from({ length: 8 }, (_, i) => ({ name: `SETTING_${i}`, value: `${app}-${i}` })),
    resources: { requests: { cpu: '10m', memory: '64Mi' } },
    readinessProbe: probe,
    livenessProbe: probe,
  });
  const owner = { apiVersion: 'apps/v1', kind: 'ReplicaSet', name: app, uid: randomUUID() };
  return {
    metadata: { name: `${app}-${index}`, labels: { app }, ownerReferences: [owner] },
    spec: { nodeName: `node-${index % 30}`, containers: [container(app), container('proxy')] },
  };
}

export class Rig {
  readonly plane: ControlPlane;
  readonly #command = ['taskset', '-c', '0'];
  readonly #clients: string;
  readonly #tokens = new Map<string, string>();

  constructor(bin: string, clients: string, { featureGates }: Series) {
    this.#clients = clients;
    this.plane = new ControlPlane(bin, PORT, {
      featureGates,
      apiServerCommand: this.#command,
      apiServerFlags: '--http2-max-streams-per-connection=100',
    });
  }

  async fill({ pods, hasStatus, configMaps }: Series): Promise<void> {
    await this.plane.startApiServer(0);
    const api = this.plane.client('admin');
    await api.create('/api/v1/namespaces', { metadata: { name: 'apps' } });
    await api.create(`${DEFAULT}/serviceaccounts`, { metadata: { name: 'default' } });
    await bindRole(api, 'cluster-admin', 'Group', ['operators', 'system:serviceaccounts']);
    for (const [name, namespace] of Object.entries(ACCOUNTS)) {
      this.#tokens.set(name, await tokenOf(api, namespace, name));
    }
    for (let i = 0; i < pods; i++) {
      await api.create(`${DEFAULT}/pods`, podOf(i));
      if (hasStatus)
        await api.send('PATCH', `${DEFAULT}/pods/${appOf(i)}-${i}/status`, statusOf(i));
    }
    for (let i = 0; i < configMaps; i++)
      await api.create(`${DEFAULT}/configmaps`, {
        metadata: { name: `cm-${i}` },
        data: { v: 'x'.repeat(800) },
      });
    api.close();
  }

  /** Starts a new API server. It shares `cores` with etcd. */
  async reset(cores: number): Promise<void> {
    this.#command[2] = `0-${cores - 1}`;
    execFileSync('taskset', ['-apc', this.#command[2], `${this.plane.pid('etcd')}`]);
    await this.plane.restartApiServer();
  }

  /** A `niceness` above 0 keeps a busy program from delaying the leader and the admin. */
  async run(user: User, flags: object, niceness = 0): Promise<ClientEvent[]> {
    const { certificate, token } = this.plane.access(user);
    const all = { port: PORT, ca: certificate, token: this.#tokens.get(user) ?? token, ...flags };
    const args = Object.entries(all).map(([name, value]) => `-${name}=${value}`);
    const command = ['-c', '1', 'nice', `-n${niceness}`, this.#clients, ...args];
    const env = { ...process.env, GOGC: '300', GOMEMLIMIT: '10GiB' };
    const { stdout } = await promisify(execFile)('taskset', command, { env, maxBuffer: 1e9 });
    return stdout.split('\n').map((line) => {
      const [kind, start, end, ok] = line.split(',');
      return { kind, start: Number(start), end: Number(end), isOk: ok === '1' };
    });
  }
}
