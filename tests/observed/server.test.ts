/** Tests authentication to Prometheus, using a fake server on loopback with canned responses. */
import * as assert from 'node:assert/strict';
import { writeFileSync } from 'node:fs';
import { createServer, type IncomingMessage } from 'node:http';
import { join } from 'node:path';
import { suite } from 'uvu';
import { call, type Printed, temporaryFolder } from '../cli/support.ts';

const test = suite('prometheus server');

const TOKEN = 'right-token';
const BASIC = `Basic ${Buffer.from('reader:p@ss/word').toString('base64')}`;
const ALLOWED = [`Bearer ${TOKEN}`, BASIC];

/** Metrics of one etcd member that applies ten proposals per second. */
const SERIES = [
  ['etcd_server_has_leader', () => 1],
  ['etcd_server_proposals_applied_total', (second: number) => 10 * second],
] as const;

function answer({ url = '', headers }: IncomingMessage): { status: number; body: unknown } {
  if (!ALLOWED.includes(headers.authorization ?? '')) {
    return { status: 401, body: 'Unauthorized' };
  }
  if (url.startsWith('/team/api/v1/label/__name__/values?')) {
    return { status: 200, body: { status: 'success', data: SERIES.map(([name]) => name) } };
  }
  assert.equal(url, '/team/api/v1/query_range');
  const result = SERIES.map(([name, valueAt]) => ({
    metric: { __name__: name, instance: 'a:2379' },
    values: [0, 30, 60].map((second) => [1e9 + second, `${valueAt(second)}`]),
  }));
  return { status: 200, body: { status: 'success', data: { resultType: 'matrix', result } } };
}

interface Given {
  readonly user?: string;
  readonly args?: readonly string[];
  readonly env?: Readonly<Record<string, string>>;
}

const NAMES = ['TOKEN', 'USER', 'PASSWORD'].map((name) => `WAVETANK_PROMETHEUS_${name}`);

/** Runs `calibrate` against the fake server with these credentials and returns its output. */
async function calibrated({ user = '', args = [], env = {} }: Given): Promise<Printed> {
  const server = createServer((request, response) => {
    const { status, body } = answer(request);
    request.resume();
    response.writeHead(status).end(JSON.stringify(body));
  });
  await new Promise<void>((resolve) => server.listen(0, '127.0.0.1', resolve));
  const address = server.address();
  const port = typeof address === 'object' ? address?.port : 0;
  const before = NAMES.map((name) => process.env[name]);
  for (const name of NAMES) delete process.env[name];
  Object.assign(process.env, env);
  const { path, remove } = temporaryFolder();
  try {
    const source = `http://${user}127.0.0.1:${port}/team/graph`;
    const out = ['--out', join(path, 'made.yaml')];
    return await call(['import', '--from-prometheus', source, ...out, ...args]);
  } finally {
    remove();
    for (const [i, name] of NAMES.entries()) {
      if (before[i] === undefined) delete process.env[name];
      else process.env[name] = before[i];
    }
    server.closeAllConnections();
    await new Promise((resolve) => server.close(resolve));
  }
}

async function withTokenFile(text: string): Promise<Printed> {
  const { path, remove } = temporaryFolder();
  try {
    const file = join(path, 'token');
    writeFileSync(file, text);
    return await calibrated({ args: ['--token-file', file] });
  } finally {
    remove();
  }
}

test('authenticates with a token from a file or the environment', async () => {
  const file = await withTokenFile(`${TOKEN}\n`);
  assert.equal(file.code, 0, file.err);
  assert.match(file.out, /compare-cluster .* --last 3600s --token-file /);
  const env = await calibrated({ env: { WAVETANK_PROMETHEUS_TOKEN: TOKEN } });
  assert.equal(env.code, 0, env.err);
});

test('uses basic auth from the environment or the URL, and hides the password', async () => {
  const [WAVETANK_PROMETHEUS_USER, WAVETANK_PROMETHEUS_PASSWORD] = ['reader', 'p@ss/word'];
  const env = await calibrated({ env: { WAVETANK_PROMETHEUS_USER, WAVETANK_PROMETHEUS_PASSWORD } });
  assert.equal(env.code, 0, env.err);
  const address = await calibrated({ user: 'reader:p%40ss%2Fword@' });
  assert.equal(address.code, 0, address.err);
  assert.doesNotMatch(address.out + address.err, /p%40ss|p@ss/);
});

test('a rejected token gives a hint and is not printed', async () => {
  const { code, err } = await withTokenFile('wrong-token');
  assert.equal(code, 2);
  assert.match(err, /WT8057 http:\/\/127\.0\.0\.1:\d+\/team\D+401/);
  assert.match(err, /--token-file FILE or WAVETANK_PROMETHEUS_TOKEN/);
  assert.doesNotMatch(err, /wrong-token/);
});

test('reports a malformed token or URL without printing the secret', async () => {
  const lines = await withTokenFile('secret-a\nsecret-b\n');
  assert.equal(lines.code, 2);
  assert.match(lines.err, /WT8059 .*\/token\b/);
  assert.doesNotMatch(lines.err, /secret/);
  const address = await calibrated({ user: 'reader:secret/word@' });
  assert.equal(address.code, 2);
  assert.match(address.err, /WT8058 .*\n.*WAVETANK_PROMETHEUS_PASSWORD/);
  assert.doesNotMatch(address.err, /secret/);
});

test.run();
