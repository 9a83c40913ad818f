/** Starts a real etcd and kube-apiserver on this machine, calls them, and reads their /proc. */
import { type ChildProcess, spawn } from 'node:child_process';
import { once } from 'node:events';
import { mkdtempSync, readFileSync, rmSync } from 'node:fs';
import { connect } from 'node:http2';
import { Agent, request } from 'node:https';
import { setTimeout as sleep } from 'node:timers/promises';

const PORT = Number(process.env.PORT ?? 16443);
const ETCD = `http://127.0.0.1:${PORT + 1}`;
const [cert, key, ca] = ['admin.crt', 'admin.key', 'ca.crt'].map((f) => readFileSync(`pki/${f}`));
const agent = new Agent({ cert, key, ca, keepAlive: true });
const started: ChildProcess[] = [];

interface Response {
  readonly code: number;
  readonly body: Buffer;
}

/** A GET, or a POST of `body`. */
export function call(path: string, body?: object, accept = '*/*'): Promise<Response> {
  const method = body === undefined ? 'GET' : 'POST';
  const headers = { 'content-type': 'application/json', accept };
  return new Promise((resolve) => {
    request({ host: '127.0.0.1', port: PORT, path, method, headers, agent }, (response) => {
      const chunks: Buffer[] = [];
      response.on('data', (chunk: Buffer) => chunks.push(chunk));
      response.on('end', () =>
        resolve({ code: response.statusCode ?? 0, body: Buffer.concat(chunks) }),
      );
    })
      .on('error', (error) => resolve({ code: 0, body: Buffer.from(error.message) }))
      .end(JSON.stringify(body));
  });
}

export async function create(path: string, object: object): Promise<void> {
  const { code, body } = await call(path, object);
  if (code !== 201) throw new Error(`${path}: ${body}`);
}

export async function untilOk(path: string, accept?: string): Promise<Buffer> {
  for (let attempt = 0; attempt < 600; attempt++) {
    const { code, body } = await call(path, undefined, accept);
    if (code === 200) return body;
    await sleep(250);
  }
  throw new Error(`${path} did not return 200`);
}

/** Opens watches on one new HTTP/2 connection. They end with the server. */
export async function watch(paths: readonly string[]): Promise<void> {
  const session = connect(`https://127.0.0.1:${PORT}`, { cert, key, ca }).on('error', () => {});
  const accept = 'application/vnd.kubernetes.protobuf';
  const streams = paths.map((path) => session.request({ ':path': path, accept }).resume());
  await Promise.all(
    streams.map((stream) =>
      once(
        stream.on('error', () => {}),
        'response',
      ),
    ),
  );
}

/** Starts a kube-apiserver and waits until it is ready. */
export async function startServer(
  more: readonly string[] = [],
  env: NodeJS.ProcessEnv = {},
): Promise<ChildProcess> {
  const flags = `--etcd-servers=${ETCD} --secure-port=${PORT} --bind-address=127.0.0.1
    --tls-cert-file=pki/server.crt --tls-private-key-file=pki/server.key --client-ca-file=pki/ca.crt
    --service-account-issuer=https://kubernetes.default.svc --service-account-key-file=pki/sa.pub
    --service-account-signing-key-file=pki/sa.key --service-cluster-ip-range=10.96.0.0/16
    --authorization-mode=Node,RBAC --endpoint-reconciler-type=none`.split(/\s+/);
  const server = spawn('bin/kube-apiserver', [...flags, ...more], { stdio: 'ignore', env });
  started.push(server);
  await untilOk('/readyz');
  return server;
}

export async function stop(child: ChildProcess): Promise<void> {
  if (child.kill('SIGKILL')) await once(child, 'exit');
}

/** Starts an empty etcd, runs `measure`, then stops all servers. */
export async function withEtcd(measure: () => Promise<void>): Promise<void> {
  const data = mkdtempSync('/dev/shm/measure-');
  const urls = [`--listen-client-urls=${ETCD}`, `--advertise-client-urls=${ETCD}`];
  const peers = `--listen-peer-urls=http://127.0.0.1:${PORT + 2}`;
  started.push(spawn('bin/etcd', ['--data-dir', data, ...urls, peers], { stdio: 'ignore' }));
  try {
    await measure();
  } finally {
    await Promise.all(started.splice(0).map(stop));
    rmSync(data, { recursive: true });
    agent.destroy();
  }
}

export function cpuMs({ pid }: ChildProcess): number {
  const fields = readFileSync(`/proc/${pid}/stat`, 'utf8').split(' ');
  return 10 * (Number(fields[13]) + Number(fields[14]));
}

/** Resident memory now (VmRSS) or at its peak (VmHWM). */
export function megabytes({ pid }: ChildProcess, name: 'VmRSS' | 'VmHWM'): number {
  const line = new RegExp(`${name}:\\s+(\\d+)`).exec(readFileSync(`/proc/${pid}/status`, 'utf8'));
  return Math.round(Number(line?.[1]) * 0.001024);
}
