/** Manifests of Kueue, JobSet, pod groups and device claims, for tests of imports and the gate. */
export const GPU = 'acme.test/gpu';
export const DEVICE_CLASS = 'tpu.acme.test';
const KUEUE = 'kueue.x-k8s.io/v1beta2';
const DRA = 'resource.k8s.io/v1';

export function object(apiVersion: string, kind: string, name: string, spec?: object, more = {}) {
  return { apiVersion, kind, metadata: { name, namespace: 'lab', ...more }, spec };
}
const ofCluster = (apiVersion: string, kind: string, name: string, spec?: object) =>
  object(apiVersion, kind, name, spec, { namespace: undefined });

export function gpuNode(name: string) {
  const size = { cpu: '16', memory: '64Gi', pods: '110', [GPU]: '4' };
  return { ...ofCluster('v1', 'Node', name), status: { capacity: size, allocatable: size } };
}

export function pods(gpus = 1, more = {}, labels = {}) {
  const resources = { requests: { cpu: '100m' }, limits: gpus > 0 ? { [GPU]: gpus } : {} };
  const containers = [{ name: 'main', image: 'registry.test/train:1', resources }];
  return { metadata: { labels: { app: 'a', ...labels } }, spec: { containers, ...more } };
}

export function jobSpec(count: number, gpus = 1, pod = {}, labels = {}) {
  const template = pods(gpus, { restartPolicy: 'Never', ...pod }, labels);
  return { parallelism: count, completions: count, template };
}

export const inQueue = (queue: string, labels = {}) => ({
  labels: { 'kueue.x-k8s.io/queue-name': queue, ...labels },
});
export const job = (spec: object, metadata = {}, name = 'train') =>
  object('batch/v1', 'Job', name, spec, metadata);
export const server = (replicas: number, template: object) =>
  object('apps/v1', 'Deployment', 'serve', {
    replicas,
    selector: { matchLabels: { app: 'a' } },
    template,
  });
export const quota = (hard: object) => object('v1', 'ResourceQuota', 'limits', { hard });

export const replicated = (name: string, replicas: number, spec: object) => ({
  name,
  replicas,
  template: { spec },
});
export const jobSet = (replicatedJobs: object[], spec = {}, metadata = {}) =>
  object('jobset.x-k8s.io/v1alpha2', 'JobSet', 'big', { replicatedJobs, ...spec }, metadata);

/** The ClusterQueue `shared`, and its LocalQueue `team`. */
export function queues(gpus: number, spec = {}, flavor = {}) {
  const resources = [
    { name: 'cpu', nominalQuota: '20' },
    { name: GPU, nominalQuota: gpus },
  ];
  const resourceGroups = [
    { coveredResources: ['cpu', GPU], flavors: [{ name: 'plain', resources }] },
  ];
  return [
    ofCluster(KUEUE, 'ResourceFlavor', 'plain', flavor),
    ofCluster(KUEUE, 'ClusterQueue', 'shared', { namespaceSelector: {}, resourceGroups, ...spec }),
    object(KUEUE, 'LocalQueue', 'team', { clusterQueue: 'shared' }),
  ];
}
export const queuePriority = (name: string, value: number) => ({
  ...ofCluster(KUEUE, 'WorkloadPriorityClass', name),
  value,
});

export const CLAIMING = { resourceClaims: [{ name: 'tpu', resourceClaimTemplateName: 'tpu' }] };
export const claimTemplate = (request: object) =>
  object(DRA, 'ResourceClaimTemplate', 'tpu', {
    spec: { devices: { requests: [{ name: 'tpu', ...request }] } },
  });
export const exactly = (more = {}) => ({ exactly: { deviceClassName: DEVICE_CLASS, ...more } });
export const deviceClass = (name: string, expression: string) =>
  ofCluster(DRA, 'DeviceClass', name, { selectors: [{ cel: { expression } }] });
export function slice(nodeName: string, count: number, generation = 1, driver = DEVICE_CLASS) {
  const devices = Array.from({ length: count }, (_, i) => ({ name: `device-${i}` }));
  const spec = { driver, nodeName, pool: { name: nodeName, generation }, devices };
  return ofCluster(DRA, 'ResourceSlice', `${nodeName}-${generation}`, spec);
}
