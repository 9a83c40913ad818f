/**
 * Scales a profile to the figures of `production.observed`. The profile's own figures are estimated
 * from its fields, with the writes and sizes of the simulated components.
 * tests/run/profiles.test.ts compares the result with runs.
 */

import { NS_PER_S } from '../../../engine/core/index.ts';
import type { AddOnStorage, FieldNote } from '../../../spec/scenario/index.ts';
import type { ProductionValue } from '../fields/production.ts';
import {
  CRD,
  type ProfileScale,
  READS_PER_DAEMON_POD,
  RECONCILE_S,
  REPLICAS,
  REPORT_BYTES,
} from './production-facts.ts';
import { HELM, OPERATOR_RATES, operatorBytes, releaseBytes } from './production-operators.ts';

// What the add-ons of `kubernetes.production` keep in etcd beside their objects: the CRDs, and the
// free pages that such large values leave. docs/models/add-ons.md has the source of each figure.

/** Gives a small cluster a file of 2.5 times its data, the median of ten public clusters. */
const FREE_PER_STORED_BYTE = 1.6;
/** validation/disk/data/file-growth.csv: a real file had most of its size after a week. */
const GROWTH_NS = 7 * 86_400 * NS_PER_S;

const CRD_BYTES = Math.round(CRD.versions * CRD.schemaBytes);

/** The size of the CRDs and of the operators' objects. */
function addOnBytes(production: ProductionValue, moreReleases: number): number {
  return production.crds * CRD_BYTES + operatorBytes(production, moreReleases);
}

export function addOnStorageOf(
  production: ProductionValue,
  { moreReleases, fewerFreeBytes }: ProfileScale,
  uptimeNs = 0,
): { addOnStorage?: AddOnStorage } {
  const storedBytes = addOnBytes(production, moreReleases);
  if (storedBytes === 0) return {};
  const grown = Math.min(1, uptimeNs / GROWTH_NS);
  const freeBytes = Math.round(
    Math.max(0, FREE_PER_STORED_BYTE * storedBytes - fewerFreeBytes) * grown,
  );
  return { addOnStorage: { crds: production.crds, crdBytes: CRD_BYTES, freeBytes } };
}

/** A factor of 0 would remove a load, and with it the settings that name it. */
const FACTOR_MIN = 0.01;
/** Per second: leader Leases, the agent presets and the probe; a node's Lease and status. */
const FIXED_WRITES = { cluster: 2.3, node: 0.1033 } as const;
/** With its workload, Events and endpoints. */
const WRITES_PER_POD = { rollout: 37.5, job: 22.3 } as const;
/** Health checks of three hosts and reads of leader Leases, per second; the reads for a pod. */
const FIXED_READS = { cluster: 6.7, podStart: 8 } as const;
/** A run sees each watch opened again about this rarely. */
const WATCH_SECONDS = 900;
/** A revision stays in etcd's file until the second compaction. */
export const REVISION_SECONDS = 600;
/** Pages are not full. The file also holds revisions, of a mean size. */
const FILE = { perObjectByte: 1.4, revisionBytes: 3000 } as const;

/** A Helm release with its free pages. */
const RELEASE_BYTES = (1 + FREE_PER_STORED_BYTE) * HELM.bytes;

/** What no factor changes, and what a factor multiplies. */
interface Parts {
  readonly fixed: number;
  readonly scaled: number;
}

const totalOf = ({ fixed, scaled }: Parts, factor: number): number => fixed + factor * scaled;

function factorFor(wanted: number | undefined, { fixed, scaled }: Parts): number {
  return wanted === undefined ? 1 : Math.max(FACTOR_MIN, (wanted - fixed) / scaled);
}

export function podsPerSecond(
  { podsPerNode, podLifetime }: ProductionValue,
  nodes: number,
): number {
  return (nodes * podsPerNode * NS_PER_S) / podLifetime;
}

