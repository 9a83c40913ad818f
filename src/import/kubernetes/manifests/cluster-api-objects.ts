/**
 * The fields of Cluster API, v1beta1 and v1beta2. Each provider has kinds of its own, so one table
 * covers all. Counts are text, because they can still be variables of clusterctl.
 */

import { EitherRule, inert, type Read, seen, unread } from '../../reader/rules.ts';
import { anyValue, flag, text, texts, versionText } from '../../reader/values.ts';
import { CLUSTER_CONFIGURATION, REGISTRATION } from './kubeadm.ts';
import { ANY_OBJECT, METADATA, metadataKeys } from './metadata.ts';
import { EXTRA_ARGS } from './program-settings.ts';

export const GROUP_SIZE = 'cluster.x-k8s.io/cluster-api-autoscaler-node-group-';
export const SKIP_PROXY = 'controlplane.cluster.x-k8s.io/skip-kube-proxy';

const OWN_METADATA = {
  ...METADATA,
  labels: metadataKeys({ 'cluster.x-k8s.io/cluster-name': text }),
  annotations: metadataKeys({
    [SKIP_PROXY]: text,
    [`${GROUP_SIZE}min-size`]: text,
    [`${GROUP_SIZE}max-size`]: seen(text),
  }),
};
const REFERENCE = { kind: text, name: text, apiVersion: inert, apiGroup: inert };
const HOLDER = { templateRef: REFERENCE, ref: REFERENCE };
const SCALING = { minSize: text, maxSize: seen(text) };

const MACHINE = {
  ...SCALING,
  scaling: SCALING,
  numCPUs: text,
  memoryMiB: text,
  instanceType: text,
  vmSize: text,
  machineType: text,
  sku: anyValue,
  awsLaunchTemplate: { instanceType: text },
  template: { vmSize: text },
  availabilityZones: [text],
  labels: texts,
  nodeLabels: texts,
  taints: anyValue,
};

const BOOTSTRAP = {
  clusterConfiguration: CLUSTER_CONFIGURATION,
  initConfiguration: { skipPhases: REGISTRATION.skipPhases, patches: seen({}) },
  joinConfiguration: {
    nodeRegistration: { kubeletExtraArgs: EXTRA_ARGS, taints: [anyValue] },
    patches: seen({}),
  },
  kubeletExtraArgs: EXTRA_ARGS,
  files: seen([{ content: text }]),
};

const CONTROL_PLANE_SPEC = {
  version: versionText,
  controlPlaneVersion: versionText,
  kubeadmConfigSpec: BOOTSTRAP,
  machineTemplate: { infrastructureRef: REFERENCE, spec: { infrastructureRef: REFERENCE } },
  infrastructureTemplate: REFERENCE,
  encryptionConfig: { provider: text },
  kubeProxy: { disable: flag },
  addons: seen(anyValue),
};

const VARIABLES = seen([{ name: text, value: anyValue }]);
const PLACED = {
  replicas: text,
  failureDomain: text,
  failureDomains: new EitherRule(unread(), text),
};
const TOPOLOGY_PART = {
  ...PLACED,
  name: text,
  class: text,
  metadata: OWN_METADATA,
  variables: { overrides: VARIABLES },
};
const TOPOLOGY = {
  class: text,
  classRef: { name: text },
  version: versionText,
  controlPlane: TOPOLOGY_PART,
  workers: { machineDeployments: [TOPOLOGY_PART], machinePools: [TOPOLOGY_PART] },
  variables: VARIABLES,
};

const TEMPLATES = { infrastructure: HOLDER, bootstrap: HOLDER };
const WORKER_CLASS = { ...TEMPLATES, class: text, template: TEMPLATES };
const PATCH_OPERATION = {
  op: text,
  path: text,
  value: anyValue,
  valueFrom: { variable: text, template: text },
};
const PATCH_SELECTOR = {
  kind: text,
  matchResources: {
    controlPlane: flag,
    machineDeploymentClass: { names: [text] },
    machinePoolClass: { names: [text] },
  },
};
const PATCH = {
  name: text,
  external: {},
  enabledIf: text,
  definitions: [{ selector: PATCH_SELECTOR, jsonPatches: [PATCH_OPERATION] }],
};
const CLUSTER_CLASS = {
  controlPlane: { ...HOLDER, machineInfrastructure: HOLDER },
  workers: { machineDeployments: [WORKER_CLASS], machinePools: [WORKER_CLASS] },
  variables: seen([{ name: text, schema: { openAPIV3Schema: { default: anyValue } } }]),
  patches: seen([PATCH]),
};

const SPEC = {
  ...MACHINE,
  ...BOOTSTRAP,
  ...CONTROL_PLANE_SPEC,
  ...PLACED,
  clusterName: text,
  infrastructureRef: REFERENCE,
  bootstrap: { configRef: REFERENCE },
};

export const CAPI_OBJECT = {
  ...ANY_OBJECT,
  metadata: OWN_METADATA,
  spec: {
    ...SPEC,
    ...CLUSTER_CLASS,
    controlPlaneRef: REFERENCE,
    topology: TOPOLOGY,
    template: { ...MACHINE.template, spec: SPEC },
  },
};

export type CapiManifest = Read<typeof CAPI_OBJECT>;
export type CapiSpec = Read<typeof SPEC>;
export type CapiClass = Read<typeof CLUSTER_CLASS>;
export type CapiReference = Read<typeof REFERENCE>;
export type CapiTopology = Read<typeof TOPOLOGY>;
export type TemplateHolder = Read<typeof HOLDER>;
export type TopologyPart = Read<typeof TOPOLOGY_PART>;
export type ClassPatchOperation = Read<typeof PATCH_OPERATION>;
export type ClassPatchSelector = Read<typeof PATCH_SELECTOR>;
