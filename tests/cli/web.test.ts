/** Tests that `wavetank web` serves one page, to the local machine only, until Ctrl-C. */
import * as assert from 'node:assert/strict';
import { writeFileSync } from 'node:fs';
import { get } from 'node:http';
import { networkInterfaces } from 'node:os';
import { join } from 'node:path';
import { suite } from 'uvu';
import { main } from '../../src/cli/main.ts';
import { servePage } from '../../src/host/page-server.ts';
import { call, temporaryFolder, testIo } from './support.ts';

const test = suite('web');
const folder = temporaryFolder();
test.after(() => folder.remove());

test('the page is served until Ctrl-C, with the scenario inside', async () => {
  const scenario = join(folder.path, 's.yaml');
  writeFileSync(scenario, 'kind: Scenario\n# & <b>\n');
  const stop = new AbortController();
  let out = '';
  let ended = Promise.resolve(-1);
  await new Promise<void>((resolve) => {
    const io = testIo({
      out: (text) => {
        out += text;
        resolve();
      },
      signal: stop.signal,
    });
    ended = main(['web', scenario], io);
  });
  const url = new URL(out.trim());
  assert.equal(url.hostname, '127.0.0.1');
  const html = await (await fetch(url)).text();
  assert.match(html, /^<!doctype html>.*What if\?/s);
  const [, start] = /data-start="#([^"]*)"/.exec(html) ?? [];
  assert.equal(new URLSearchParams(start).get('yaml'), 'kind: Scenario\n# & <b>\n');
  assert.equal((await fetch(new URL('/etc/passwd', url))).status, 404);
  stop.abort();
  assert.equal(await ended, 0);
  await assert.rejects(fetch(url));
});

test('the server is not reachable on an external interface', async () => {
  const server = await servePage('page', 0);
  const { port } = new URL(server.url);
  const outside = Object.values(networkInterfaces())
    .flatMap((all) => all ?? [])
    .find(({ internal, family }) => !internal && family === 'IPv4');
  if (outside !== undefined) await assert.rejects(fetch(`http://${outside.address}:${port}/`));
  await server.close();
});

test('serves the page only under the names of the loopback address', async () => {
  const server = await servePage('page', 0);
  const { port } = new URL(server.url);
  const statusUnder = (name: string): Promise<number | undefined> =>
    new Promise((resolve) => {
      const headers = { host: `${name}:${port}` };
      get(server.url, { headers }, (response) => resolve(response.resume().statusCode));
    });
  const names = ['127.0.0.1', 'localhost', 'site.example', 'localhost.example'];
  const statuses = await Promise.all(names.map(statusUnder));
  await server.close();
  assert.deepEqual(statuses, [200, 200, 403, 403]);
});

test('reports an error if the port is in use', async () => {
  const server = await servePage('page', 0);
  const { port } = new URL(server.url);
  const printed = await call(['web', '--port', port]);
  assert.equal(printed.code, 2);
  assert.match(printed.err, /WT8070 .*port/);
  await server.close();
});

test.run();