function writesOf(production: ProductionValue, nodes: number): Parts {
  const { operators, jobShare, podsPerNode } = production;
  const perPod = jobShare * WRITES_PER_POD.job + (1 - jobShare) * WRITES_PER_POD.rollout;
  const statuses = (nodes * podsPerNode) / REPLICAS / RECONCILE_S;
  return {
    fixed: FIXED_WRITES.cluster + FIXED_WRITES.node * nodes + statuses,
    scaled: operators * OPERATOR_RATES.writes + perPod * podsPerSecond(production, nodes),
  };
}

function appliesOf({ operators, podsPerNode }: ProductionValue, nodes: number): number {
  return OPERATOR_RATES.applies * operators + (2 * nodes * podsPerNode) / REPLICAS / RECONCILE_S;
}

function requestsOf(
  production: ProductionValue,
  nodes: number,
  writeFactor: number,
  writes: number,
): Parts {
  const { operators, podsPerNode, mounts, crds, daemonSets, listsPerNode, agents } = production;
  const watches =
    crds + OPERATOR_RATES.watches * operators + nodes * podsPerNode * (1 + 2 * mounts);
  const ofPods = FIXED_READS.podStart * writeFactor * podsPerSecond(production, nodes);
  return {
    fixed:
      writes +
      FIXED_READS.cluster +
      ofPods +
      appliesOf(production, nodes) +
      nodes * listsPerNode +
      watches / WATCH_SECONDS,
    scaled:
      operators * OPERATOR_RATES.reads + (agents ? nodes * daemonSets * READS_PER_DAEMON_POD : 0),
  };
}

/** The size of the objects that come with one node. */
export function objectBytesPerNode(production: ProductionValue): number {
  const { podsPerNode, podSize, customResourceSize, workloadSize, configSize } = production;
  // A Deployment has its own ReplicaSet and five old ones.
  const ofApp =
    7 * workloadSize +
    2 * Math.max(2, production.mounts) * configSize +
    production.helmReleaseSize +
    production.reports * REPORT_BYTES +
    customResourceSize +
    REPLICAS * (podSize + customResourceSize);
  return production.nodeSize + production.daemonSets * podSize + (podsPerNode / REPLICAS) * ofApp;
}

function fileBytesOf(production: ProductionValue, nodes: number, writes: number): number {
  return (
    (1 + FREE_PER_STORED_BYTE) * addOnBytes(production, 0) +
    FILE.perObjectByte * nodes * objectBytesPerNode(production) +
    writes * REVISION_SECONDS * FILE.revisionBytes
  );
}

/** The figures of the profile with a scale, at the observed node count. */
export interface ScaledProfile extends ProfileScale {
  readonly writesPerSecond: number;
  readonly requestsPerSecond: number;
  readonly fileBytes: number;
}

/** What the observed database has beyond the profile's grows to `clusterNodes`, as in an import. */
export function scaleOf(production: ProductionValue, clusterNodes?: number): ScaledProfile {
  const { observed } = production;
  const {
    nodes = 0,
    writes,
    requests,
    database,
  } = production.operators > 0 && observed ? observed : {};
  const ofWrites = writesOf(production, nodes);
  const writeFactor = factorFor(writes, ofWrites);
  const writesPerSecond = totalOf(ofWrites, writeFactor);
  const ofRequests = requestsOf(production, nodes, writeFactor, writesPerSecond);
  const readFactor = factorFor(requests, ofRequests);
  const ownBytes = fileBytesOf(production, nodes, writesPerSecond);
  const missingBytes = (database ?? ownBytes) - ownBytes;
  const moreReleases = Math.max(0, Math.round(missingBytes / RELEASE_BYTES));
  const freeBytes = FREE_PER_STORED_BYTE * addOnBytes(production, 0);
  const fewerFreeBytes = Math.round(Math.min(freeBytes, Math.max(0, -missingBytes)));
  return {
    writeFactor,
    readFactor,
    moreReleases: Math.round(moreReleases * (nodes && (clusterNodes ?? nodes) / nodes)),
    fewerFreeBytes,
    writesPerSecond,
    requestsPerSecond: totalOf(ofRequests, readFactor),
    fileBytes: ownBytes + moreReleases * RELEASE_BYTES - fewerFreeBytes,
  };
}

