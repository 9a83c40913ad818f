# One object of each kind that the import knows, without those of batch workloads.
apiVersion: v1
kind: Namespace
metadata: { name: lab, labels: { team: a } }
---
apiVersion: v1
kind: Service
metadata: { name: web, namespace: lab }
spec: { selector: { app: web }, ports: [{ port: 80, targetPort: 8080 }] }
---
apiVersion: v1
kind: ConfigMap
metadata: { name: web, namespace: lab }
data: { qps: '5' }
---
apiVersion: v1
kind: Secret
metadata: { name: web, namespace: lab }
stringData: { user: web }
---
apiVersion: v1
kind: ServiceAccount
metadata: { name: web, namespace: lab }
automountServiceAccountToken: true
---
apiVersion: v1
kind: ResourceQuota
metadata: { name: all, namespace: lab }
spec: { hard: { pods: 100, services: 10 } }
---
apiVersion: v1
kind: LimitRange
metadata: { name: all, namespace: lab }
spec: { limits: [{ type: Container, defaultRequest: { cpu: 10m }, min: { cpu: 1m } }] }
---
apiVersion: storage.k8s.io/v1
kind: StorageClass
metadata: { name: fast }
provisioner: disk.test
allowVolumeExpansion: true
parameters: { type: ssd }
---
apiVersion: storage.k8s.io/v1
kind: CSINode
metadata: { name: n0 }
spec: { drivers: [{ name: disk.test, nodeID: a, allocatable: { count: 8 } }] }
---
apiVersion: v1
kind: PersistentVolume
metadata: { name: disk }
spec:
  storageClassName: fast
  capacity: { storage: 1Gi }
  accessModes: [ReadWriteOnce]
  csi: { driver: disk.test, volumeHandle: a }
---
apiVersion: v1
kind: PersistentVolumeClaim
metadata: { name: data, namespace: lab }
spec: { storageClassName: fast, accessModes: [ReadWriteOnce], resources: { requests: { storage: 1Gi } } }
---
apiVersion: policy/v1
kind: PodDisruptionBudget
metadata: { name: web, namespace: lab }
spec: { maxUnavailable: 1, selector: { matchLabels: { app: web } } }
---
apiVersion: autoscaling/v2
kind: HorizontalPodAutoscaler
metadata: { name: web, namespace: lab }
spec:
  scaleTargetRef: { apiVersion: apps/v1, kind: Deployment, name: deployment }
  minReplicas: 1
  maxReplicas: 5
  metrics: [{ type: Resource, resource: { name: cpu, target: { type: Utilization, averageUtilization: 50 } } }]
---
apiVersion: scheduling.k8s.io/v1
kind: PriorityClass
metadata: { name: high }
value: 100
globalDefault: false
---
apiVersion: networking.k8s.io/v1
kind: NetworkPolicy
metadata: { name: web, namespace: lab }
spec: { podSelector: { matchLabels: { app: web } }, policyTypes: [Ingress] }
---
apiVersion: coordination.k8s.io/v1
kind: Lease
metadata: { name: lock, namespace: lab }
spec: { holderIdentity: a, leaseDurationSeconds: 15 }
---
apiVersion: apiextensions.k8s.io/v1
kind: CustomResourceDefinition
metadata: { name: widgets.lab.test }
spec:
  group: lab.test
  scope: Namespaced
  names: { kind: Widget, plural: widgets }
  versions: [{ name: v1, served: true, storage: true, schema: { openAPIV3Schema: { type: object } } }]
---
apiVersion: lab.test/v1
kind: Widget
metadata: { name: one, namespace: lab }
spec: { size: 1 }
---
apiVersion: admissionregistration.k8s.io/v1
kind: MutatingWebhookConfiguration
metadata: { name: inject }
webhooks:
  - name: inject.test
    timeoutSeconds: 5
    clientConfig: { service: { namespace: lab, name: web, path: /a } }
    namespaceSelector: { matchLabels: { team: a } }
    rules: [{ apiGroups: [''], apiVersions: [v1], operations: [CREATE], resources: [pods] }]
---
apiVersion: scheduling.x-k8s.io/v1alpha1
kind: PodGroup
metadata: { name: gang, namespace: lab }
spec: { minMember: 2, scheduleTimeoutSeconds: 10 }
---
apiVersion: kubelet.config.k8s.io/v1beta1
kind: KubeletConfiguration
maxPods: 100
kubeAPIQPS: 10
evictionHard: { memory.available: 100Mi }
---
apiVersion: kubeproxy.config.k8s.io/v1alpha1
kind: KubeProxyConfiguration
iptables: { minSyncPeriod: 1s, masqueradeAll: false }
---
apiVersion: kubescheduler.config.k8s.io/v1
kind: KubeSchedulerConfiguration
percentageOfNodesToScore: 10
clientConnection: { qps: 50, burst: 100 }
---
apiVersion: apiserver.config.k8s.io/v1
kind: EncryptionConfiguration
resources: [{ resources: [secrets], providers: [{ kms: { apiVersion: v2, name: a, timeout: 3s } }] }]
