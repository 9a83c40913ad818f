/** How the API stores and encodes each resource of `kinds.ts`. */

import { declarationOf, type ResourceName, resourceNames } from './kinds.ts';
import type { KubeObject } from './types.ts';

export interface ResourceInfo {
  readonly name: ResourceName;
  readonly kind: string;
  /** '' = core. */
  readonly group: string;
  readonly namespaced: boolean;
  /** Encoding in etcd and on the wire. CRDs use JSON (kubernetes/apiserver codec factory). */
  readonly encoding: 'protobuf' | 'json';
  /** Bytes of a typical object. */
  readonly typicalBytes: number;
  /** True if the content is a few long strings. */
  readonly isText: boolean;
  /**
   * Fields that the watch cache indexes. A watch that selects on one receives only its own events
   * (kubernetes/pkg/registry: `IndexerFuncs`, `TriggerFunc`).
   */
  readonly indexed: readonly ('spec.nodeName' | 'metadata.name')[];
}

/** Stored size of name, labels, owners and managedFields, taken from a ServiceAccount. */
export const METADATA_BYTES = 500;
/** A CRD's bytes per field. kube-prometheus has 210 (validation/api-server/data/crds.csv). */
export const SCHEMA_BYTES_PER_FIELD = 200;

function infoOf(name: ResourceName): ResourceInfo {
  const { kind, group = '', bytes, index, traits } = declarationOf(name);
  return {
    name,
    kind,
    group,
    namespaced: !traits.includes('clusterScoped'),
    encoding: traits.includes('json') ? 'json' : 'protobuf',
    typicalBytes: bytes,
    isText: traits.includes('text'),
    indexed: index === undefined ? [] : [index],
  };
}

export const resourceInfos: readonly ResourceInfo[] = resourceNames.map(infoOf);

const byName = new Map(resourceInfos.map((info) => [info.name, info]));

/** A custom kind counts as namespaced here. The objects of a cluster-scoped one have none. */
export function resourceInfo(name: ResourceName): ResourceInfo {
  const info = byName.get(name);
  if (info === undefined && !name.includes('.')) throw new Error(`no resource ${name}`);
  return info ?? infoOf(name);
}

/**
 * Maximum size of an object's structured part. The rest is long strings and atomic lists, such as a
 * node's images, which field sets treat as one value.
 */
export const STRUCTURE_BYTES_MAX = 5000;

/** Returns how many of an object's stored bytes are short fields: all, for a custom resource. */
export function fieldBytes({ encoding, isText }: ResourceInfo, bytes: number): number {
  if (encoding === 'json') return bytes;
  return Math.min(bytes, isText ? METADATA_BYTES : STRUCTURE_BYTES_MAX);
}

/** Returns the bytes sent for an object, which are fewer if only metadata is requested. */
export function sentBytes({ bytes }: KubeObject, metadataOnly: boolean | undefined): number {
  return metadataOnly === true ? Math.min(bytes, METADATA_BYTES) : bytes;
}

/**
 * Returns the memory used by decoded objects. `ratio` applies to short fields, each of which is a
 * string, pointer or map entry. Long strings take their stored size (validation/api-server: 1.06
 * bytes per stored byte).
 */
export function decodedBytes(
  { isText }: ResourceInfo,
  objects: number,
  storedBytes: number,
  ratio: number,
): number {
  const fields = isText ? Math.min(storedBytes, objects * METADATA_BYTES) : storedBytes;
  return storedBytes + (ratio - 1) * fields;
}
