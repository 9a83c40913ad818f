/** Starts the twin rig's etcd for a measurement: without TLS or delays, unless they are given. */
import { mkdtempSync } from 'node:fs';
import { networkInterfaces } from 'node:os';
import type { Plain } from '../../../scripts/fuzz-draw.ts';
import { parseScenarioData } from '../../../src/scenario/parse-scenario.ts';
import { RealEtcd, type StartOptions } from '../../twin/etcd/cluster.ts';
import { etcdVersion } from '../../twin/etcd/programs.ts';

if (Object.keys(networkInterfaces()).join() !== 'lo') throw new Error('run this with isolated.sh');
process.chdir(mkdtempSync('/dev/shm/etcd-'));

type Fields = Plain & { readonly etcd?: Plain; readonly network?: Plain };

export function start(fields: Fields, options?: StartOptions): Promise<RealEtcd> {
  const value = {
    apiVersion: 'wavetank/v1alpha1',
    kind: 'Scenario',
    metadata: { name: 'measurement' },
    horizon: '1h',
    warmup: '0s',
    workload: [{ name: 'put', op: 'put', clients: 1 }],
    ...fields,
    etcd: { version: etcdVersion(), tls: false, disk: { fsync: '0s' }, ...fields.etcd },
    network: { peerRtt: '0s', clientRtt: '0s', bandwidth: '1000Gbit/s', ...fields.network },
  };
  const { scenario, problems } = parseScenarioData(value, {
    file: 'measurement',
    atReference: true,
  });
  if (scenario === null) throw new Error(`${problems[0].path}: ${problems[0].message}`);
  return RealEtcd.start(scenario, options);
}
