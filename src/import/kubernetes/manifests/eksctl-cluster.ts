/** The fields of eksctl's ClusterConfig (eksctl pkg/apis/eksctl.io/v1alpha5/types.go). */

import {
  inert,
  keyed,
  OTHER_FIELDS,
  type Read,
  sameRule,
  seen,
  unread,
  unreadFields,
  unreadSetting,
} from '../../reader/rules.ts';
import { anyValue, count, countOrDefault, text, texts, versionText } from '../../reader/values.ts';
import { KUBELET_CONFIGURATION } from './kubelet-configuration.ts';
import { ANY_OBJECT, METADATA } from './metadata.ts';

export const EKSCTL_ADD_ONS = ['addons', 'karpenter', 'gitops', 'capabilities'] as const;

const NODE_GROUP = {
  name: text,
  desiredCapacity: text,
  minSize: text,
  maxSize: seen(text),
  instanceType: text,
  instanceTypes: [text],
  instancesDistribution: { instanceTypes: [text] },
  instanceSelector: { vCPUs: count, memory: text },
  launchTemplate: seen({}),
  overrideBootstrapCommand: unreadSetting,
  availabilityZones: [text],
  labels: texts,
  taints: anyValue,
  maxPodsPerNode: countOrDefault,
  kubeletExtraConfig: KUBELET_CONFIGURATION,
};

const SUBNETS = keyed(() => ({ az: text }));

export const EKSCTL_CLUSTER = {
  ...ANY_OBJECT,
  // Networks, identities and billing need no warning.
  ...unreadFields(`accessConfig addonsConfig cloudWatch iam iamIdentityMappings identityProviders
    kubernetesNetworkConfig localZones privateCluster remoteNetworkConfig upgradePolicy
    zonalShiftConfig`),
  ...sameRule(EKSCTL_ADD_ONS, seen(anyValue)),
  metadata: { ...METADATA, version: versionText, tags: inert },
  nodeGroups: [NODE_GROUP],
  managedNodeGroups: [NODE_GROUP],
  availabilityZones: [text],
  vpc: { subnets: { private: SUBNETS, public: SUBNETS } },
  secretsEncryption: { keyARN: text },
  kubeAPIServerConfig: {
    eventTTL: text,
    serviceNodePortRange: unread(),
    [OTHER_FIELDS]: unreadSetting,
  },
  [OTHER_FIELDS]: unreadSetting,
};

export type EksctlGroup = Read<typeof NODE_GROUP>;
