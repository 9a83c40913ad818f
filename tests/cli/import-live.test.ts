/** Tests `import --cluster` with a stand-in for kubectl that serves three API servers in turn. */
import * as assert from 'node:assert/strict';
import { readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { suite } from 'uvu';
import { call, temporaryFolder } from './support.ts';

const test = suite('cli: import --cluster');
const { path: folder, remove } = temporaryFolder();
const [out, log] = ['cluster.yaml', 'log'].map((name) => join(folder, name));
const { PATH } = process.env;
const list = (kind: string, items: object[], token = '') =>
  JSON.stringify({ kind: `${kind}List`, apiVersion: 'v1', metadata: { continue: token }, items });
const node = (name: string) => ({
  metadata: { name },
  status: { capacity: { cpu: '4', memory: '8Gi' } },
});
const leases = ['10:00:00', '10:00:05', '10:00:09', '09:30:00'].map((time) => ({
  spec: { renewTime: `2026-01-01T${time}Z` },
}));

const CLUSTER = `case "$5" in
/metrics) n=$(grep -c /metrics '${log}')
  echo "process_start_time_seconds 1000.$((n / 2 % 3))"
  echo "go_memstats_last_gc_time_seconds $((9000 + n))"
  echo 'apiserver_request_total{verb="GET",resource="pods"}' $((n / 2 % 3 * 1000000))
  echo 'apiserver_storage_objects{resource="configmaps"} 40' ;;
*/leases*) echo '${list('Lease', leases)}' ;;
*/nodes*continue=a%2Bb) echo '${list('Node', [node('b')])}' ;;
*/nodes*) echo '${list('Node', [node('a')], 'a+b')}' ;;
*/secrets*) echo '${list('Secret', [{ metadata: { name: 's' }, data: { key: 'hunter2' } }])}' ;;
*/configmaps*) echo 'Error from server (Forbidden): no' >&2; exit 1 ;;
*) echo '{}' ;;
esac`;

async function importWith(script: string | null) {
  writeFileSync(log, '');
  writeFileSync(out, 'kind: Scenario\n');
  writeFileSync(join(folder, 'kubectl'), `#!/bin/sh\necho "$*" >> '${log}'\n${script}\n`, {
    mode: 0o755,
  });
  process.env.PATH = script === null ? join(folder, 'empty') : `${folder}:${PATH}`;
  const printed = await call(['import', '--context', 'a;b', '--elapsed', '10ms', '--out', out]);
  process.env.PATH = PATH;
  return { ...printed, yaml: readFileSync(out, 'utf8') };
}

test.after(remove);

test('reads pages, pairs the scrapes of each replica, and names what is denied', async () => {
  const { code, out, err, yaml } = await importWith(CLUSTER);
  assert.equal(code, 0, err);
  assert.match(yaml, /names: \[ a, b \]/);
  assert.match(yaml, /replicas: 3\b/);
  // Each replica's counter is constant. Only a wrong pairing would give a rate.
  assert.doesNotMatch(yaml, /get-pods/);
  assert.match(err, /skipped \(Forbidden\): configmaps/);
  assert.match(yaml, /kind: ConfigMap, name: configmaps, copies: 40/);
  assert.doesNotMatch(out + err + yaml, /hunter2/);
  for (const line of readFileSync(log, 'utf8').trim().split('\n')) {
    assert.match(line, /^--context=a;b \S+ get --raw (\/version|\/metrics|\S+\?limit=\S+)$/);
  }
});

for (const [what, script, message] of [
  ['a missing kubectl', null, /cannot run kubectl/],
  [
    'an unreachable server',
    'echo "The connection was refused" >&2; exit 1',
    /connection was refused/,
  ],
  ['a broken response', 'echo \'{"data": hunter2\'', /the response is not JSON/],
] as const) {
  test(`${what} is an error and changes no file`, async () => {
    const { code, err, yaml } = await importWith(script);
    assert.deepEqual([code, yaml], [2, 'kind: Scenario\n']);
    assert.match(err, message);
    assert.doesNotMatch(err, /hunter2/);
  });
}

test.run();