/** Rates are per second, and sizes are those in etcd. */
export interface ScaledUse {
  readonly writes: number;
  /** Most change nothing, but the API server does the work of a write. */
  readonly applies: number;
  readonly requests: number;
  readonly podStarts: number;
  readonly fileBytes: number;
  /** Of all objects but the Secrets of Helm. */
  readonly objectBytes: number;
  readonly helmBytes: number;
}

/** The figures of the scaled profile, at any node count. */
export function scaledUse(production: ProductionValue, nodes: number): ScaledUse {
  const { writeFactor, readFactor, moreReleases, fewerFreeBytes } = scaleOf(production, nodes);
  const writes = totalOf(writesOf(production, nodes), writeFactor);
  const ofApps = (nodes * production.podsPerNode * production.helmReleaseSize) / REPLICAS;
  const helmBytes = ofApps + releaseBytes(production, moreReleases);
  return {
    writes,
    applies: appliesOf(production, nodes),
    requests: totalOf(requestsOf(production, nodes, writeFactor, writes), readFactor),
    podStarts: writeFactor * podsPerSecond(production, nodes),
    fileBytes:
      fileBytesOf(production, nodes, writes) + moreReleases * RELEASE_BYTES - fewerFreeBytes,
    objectBytes:
      nodes * objectBytesPerNode(production) + operatorBytes(production, moreReleases) - helmBytes,
    helmBytes,
  };
}

const MIB = 1024 * 1024;
const rounded = (value: number): number => Number(value.toPrecision(value < 100 ? 2 : 3));

/** A figure is out of reach if the scaled profile stays this much above it. */
const EXCESS_MIN = 1.05;

function shortfallText(reached: number, wanted: number, unit: string): string {
  return reached > EXCESS_MIN * wanted
    ? ` (which still leaves about ${rounded(reached)}${unit})`
    : '';
}

function changeTexts({ observed }: ProductionValue, scale: ScaledProfile): string[] {
  const { writes, requests, database } = observed ?? {};
  const texts: string[] = [];
  if (writes !== undefined) {
    const left = shortfallText(scale.writesPerSecond, writes, ' writes/s');
    texts.push(`${rounded(scale.writeFactor)}x its operators' writes and pod churn${left}`);
  }
  if (requests !== undefined) {
    const left = shortfallText(scale.requestsPerSecond, requests, ' requests/s');
    texts.push(`${rounded(scale.readFactor)}x its reads of operators and DaemonSets${left}`);
  }
  if (database !== undefined) {
    const left = shortfallText(scale.fileBytes / MIB, database / MIB, ' MiB');
    const fewer = `${rounded(scale.fewerFreeBytes / MIB)} MiB less of free pages${left}`;
    const more = `${scale.moreReleases} more Helm releases with their free pages`;
    texts.push(scale.fewerFreeBytes > 0 ? fewer : more);
  }
  return texts;
}

/** Says what was scaled for each figure, and where the profile cannot go low enough. */
export function scaleNotes(production: ProductionValue | undefined): FieldNote[] {
  if (production?.enabled !== true || production.observed === undefined) return [];
  const path = 'kubernetes.production.observed';
  const { writes, requests, database } = production.observed;
  if ((writes ?? requests ?? database) === undefined) return [];
  if (production.operators === 0)
    return [
      { field: path, code: 'without-effect', message: 'a profile with operators, such as light' },
    ];
  const texts = changeTexts(production, scaleOf(production));
  return [{ field: path, code: 'approximated', message: `the profile has ${texts.join('; ')}` }];
}
