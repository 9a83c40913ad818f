/**
 * The admission plugins and controllers that the real components know. The source is `--help` of
 * 1.29 to 1.34, and kubernetes cmd/kube-controller-manager/names for the older names.
 */
import { minorsByName } from '../../../spec/limits/index.ts';
import { nearestName } from '../syntax/nearest.ts';

/** Later versions can have more names. */
const LISTED_MINOR_MAX = 34;

interface KnownNames {
  readonly noun: string;
  readonly since: ReadonlyMap<string, number>;
  readonly until: ReadonlyMap<string, number>;
}

export const ADMISSION_PLUGINS: KnownNames = {
  noun: 'admission plugin',
  since: minorsByName({
    28: `AlwaysAdmit AlwaysDeny AlwaysPullImages CertificateApproval CertificateSigning
      CertificateSubjectRestriction ClusterTrustBundleAttest DefaultIngressClass DefaultStorageClass
      DefaultTolerationSeconds DenyServiceExternalIPs EventRateLimit ExtendedResourceToleration
      ImagePolicyWebhook LimitPodHardAntiAffinityTopology LimitRanger MutatingAdmissionWebhook
      NamespaceAutoProvision NamespaceExists NamespaceLifecycle NodeRestriction
      OwnerReferencesPermissionEnforcement PersistentVolumeClaimResize PersistentVolumeLabel
      PodNodeSelector PodSecurity PodSecurityPolicy PodTolerationRestriction Priority ResourceQuota
      RuntimeClass SecurityContextDeny ServiceAccount StorageObjectInUseProtection
      TaintNodesByCondition ValidatingAdmissionPolicy ValidatingAdmissionWebhook`,
    32: 'MutatingAdmissionPolicy',
    33: 'PodTopologyLabels',
  }),
  until: minorsByName({
    24: 'PodSecurityPolicy',
    29: 'SecurityContextDeny',
    30: 'PersistentVolumeLabel',
  }),
};

export const CONTROLLERS: KnownNames = {
  noun: 'controller',
  since: minorsByName({
    28: `attachdetach bootstrap-signer-controller bootstrapsigner
      certificatesigningrequest-approving-controller certificatesigningrequest-cleaner-controller
      certificatesigningrequest-signing-controller cloud-node-lifecycle
      cloud-node-lifecycle-controller clusterrole-aggregation clusterrole-aggregation-controller
      cronjob cronjob-controller csrapproving csrcleaner csrsigning daemonset daemonset-controller
      deployment deployment-controller disruption disruption-controller endpoint
      endpoints-controller endpointslice endpointslice-controller
      endpointslice-mirroring-controller endpointslicemirroring ephemeral-volume
      ephemeral-volume-controller garbage-collector-controller garbagecollector
      horizontal-pod-autoscaler-controller horizontalpodautoscaling job job-controller
      legacy-service-account-token-cleaner legacy-serviceaccount-token-cleaner-controller namespace
      namespace-controller node-ipam-controller node-lifecycle-controller node-route-controller
      nodeipam nodelifecycle persistentvolume-attach-detach-controller persistentvolume-binder
      persistentvolume-binder-controller persistentvolume-expander
      persistentvolume-expander-controller persistentvolume-protection-controller
      persistentvolumeclaim-protection-controller pod-garbage-collector-controller podgc
      pv-protection pvc-protection replicaset replicaset-controller replicationcontroller
      replicationcontroller-controller resource-claim-controller resourceclaim-controller
      resourcequota resourcequota-controller root-ca-cert-publisher
      root-ca-certificate-publisher-controller route service service-lb-controller serviceaccount
      serviceaccount-controller serviceaccount-token serviceaccount-token-controller statefulset
      statefulset-controller storage-version-gc storageversion-garbage-collector-controller
      token-cleaner-controller tokencleaner ttl ttl-after-finished ttl-after-finished-controller
      ttl-controller validatingadmissionpolicy-status-controller`,
    29: 'service-cidr-controller taint-eviction-controller',
    30: 'storage-version-migrator-controller',
    32: `kube-apiserver-serving-clustertrustbundle-publisher-controller selinux-warning-controller
      volumeattributesclass-protection-controller`,
    33: 'device-taint-eviction-controller',
    34: 'podcertificaterequest-cleaner-controller',
  }),
  until: new Map(),
};

/** Undefined if the version has the name, or may have it. */
export function lackOf(
  { noun, since, until }: KnownNames,
  name: string,
  minor: number,
): { reason: string; hint: string } | undefined {
  const [first, last = Infinity] = [since.get(name), until.get(name)];
  const reason = `has no ${noun} ${name}`;
  if (first === undefined) {
    const whole = `${name}-controller`;
    const nearest = since.has(whole) ? whole : nearestName(name, [...since.keys()]);
    if (nearest === '' && minor > LISTED_MINOR_MAX) return undefined;
    return { reason, hint: nearest && `did you mean ${nearest}?` };
  }
  const hint = 'remove it, or change kubernetes.version';
  if (minor < first) return { reason: `${reason}: it came with 1.${first}`, hint };
  return minor > last ? { reason: `${reason}: it was removed after 1.${last}`, hint } : undefined;
}
