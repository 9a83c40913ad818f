/** Runs a real etcd, API server, controller manager and scheduler on loopback. */
import { type ChildProcess, execFileSync, spawn } from 'node:child_process';
import { randomUUID } from 'node:crypto';
import { once } from 'node:events';
import { mkdtempSync, openSync, readFileSync, renameSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { isAbsolute, join } from 'node:path';
import { setTimeout as sleep } from 'node:timers/promises';
import { Api, GO_WINDOWS } from './api.ts';

export const PROCESSES = ['apiserver', 'controller-manager', 'scheduler', 'etcd'] as const;

const SERVING = '--bind-address=127.0.0.1 --tls-cert-file=cert --tls-private-key-file=key';
/** Both features need watch progress requests, which etcd has from 3.4.31 on. */
export const GATES = 'WatchList=false,SizeBasedListCostEstimate=false';
/** An API server derives its identity from the host name, which is the next argument. */
export const WITH_HOST_NAME = ['unshare', '--uts', 'sh', '-c', 'hostname "$0" && exec "$@"'];

function componentFlags(qps: number, burst: number): string {
  return `${SERVING} --authorization-always-allow-paths=/metrics --kube-api-qps=${qps}
    --kube-api-burst=${burst} --leader-elect-renew-deadline=50s --leader-elect-lease-duration=60s`;
}

export async function until(what: string, isDone: () => Promise<boolean> | boolean): Promise<void> {
  for (let attempt = 0; attempt < 1200; attempt++) {
    if (await isDone()) return;
    await sleep(500);
  }
  throw new Error(`timed out: ${what}`);
}

export interface PlaneOptions {
  /** Keeps the keys and logs here, instead of in a temporary directory. */
  readonly directory?: string;
  /** Users have certificates instead of tokens. Only `admin` and nodes are then in a group. */
  readonly hasClientCertificates?: boolean;
  readonly authorizationMode?: string;
  readonly etcdFlags?: string;
  /** A command that runs the API server, such as `taskset -c 0`. */
  readonly apiServerCommand?: readonly string[];
  readonly etcdDirectory?: string;
  /** The URLs of a running etcd. Without them, a single member is started. */
  readonly etcdServers?: readonly string[];
  /** Further users, each with its group. */
  readonly users?: Readonly<Record<string, string>>;
  /** The API server's, for a version that does not know the default ones. */
  readonly featureGates?: string;
  /** Further flags of every API server process. */
  readonly apiServerFlags?: string;
}

/** Tells the replicas of a program apart. */
export interface Placement {
  /** Of the process and its log. Default: the program's. */
  readonly name?: string;
  /** A command that runs the program. */
  readonly prefix?: readonly string[];
}

export class ControlPlane {
  /** When the present API server process started, in Unix time. */
  apiServerStartMs = 0;
  readonly #directory: string;
  readonly #certificates = new Map<string, Buffer>();
  readonly #secret = randomUUID();
  readonly #children = new Map<string, ChildProcess>();
  readonly #clients: Api[] = [];
  readonly #bin: string;
  readonly #port: number;
  readonly #options: PlaneOptions;

  /** `bin` has the programs. The processes listen on `port` and the four ports after it. */
  constructor(bin: string, port: number, options: PlaneOptions = {}) {
    this.#options = options;
    this.#directory = options.directory ?? mkdtempSync(join(tmpdir(), 'wavetank-cluster-'));
    this.#bin = bin;
    this.#port = port;
  }

  /** Starts only etcd and the API server. */
  async startApiServer(nodes: number): Promise<void> {
    this.writeCredentials(nodes);
    if (this.#options.etcdServers !== undefined) return this.restartApiServer();
    const port = this.#port;
    const [etcd, peer] = [3, 4].map((offset) => `http://127.0.0.1:${port + offset}`);
    this.#spawn(
      'etcd',
      `--data-dir=${this.#options.etcdDirectory ?? 'data'}
      --listen-client-urls=${etcd} --advertise-client-urls=${etcd}
      --listen-peer-urls=${peer} --initial-advertise-peer-urls=${peer}
      --initial-cluster=default=${peer} ${this.#options.etcdFlags ?? ''}`,
    );
    await this.restartApiServer();
  }

  /** Kills the API server if it runs, starts it at once, and returns when it is ready. */
  async restartApiServer(flags = ''): Promise<void> {
    const old = this.#children.get('kube-apiserver');
    if (old?.kill('SIGKILL')) await once(old, 'exit');
    const port = this.#port;
    const etcd = this.#options.etcdServers?.join() ?? `http://127.0.0.1:${port + 3}`;
    this.spawnApiServer(etcd, flags, { prefix: this.#options.apiServerCommand });
    await until('API server', async () => (await this.#get(port, '/readyz')).code === 200);
  }

  spawnApiServer(etcd: string, flags: string, placement: Placement): void {
    const { hasClientCertificates, authorizationMode = 'Node,RBAC' } = this.#options;
    const users = hasClientCertificates ? '--client-ca-file=cert' : '--token-auth-file=tokens';
    this.apiServerStartMs = Date.now();
    this.#spawn(
      'kube-apiserver',
      `${SERVING} --secure-port=${this.#port} --etcd-servers=${etcd}
      --advertise-address=127.0.0.1 --endpoint-reconciler-type=none ${users}
      --service-account-issuer=https://kubernetes.default.svc --service-account-key-file=key
      --service-account-signing-key-file=key --service-cluster-ip-range=10.96.0.0/16
      --authorization-mode=${authorizationMode} --http2-max-streams-per-connection=1000
      --feature-gates=${this.#options.featureGates ?? GATES} ${flags}
      ${this.#options.apiServerFlags ?? ''}`,
      placement,
    );
  }

  async start(nodes: number, qps = 100, burst = 100): Promise<void> {
    await this.startApiServer(nodes);
    this.startComponents(qps, burst);
  }

  /** Starts the controller manager, with `flags`, and the scheduler. */
  startComponents(qps: number, burst: number, flags = ''): void {
    this.startControllers(qps, burst, flags);
    this.startScheduler(qps, burst);
  }

  startControllers(qps: number, burst: number, flags = '', placement?: Placement): void {
    this.#spawn(
      'kube-controller-manager',
      `${componentFlags(qps, burst)} --secure-port=${this.#port + 1} --root-ca-file=cert
      --kubeconfig=${this.kubeconfig('system:kube-controller-manager')} --flex-volume-plugin-dir=flex
      --service-account-private-key-file=key --use-service-account-credentials ${flags}`,
      placement,
    );
  }

  startScheduler(qps: number, burst: number, flags = '', placement?: Placement): void {
    this.#spawn(
      'kube-scheduler',
      `${componentFlags(qps, burst)} --secure-port=${this.#port + 2}
      --kubeconfig=${this.kubeconfig('system:kube-scheduler')} ${flags}`,
      placement,
    );
  }

  /** Starts another program, of `bin` unless its path is absolute. `stop` also ends it. */
  startProgram(
    name: string,
    program: string,
    flags: string,
    prefix: readonly string[] = [],
  ): ChildProcess {
    this.#spawn(program, flags, { prefix, name });
    return this.child(name);
  }

  client(user: string, port = this.#port, windows = {}): Api {
    const { cert, key } = this.tls;
    const api = this.#options.hasClientCertificates
      ? new Api(port, cert, undefined, { ...GO_WINDOWS, cert: this.certificate(user), key })
      : new Api(port, cert, this.#secret + user, windows);
    this.#clients.push(api);
    return api;
  }

  /** A client for large responses. A client with a certificate is always one. */
  loadClient(user: string): Api {
    return this.client(user, this.#port, GO_WINDOWS);
  }

  /** A client certificate. Its key is that of `tls`. */
  certificate(user: string): Buffer {
    const nodes = user.startsWith('system:node:') ? '/O=system:nodes' : '';
    const subject = `${user === 'admin' ? '/O=system:masters' : nodes}/CN=${user}`;
    const request = `req -x509 -key key -CA cert -CAkey key -days 1 -subj ${subject}`.split(' ');
    const certificate =
      this.#certificates.get(user) ?? execFileSync('openssl', request, { cwd: this.#directory });
    this.#certificates.set(user, certificate);
    return certificate;
  }

  /** What another program needs to call the API server as `user`. */
  access(user: string): { server: string; certificate: string; token: string } {
    const server = `https://127.0.0.1:${this.#port}`;
    return { server, certificate: join(this.#directory, 'cert'), token: this.#secret + user };
  }

  /** The serving certificate and its key, for other servers on loopback. */
  get tls(): { cert: Buffer; key: Buffer } {
    const read = (name: string): Buffer => readFileSync(join(this.#directory, name));
    return { cert: read('cert'), key: read('key') };
  }

  log(program: string): string {
    return readFileSync(join(this.#directory, `${program}.log`), 'utf8');
  }

  child(program: string): ChildProcess {
    const child = this.#children.get(program);
    if (child === undefined) throw new Error(`${program} was not started`);
    return child;
  }

  pid(process: (typeof PROCESSES)[number]): number | undefined {
    return this.#children.get(process === 'etcd' ? process : `kube-${process}`)?.pid;
  }

  /** Writes a kubeconfig with the context `loopback`, and returns its path. */
  kubeconfig(user: string): string {
    const path = join(this.#directory, `${user.replaceAll(':', '-')}.json`);
    const { server, token } = this.access(user);
    const cluster = { server, 'certificate-authority': 'cert' };
    const credentials = this.#options.hasClientCertificates
      ? {
          'client-certificate-data': this.certificate(user).toString('base64'),
          'client-key-data': this.tls.key.toString('base64'),
        }
      : { token };
    const config = {
      apiVersion: 'v1',
      kind: 'Config',
      clusters: [{ name: 'loopback', cluster }],
      users: [{ name: user, user: credentials }],
      contexts: [{ name: 'loopback', context: { cluster: 'loopback', user } }],
      'current-context': 'loopback',
    };
    // Another replica can be reading the file.
    writeFileSync(`${path}.new`, JSON.stringify(config));
    renameSync(`${path}.new`, path);
    return path;
  }

  async scrape(process: (typeof PROCESSES)[number]): Promise<string> {
    const port = this.#port + PROCESSES.indexOf(process);
    if (process === 'etcd') return (await fetch(`http://127.0.0.1:${port}/metrics`)).text();
    const { code, text } = await this.#get(port, '/metrics');
    if (code !== 200) throw new Error(`${process} /metrics: ${code} ${text}`);
    return text;
  }

  /** From /proc, because a scrape itself takes CPU time. */
  cpuSeconds(process: (typeof PROCESSES)[number]): number {
    const fields = readFileSync(`/proc/${this.pid(process)}/stat`, 'utf8').split(' ');
    return (Number(fields[13]) + Number(fields[14])) / 100;
  }

  async stop(): Promise<void> {
    for (const client of this.#clients) client.close();
    const children = [...this.#children.values()];
    await Promise.all(children.map((child) => child.kill('SIGKILL') && once(child, 'exit')));
    if (this.#options.directory === undefined) rmSync(this.#directory, { recursive: true });
  }

  async #get(port: number, path: string): ReturnType<Api['send']> {
    const api = this.client('admin', port);
    const response = await api.send('GET', path, undefined, 'text/plain');
    api.close();
    return response;
  }

  writeCredentials(nodes: number): void {
    const request = `req -x509 -newkey rsa:2048 -nodes -keyout key -out cert -days 1
      -subj /CN=loopback -addext subjectAltName=IP:127.0.0.1`;
    execFileSync('openssl', request.split(/\s+/), { cwd: this.#directory, stdio: 'ignore' });
    const users = [
      ['admin', 'system:masters'],
      ['operator', 'operators'],
      ['viewer', 'viewers'],
      ...Object.entries(this.#options.users ?? {}),
      ...['controller-manager', 'scheduler', 'proxy'].map((name) => [
        `system:kube-${name}`,
        'none',
      ]),
      ...Array.from({ length: nodes }, (_, i) => [`system:node:node-${i}`, 'system:nodes']),
    ];
    const lines = users.map(([user, group]) => `${this.#secret}${user},${user},${user},${group}\n`);
    writeFileSync(join(this.#directory, 'tokens'), lines.join(''));
  }

  #spawn(program: string, flags: string, { prefix = [], name = program }: Placement = {}): void {
    const log = openSync(join(this.#directory, `${name}.log`), 'w');
    const path = isAbsolute(program) ? program : join(this.#bin, program);
    const [command, ...args] = [...prefix, path, ...flags.trim().split(/\s+/)];
    const child = spawn(command, args, {
      cwd: this.#directory,
      stdio: ['ignore', log, log],
    });
    this.#children.set(name, child);
    process.setMaxListeners(0).once('exit', () => child.kill('SIGKILL'));
  }
}
