/** Builds the API objects of a node: Node, Lease and CertificateSigningRequest. */

import {
  HEALTHY,
  LEASE_NAMESPACE,
  type Lease,
  metaOf,
  NONE,
  type Node,
  type NodeConditions,
  nodeLabels,
  type OpaqueObject,
  resourceInfo,
  type Taint,
  type Uids,
  type User,
} from '../../spec/objects/index.ts';
import type { NodeGroupScenario } from '../../spec/scenario/index.ts';

const TAINT_UNINITIALIZED = 'node.cloudprovider.kubernetes.io/uninitialized';
const TAINT_NOT_READY = 'node.kubernetes.io/not-ready';
/** The node lifecycle controller keeps this taint on cordoned nodes only. */
const TAINT_UNSCHEDULABLE = 'node.kubernetes.io/unschedulable';

export interface NodeIdentity {
  readonly name: string;
  readonly zone: string;
  /** Shared by all nodes of a group. */
  readonly images: Readonly<Record<string, number>>;
}

/** Conditions of a newly registered node. */
const REGISTERED: NodeConditions = Object.freeze({ ...HEALTHY, ready: 'False' });

/** Builds a newly registered Node, or a Ready Node if `joining` is null. */
export function makeNode(
  uids: Uids,
  nowNs: number,
  group: NodeGroupScenario,
  { name, zone, images }: NodeIdentity,
  joining: null | { readonly cloud: boolean },
): Node {
  const labels = nodeLabels(group.labels, name, zone);
  const { capacity, allocatable } = group;
  return {
    resource: 'nodes',
    meta: metaOf(uids, nowNs, { name, labels }),
    bytes: group.objectBytes,
    resourceVersion: 0,
    spec: {
      unschedulable: joining === null && group.taints.some((t) => t.key === TAINT_UNSCHEDULABLE),
      taints: joining === null ? group.taints : [...group.taints, ...startTaints(nowNs, joining)],
      podCIDR: joining === null ? 'assigned' : '',
      providerID: joining === null ? name : '',
    },
    status: {
      capacity,
      allocatable,
      maxPods: group.kubelet.maxPods,
      conditions: joining === null ? HEALTHY : REGISTERED,
      images,
      volumesAttached: NONE,
      volumeLimits: group.volumeLimits,
    },
  };
}

/** The TaintNodesByCondition admission plugin adds the not-ready taint to every new node. */
function startTaints(nowNs: number, { cloud }: { readonly cloud: boolean }): Taint[] {
  const notReady: Taint = {
    key: TAINT_NOT_READY,
    value: '',
    effect: 'NoSchedule',
    addedNs: nowNs,
  };
  if (!cloud) return [notReady];
  return [notReady, { ...notReady, key: TAINT_UNINITIALIZED, value: 'true' }];
}

export function makeLease(uids: Uids, nowNs: number, name: string, durationNs: number): Lease {
  return {
    resource: 'leases',
    meta: metaOf(uids, nowNs, { name, namespace: LEASE_NAMESPACE }),
    bytes: resourceInfo('leases').typicalBytes,
    resourceVersion: 0,
    holder: name,
    durationNs,
    renewNs: nowNs,
    transitions: 0,
  };
}

export function makeCertificateRequest(uids: Uids, nowNs: number, name: string): OpaqueObject {
  return {
    resource: 'certificatesigningrequests',
    meta: metaOf(uids, nowNs, { name: `node-csr-${name}` }),
    bytes: resourceInfo('certificatesigningrequests').typicalBytes,
    resourceVersion: 0,
    data: {},
  };
}

/** Shared by all nodes. */
const NODE_GROUPS: readonly string[] = ['system:nodes'];

export function nodeUser(name: string): User {
  return {
    name: `system:node:${name}`,
    groups: NODE_GROUPS,
    agent: 'kubelet',
    authentication: 'x509',
  };
}
