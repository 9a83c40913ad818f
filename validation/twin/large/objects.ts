/** Defines the objects of a large cluster. They are padded to the sizes of production objects. */
import type { Node } from 'kubernetes-types/core/v1.js';
import { LABEL_COPY } from '../../../spec/objects/index.ts';
import type { NodeGroupScenario, ObjectSetScenario } from '../../../spec/scenario/index.ts';
import { collectionOf, type Manifest, nodeOf, templateOf } from '../kubernetes/manifests.ts';

/** What etcd stores for them. A scenario must tell the model the same sizes. */
export const STORED_BYTES = { node: 4823, deployment: 3133, pod: 3903 } as const;

/** All copies of a name have the same length, so a replacement leaves stored protobuf valid. */
export const numbered = (name: string, index: number): string =>
  `${name}-${String(index).padStart(5, '0')}`;

export const zoneName = (index: number): string => numbered('zone', index);

const times = <T>(length: number, make: (index: number) => T): T[] =>
  Array.from({ length }, (_, index) => make(index));

export function firstNode(group: NodeGroupScenario): Node {
  const labels = times(10, (i) => [`example.com/label-${i}`, 'a-usual-value']);
  const { metadata, status } = nodeOf(
    {
      ...group,
      names: [numbered(group.name, 0)],
      zones: [zoneName(0)],
      labels: Object.fromEntries(labels),
    },
    0,
  );
  const conditions = ['MemoryPressure', 'DiskPressure', 'PIDPressure', 'Ready'].map((type) => ({
    type,
    status: type === 'Ready' ? 'True' : 'False',
    reason: 'KubeletIsWell',
    message: 'the kubelet has all that it needs',
    lastHeartbeatTime: new Date().toISOString(),
  }));
  const images = times(21, (i) => ({
    names: [
      `registry.example/image-${i}@sha256:${'0'.repeat(64)}`,
      `registry.example/image-${i}:1`,
    ],
    sizeBytes: 5e7,
  }));
  const addresses = [{ type: 'InternalIP', address: '10.0.0.1' }];
  return { metadata, status: { ...status, conditions, images, addresses } };
}

export function deploymentOf(set: ObjectSetScenario, copy: number): Manifest {
  const name = numbered(set.name, copy);
  const { spec } = templateOf(set.template!);
  const container = {
    name: 'main',
    image: 'registry.example/app:1',
    ports: [{ containerPort: 8080 }],
    resources: { requests: spec.containers[0].resources.requests },
    env: times(10, (i) => ({ name: `SETTING_${i}`, value: 'a value of usual length' })),
  };
  const { topologySpreadConstraints, affinity } = spec;
  const template = {
    metadata: { labels: { ...set.template!.labels, [LABEL_COPY]: name } },
    spec: { containers: [container], topologySpreadConstraints, affinity },
  };
  const selector = { matchLabels: { [LABEL_COPY]: name } };
  const body = { metadata: { name }, spec: { replicas: set.replicas, selector, template } };
  return { collection: collectionOf('deployments', set.namespace), name, body };
}

export function serviceOf(set: ObjectSetScenario, copy: number): Manifest {
  const name = numbered(set.name, copy);
  const spec = { selector: { [LABEL_COPY]: name }, ports: [{ port: 80, targetPort: 8080 }] };
  const body = { metadata: { name }, spec };
  return { collection: collectionOf('services', set.namespace), name, body };
}
