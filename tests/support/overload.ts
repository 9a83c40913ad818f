/** A small cluster on one slow core, which a few clients can overload. */
import { sum } from 'simple-statistics';
import type { MetricIdentity } from '../../engine/metrics/index.ts';
import { runOf } from '../../validation/simulate-run.ts';

const ADMIN = {
  name: 'admin',
  requests: { verb: 'update', resource: 'configmaps', rate: '2/s' },
};

export function overloadRun(kubernetes: object, more: object = {}, seed = '1') {
  const { metrics } = runOf(
    {
      horizon: '60s',
      etcd: { members: 1 },
      kubernetes: {
        version: '1.34',
        controlPlane: { cores: 1, memory: '32GiB', cpuSpeed: 0.3, supervisor: 'systemd' },
        nodeGroups: [{ name: 'node', count: 10, kubeProxy: { mode: 'none' } }],
        objects: [
          { kind: 'ConfigMap', name: 'cm', copies: 500 },
          { kind: 'Pod', name: 'app', copies: 600, template: { cpu: '1m', memory: '1MiB' } },
        ],
        load: [ADMIN],
        ...kubernetes,
      },
      ...more,
    },
    seed,
  );
  const select = <T extends MetricIdentity>(all: readonly T[], name: string, values: string[]) =>
    all.filter(
      (one) =>
        one.name === name && values.every((value) => Object.values(one.labels).includes(value)),
    );
  return {
    count: (name: string, ...values: string[]) =>
      sum(select(metrics.counters, name, values).flatMap((one) => one.perSegment)),
    max: (name: string, ...values: string[]) =>
      Math.max(
        ...select([...metrics.levels, ...metrics.tallies], name, values).flatMap((one) =>
          one.perSegment.map(({ max }) => max || 0),
        ),
      ),
    last: (name: string) =>
      sum(select(metrics.levels, name, []).map((one) => one.perSegment.at(-1)?.last ?? 0)),
  };
}
