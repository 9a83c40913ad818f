/** Estimates what a cluster's production profile uses from its fields, without a run. */
import { NS_PER_S } from '../../../engine/core/index.ts';
import type { KubernetesScenario } from '../../../spec/scenario/index.ts';
import { type ProductionValue, productionGroup } from '../fields/production.ts';
import { parseDiskProfile } from '../reader/profile.ts';
import { Reader } from '../reader/read.ts';
import { treeOf } from '../syntax/document.ts';
import { ProblemList } from '../syntax/problem.ts';
import { watchesPerNode } from './calibration.ts';
import { OPERATOR_RATES } from './production-operators.ts';
import { podsPerSecond, REVISION_SECONDS, type ScaledUse, scaledUse } from './production-scale.ts';

export interface ProfileUse extends ScaledUse {
  readonly appPods: number;
  readonly watches: number;
  readonly crds: number;
}

/**
 * What one pod's life leaves in etcd's file: its Events, and its revisions until a compaction. The
 * profile's file has those of its own churn, with Events that last an hour.
 */
const OF_POD = { eventBytes: 12_000, eventSeconds: 3600, revisions: 9 };

export function readProduction(written: unknown): ProductionValue {
  const problems = new ProblemList();
  const reader = new Reader({
    problems,
    profiles: {},
    reader: () => ({ error: 'a profile names no file' }),
    parseProfile: parseDiskProfile,
    distributions: new Map(),
  });
  const span = { source: { file: '', text: '' }, start: 0, end: 0 };
  return reader.group(productionGroup, treeOf(written, span, problems), '');
}

/** The cluster must have a profile. */
export function profileUse(
  cluster: KubernetesScenario,
  nodes: number,
  production = readProduction(cluster.written.production),
): ProfileUse {
  const use = scaledUse(production, nodes);
  const ownStarts = podsPerSecond(production, nodes);
  const eventSeconds = cluster.apiServer.eventTtlNs / NS_PER_S;
  const moreBytes =
    OF_POD.eventBytes * (use.podStarts * eventSeconds - ownStarts * OF_POD.eventSeconds) +
    OF_POD.revisions * production.podSize * REVISION_SECONDS * (use.podStarts - ownStarts);
  return {
    ...use,
    fileBytes: use.fileBytes + Math.max(0, moreBytes),
    appPods: nodes * production.podsPerNode,
    watches: nodes * watchesPerNode(production) + OPERATOR_RATES.watches * production.operators,
    crds: production.crds,
  };
}
