/** The twin rig's subject for scenarios of etcd alone. */
import type { Subject } from '../subject.ts';
import { draw } from './draw.ts';
import { observationOf } from './facts.ts';
import { faultRefusals } from './faults.ts';
import { measure } from './measure.ts';
import { CLUSTER_FIELDS, clusterRefusals, FAULT_FIELDS, fieldsUnder } from './settings.ts';
import { simulate } from './simulate.ts';

const WORKLOAD_FIELDS = fieldsUnder(
  'workload',
  `name op rate arrivals clients thinkTime.* target pinned consistency keySize valueSize.* keySpace
  prefix keysPerRequest compareFailure ttl lease deadline retries retryBackoff start stop`,
);

export const ETCD: Subject = {
  fields: [...CLUSTER_FIELDS, ...FAULT_FIELDS, ...WORKLOAD_FIELDS],
  refusals: (scenario) => [...clusterRefusals(scenario), ...scenario.faults.flatMap(faultRefusals)],
  measure: async (scenario) => observationOf(scenario, await measure(scenario)),
  simulate: (scenario, seed) => observationOf(scenario, simulate(scenario, seed)),
  draw,
};
