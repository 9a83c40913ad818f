/** Measures the etcd model in its own process. It takes the case as JSON and prints a sample. */
import { countOf } from '../../engine/metrics/index.ts';
import { createRun } from '../../src/run/create-run.ts';
import { parseScenario } from '../../src/scenario/parse-scenario.ts';

export interface EtcdCase {
  readonly members: number;
  /** One entry of `workload:`. */
  readonly workload: string;
  readonly horizonSeconds: number;
}

export interface EtcdSample {
  readonly requests: number;
  readonly events: number;
  readonly cpuNs: number;
  /** Live heap after a garbage collection at the end of the run, before the result is built. */
  readonly heapBytes: number;
}

const { members, workload, horizonSeconds } = JSON.parse(process.argv[2]) as EtcdCase;
const text = `
apiVersion: wavetank/v1alpha1
kind: Scenario
metadata: { name: bench }
horizon: ${horizonSeconds}s
warmup: 0s
seriesInterval: ${horizonSeconds}s
replications: 1
etcd:
  version: "3.5"
  members: ${members}
  disk: { fsync: { lognormal: { p50: 1ms, p99: 4ms } } }
network: { peerRtt: 0.5ms, clientRtt: 0.2ms }
workload:
  - { name: bench, ${workload} }
`;

function sample(round: number): EtcdSample {
  const { scenario, problems } = parseScenario(text, { file: 'bench', atReference: true });
  if (scenario === null) throw new Error(JSON.stringify(problems));
  const run = createRun(scenario, { seed: String(round) });
  const start = process.cpuUsage();
  while (!run.advance(100_000)) {
    // advance does the work
  }
  const { user, system } = process.cpuUsage(start);
  globalThis.gc?.();
  const heapBytes = process.memoryUsage().heapUsed;
  const { eventCount, metrics } = run.finish();
  const requests = countOf(metrics.counters, 'wavetank_client_requests');
  return { requests, events: eventCount, cpuNs: (user + system) * 1000, heapBytes };
}

// The first round warms the compiler up and does not count.
sample(0);
console.log(JSON.stringify(sample(1)));
