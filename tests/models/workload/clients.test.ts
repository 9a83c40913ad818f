/** Checks the timeouts, retries and connections of loads and agents. */
import * as assert from 'node:assert/strict';
import { suite } from 'uvu';
import { overloadRun } from '../../support/overload.ts';

const test = suite('clients of loads and agents');
const CALLS = 'wavetank_load_requests';
const RETRIES = 'wavetank_api_client_retries_total';
const HANDSHAKES = 'wavetank_apiserver_tls_handshakes_total';
const UPDATES = { verb: 'update', resource: 'configmaps' };
const PAUSE = { horizon: '20s', faults: [{ pause: 'etcd/0', at: '2s', for: '6s' }] };

/** One call at 3 s, while etcd is paused until 8 s. */
function oneCall(client: object) {
  const load = [
    { name: 'a', start: '3s', stop: '3001ms', client, requests: { ...UPDATES, clients: 1 } },
  ];
  const run = overloadRun({ load }, PAUSE);
  return [run.count(CALLS, 'ClientTimeout'), run.count(RETRIES), run.count(CALLS, '200')];
}

test('a call waits by default, and fails at its timeout', () => {
  assert.deepEqual(oneCall({}), [0, 0, 1]);
  assert.deepEqual(oneCall({ timeout: '1s' }), [1, 0, 0]);
});

test('retries double their delay up to its limit, and end after the last one', () => {
  const client = { timeout: '500ms', retries: 9, backoff: '400ms', jitter: 0 };
  // Attempts at 3, 3.9, 5.2, 7.3 and 11 s. With the limit, one every 0.9 s until 8.4 s.
  assert.deepEqual(oneCall(client), [4, 4, 1]);
  assert.deepEqual(oneCall({ ...client, backoffMax: '400ms' }), [6, 6, 1]);
  assert.deepEqual(oneCall({ ...client, retries: 2 }), [3, 2, 0]);
});

test("an agent's calls time out and are retried too", () => {
  const agent = {
    name: 'a',
    calls: [{ ...UPDATES, rate: '1/s' }],
    client: { timeout: '1s', retries: 1 },
  };
  // Ten replicas send about 50 calls between 2 and 7 s.
  const retries = overloadRun({ agents: [agent] }, PAUSE).count(RETRIES);
  assert.ok(retries >= 35 && retries <= 70, `${retries}`);
});

test('every call without a stream dials, unless connections are limited', () => {
  const [one, limited, pool] = [{ count: 1 }, { count: 1, connections: 1 }, {}].map((client) => {
    const load = [
      {
        name: 'a',
        start: '2s',
        stop: '2001ms',
        client,
        requests: { verb: 'get', resource: 'configmaps', clients: 150 },
      },
    ];
    const run = overloadRun({ load }, { horizon: '10s' });
    assert.equal(run.count(CALLS, '200'), 150);
    return run.count(HANDSHAKES);
  });
  // 150 calls dial. The first connection takes 100 of them, and 50 dial again.
  assert.deepEqual([one, limited, pool], [200, 1, 1]);
});

test('a client that ignores Retry-After sees each rejection', () => {
  const [obeying, ignoring] = [true, false].map((retryAfter) => {
    const load = [
      { name: 'a', stop: '8s', client: { retryAfter }, requests: { ...UPDATES, rate: '80/s' } },
    ];
    return overloadRun({ load }, PAUSE).count(CALLS, '429');
  });
  assert.ok(obeying === 0 && ignoring > 50, `${[obeying, ignoring]}`);
});

test('etcd commits writes that their clients have given up', () => {
  const load = [{ name: 'a', client: { timeout: '50ms' }, requests: { ...UPDATES, rate: '10/s' } }];
  const run = overloadRun(
    { load },
    { horizon: '11s', etcd: { members: 1, disk: { fsync: '100ms' } } },
  );
  assert.equal(run.count(CALLS, '200'), 0);
  assert.ok(run.count('apiserver_watch_cache_events_received_total', 'configmaps') > 80);
});

test.run();
