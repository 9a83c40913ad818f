/** Defines the dependencies of kubelets and kube-proxies. */
import type { Judged } from '../../engine/metrics/index.ts';
import type { ClusterObserver, ClusterWitness, Uids } from '../../spec/objects/index.ts';
import type { ClientLibrary } from '../client-go/index.ts';

export interface NodesOptions {
  readonly library: ClientLibrary;
  readonly uids: Uids;
  readonly observer: ClusterObserver;
  /** Absent: nobody is told. */
  readonly witness?: ClusterWitness;
  /** Minor version of Kubernetes: '1.28' ... '1.37'. */
  readonly version: string;
  /** Addresses of the API servers, as in `ClientOptions`. */
  readonly servers: readonly string[];
  /** A cloud controller initialises new nodes: they carry its taint until then. */
  readonly cloud: boolean;
  /** Equal nodes whose heartbeats may be one call that stands for each; default 1. */
  readonly heartbeatCohort?: number;
  /** Pools that they select are measured apart, however many there are. */
  readonly thresholds?: readonly Judged[];
  /** Signs the certificate of a new node; absent: it is good for ever. */
  readonly sign?: (node: string) => void;
  /**
   * Host of the network that a node calls from, or what nodes of the zone share (node ''):
   * `nodes@ZONE` for all where absent.
   */
  readonly networkHostOf?: (zone: string, node: string) => string;
}
