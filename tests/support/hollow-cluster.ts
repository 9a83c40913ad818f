/**
 * Reproduces the real cluster of validation/control-plane: ten hollow kubelets with a no-op
 * runtime, and a control plane on two cores.
 */
import type { RunResult } from '../../src/run/result.ts';
import { resultOf } from './result-of.ts';

/** A workload step: its start time and the YAML fields of its load. */
export interface Act {
  readonly atS: number;
  readonly load: string;
}

const AT_ONCE = ['sandbox', 'cni', 'create', 'start', 'stop']
  .map((step) => `${step}: { constant: 1ms }`)
  .join(', ');
/** YAML fields of the hollow node group. */
export const HOLLOW_NODES = `name: node, cpu: "64", memory: 256GiB, runtime: { ${AT_ONCE} }`;

/** Returns the YAML template of a pod that stops immediately, with extra `fields`. */
export const hollowPod = (fields: string) =>
  `{ ${fields}, stopsAfter: 0s, terminationGracePeriodSeconds: 1 }`;

/** Runs the workload steps. `head` holds top-level scenario YAML, such as horizon and faults. */
export function hollowCluster(
  head: string,
  acts: readonly Act[],
  replicas = 1,
  version = '1.34',
): RunResult {
  const loads = acts.map(({ atS, load }) => `    - { start: ${atS.toFixed(2)}s, ${load} }`);
  return resultOf(`apiVersion: wavetank/v1alpha1
kind: Scenario
metadata: { name: measured }
${head}
replications: 1
etcd: { tls: false, version: "3.6", members: 1, disk: { fsync: { constant: 30us } } }
kubernetes:
  version: "${version}"
  controlPlane: { replicas: ${replicas}, cores: 2, memory: 24GiB }
  nodeGroups: [{ ${HOLLOW_NODES}, count: 10 }]
  load:
${loads.join('\n')}
`);
}

/** Cumulative successful requests per series interval, keyed like `POST pods/binding`. */
export function answeredCalls({ metrics }: RunResult): Map<string, Float64Array> {
  const calls = new Map<string, Float64Array>();
  for (const { field, labels, name, values } of metrics.series) {
    if (name !== 'apiserver_request_total' || field !== 'value') continue;
    const { code, resource, subresource, verb } = labels;
    if (Number(code) >= 300) continue;
    const key = `${verb} ${resource}${subresource === '' ? '' : `/${subresource}`}`;
    const sum = calls.get(key) ?? new Float64Array(values.length);
    for (let i = 0; i < values.length; i++) sum[i] += values[i];
    calls.set(key, sum);
  }
  return calls;
}
