/** Defines the interfaces between the parts of a pool of kubelets. */

import type { ClusterObserver, ContainerImage, Pod } from '../../spec/objects/index.ts';
import type { NodeGroupScenario } from '../../spec/scenario/index.ts';
import type { EventType } from '../client-go/index.ts';
import type { NodeUsage } from './node-usage.ts';
import type { Pleg } from './pods/pleg.ts';
import type { PodVolumes } from './pods/pod-volumes.ts';
import type { PodWorker } from './pods/pod-worker.ts';
import type { StatusManager } from './pods/status-manager.ts';
import type { ImagePuller } from './runtime/image-puller.ts';
import type { RuntimeServers } from './runtime/runtime-server.ts';

export interface PoolLinks {
  readonly group: NodeGroupScenario;
  readonly version: string;
  readonly observer: ClusterObserver;
  readonly runtime: RuntimeServers;
  readonly images: ImagePuller;
  readonly pleg: Pleg;
  readonly status: StatusManager;
  readonly volumes: PodVolumes;
  readonly usage: NodeUsage;
  /** Records an Event about the pod. Events of different containers are distinct. */
  readonly record: (
    worker: PodWorker,
    reason: string,
    container?: string,
    type?: EventType,
  ) => void;
  readonly forgetEvents: (worker: PodWorker) => void;
  /** Whether the node's network plugin is up. */
  readonly hasNetwork: (member: number) => boolean;
  /** The network plugin's pod has written the CNI configuration. */
  readonly configureNetwork: (member: number) => void;
  /** How far the node's wall clock is ahead of true time. */
  readonly clockErrorNs: (member: number) => number;
  /** '', or why the eviction manager refuses a pod. */
  readonly evictionVerdict: (member: number, pod: Pod) => '' | 'Evicted';
  /** Memory in use has changed. */
  readonly memoryChanged: (member: number) => void;
  /** Called after a successful image pull. */
  readonly pulledImage: (member: number, image: ContainerImage) => void;
  /** Uniform in (0, 1). */
  readonly draw: () => number;
}
