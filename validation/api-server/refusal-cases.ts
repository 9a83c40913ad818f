/** Writes on both sides of each validation rule: a valid object of each kind, and edits to it. */
import { parse } from 'yaml';

export interface RefusalCase {
  readonly name: string;
  readonly kind: string;
  readonly manifest: object;
  /** The object that exists before, if the write is an update. */
  readonly stored?: object;
}

const POD = 'containers: [{name: main, image: "web:1"}]';
const APP = `selector: {matchLabels: {app: web}},
  template: {metadata: {labels: {app: web, tier: a}}, spec: {${POD}}}`;
const JOB = `template: {spec: {restartPolicy: Never, ${POD}}}`;
const CLAIM = 'spec: {accessModes: [ReadWriteOnce], resources: {requests: {storage: 1Gi}}}';
const BINDING = 'apiVersion: rbac.authorization.k8s.io/v1, roleRef: {kind: ClusterRole, name: a}';
const WEBHOOK = `apiVersion: admissionregistration.k8s.io/v1, webhooks: [{name: a.example.com,
  sideEffects: None, admissionReviewVersions: [v1], clientConfig: {service: {name: a, namespace: a}}}]`;

const VALID: Readonly<Record<string, string>> = {
  Pod: `spec: {${POD}}`,
  Deployment: `apiVersion: apps/v1, spec: {${APP}}`,
  ReplicaSet: `apiVersion: apps/v1, spec: {${APP}}`,
  DaemonSet: `apiVersion: apps/v1, spec: {${APP}}`,
  StatefulSet: `apiVersion: apps/v1,
    spec: {${APP}, serviceName: web, volumeClaimTemplates: [{metadata: {name: data}, ${CLAIM}}]}`,
  Job: `apiVersion: batch/v1, spec: {${JOB}}`,
  CronJob: `apiVersion: batch/v1, spec: {schedule: "@daily", jobTemplate: {spec: {${JOB}}}}`,
  Service: 'spec: {ports: [{port: 80}]}',
  ConfigMap: 'data: {a: b}',
  Secret: 'stringData: {a: b}',
  Namespace: '',
  ServiceAccount: '',
  PersistentVolumeClaim: CLAIM,
  StorageClass: 'apiVersion: storage.k8s.io/v1, provisioner: a',
  PriorityClass: 'apiVersion: scheduling.k8s.io/v1, value: 1',
  RoleBinding: BINDING,
  ClusterRoleBinding: BINDING,
  PodDisruptionBudget: 'apiVersion: policy/v1, spec: {minAvailable: 1}',
  HorizontalPodAutoscaler: `apiVersion: autoscaling/v2,
    spec: {maxReplicas: 2, scaleTargetRef: {apiVersion: apps/v1, kind: Deployment, name: web}}`,
  ValidatingWebhookConfiguration: WEBHOOK,
  MutatingWebhookConfiguration: WEBHOOK,
};

const NAMES = ['Web_1', 'a.b', 'a:b', 'a*52', 'a*53', 'a*63', 'a*64', 'a*253', 'a*254'];
const MAIN = 'spec.containers.0';
const TEMPLATE = 'spec.template.spec';
const IN_TEMPLATE = `${TEMPLATE}.containers.0`;
const STORAGE = 'spec.resources.requests.storage';

const OF_APPS = [
  'spec.selector=null',
  'spec.selector={}',
  'spec.selector.matchLabels.app=other',
  'spec.selector.matchExpressions=[{key: tier, operator: In, values: [a, b]}]',
  'spec.selector.matchExpressions=[{key: tier, operator: NotIn, values: [a]}]',
  'spec.selector.matchExpressions=[{key: zone, operator: Exists}]',
  'spec.selector.matchExpressions=[{key: zone, operator: DoesNotExist}]',
  'spec.template.metadata.labels.version=1.0+build',
  `${TEMPLATE}.restartPolicy=Never`,
  `${IN_TEMPLATE}.image=null`,
  `${IN_TEMPLATE}.volumeMounts=[{name: data, mountPath: /a}]`,
  `${IN_TEMPLATE}.volumeMounts=[{name: other, mountPath: /a}]`,
  `${IN_TEMPLATE}.resources={requests: {memory: 1Gi}, limits: {memory: 512Mi}}`,
  `${TEMPLATE}.hostNetwork=true; ${IN_TEMPLATE}.ports=[{containerPort: 80, hostPort: 81}]`,
  '-> spec.selector.matchLabels.tier=a',
  '-> spec.selector.matchExpressions=[]',
  '-> spec.template.metadata.labels.tier=b',
  `-> ${IN_TEMPLATE}.image=web:2`,
];
const OF_BINDINGS = [
  '-> roleRef.name=b',
  '-> roleRef.apiGroup=rbac.authorization.k8s.io',
  '-> subjects=[{kind: User, name: a}]',
];
const OF_WEBHOOKS = ['webhooks.0.timeoutSeconds=30', 'webhooks.0.timeoutSeconds=31'];

/** `PATH=YAML; ...` edits a new object, and edits after `->` update it. `a*3` stands for `aaa`. */
const EDITS: Readonly<Record<string, readonly string[]>> = {
  Pod: [
    'spec.containers=[]',
    'spec.containers.1={name: main, image: a}',
    `${MAIN}.name=Main`,
    `${MAIN}.resources={requests: {cpu: 1000m}, limits: {cpu: 1}}`,
    `${MAIN}.resources={requests: {cpu: 1001m}, limits: {cpu: 1}}`,
    `${MAIN}.resources={requests: {cpu: 1}, limits: {cpu: 0}}`,
    `${MAIN}.resources={requests: {memory: 1Gi}, limits: {memory: 1G}}`,
    `${MAIN}.resources={requests: {example.com/gpu: 1}}`,
    `${MAIN}.resources={limits: {example.com/gpu: 1}}`,
    `${MAIN}.resources={requests: {example.com/gpu: 1}, limits: {example.com/gpu: 2}}`,
    'spec.resources={requests: {cpu: 2}, limits: {cpu: 1}}',
    'spec.initContainers=[{name: a, image: a, resources: {requests: {cpu: 2}, limits: {cpu: 1}}}]',
    `${MAIN}.ports=[{containerPort: 80, name: a*15}]`,
    `${MAIN}.ports=[{containerPort: 80, name: a*16}]`,
    `${MAIN}.ports=[{containerPort: 65536}]`,
    `${MAIN}.ports=[{containerPort: "80"}]`,
    `${MAIN}.ports=[{containerPort: 80, name: a}, {containerPort: 81, name: a}]`,
    `${MAIN}.ports=[{containerPort: 80}, {containerPort: 80}]`,
    `${MAIN}.livenessProbe={}`,
    `${MAIN}.livenessProbe={tcpSocket: {port: 80}, httpGet: {port: 80}}`,
    `${MAIN}.livenessProbe={tcpSocket: {port: 80}, successThreshold: 2}`,
    `${MAIN}.readinessProbe={tcpSocket: {port: 80}, successThreshold: 2}`,
    `${MAIN}.env=[{name: A, value: 1}]`,
    `${MAIN}.env=[{name: A, value: null}, {name: A, value: b}]`,
    `${MAIN}.env=[{name: A, value: b, valueFrom: {fieldRef: {fieldPath: metadata.name}}}]`,
    'spec.volumes=[{name: a.b}]',
    'spec.volumes=[{name: a}, {name: a}]',
    `spec.volumes=[{name: a}]; ${MAIN}.volumeMounts=[{name: a, mountPath: /a}]`,
    `spec.volumes=[{name: a}]; ${MAIN}.volumeMounts=[&m {name: a, mountPath: /a}, *m]`,
    'spec.nodeSelector.gpu=true',
    'spec.tolerations=[{operator: Exists}]',
    'spec.tolerations=[{effect: NoSchedule}]',
    'spec.tolerations=[{key: a, operator: Exists, value: b}]',
    `-> ${MAIN}.image=web:2`,
    `-> ${MAIN}.resources.requests.cpu=1`,
    '-> spec.nodeSelector.pool=a',
    'spec.schedulingGates=[{name: a}] -> spec.nodeSelector.pool=a',
  ],
  Deployment: [
    ...OF_APPS,
    'spec.replicas=-1',
    'spec.replicas=<no value>',
    'spec.strategy={type: Recreate, rollingUpdate: {maxSurge: 1}}',
    'spec.strategy={type: Recreate, rollingUpdate: null}',
    'spec.strategy.rollingUpdate={maxSurge: 0%, maxUnavailable: 0}',
    'spec.strategy.rollingUpdate={maxUnavailable: 0}',
  ],
  ReplicaSet: OF_APPS,
  DaemonSet: [
    ...OF_APPS,
    'spec.updateStrategy.rollingUpdate={maxSurge: 1}',
    'spec.updateStrategy.rollingUpdate={maxUnavailable: 0}',
    'spec.updateStrategy.rollingUpdate={maxSurge: 1, maxUnavailable: 0}',
  ],
  StatefulSet: [
    ...OF_APPS,
    '-> spec.replicas=3; spec.minReadySeconds=5; spec.revisionHistoryLimit=2',
    '-> spec.serviceName=other',
    '-> spec.podManagementPolicy=Parallel',
    '-> spec.podManagementPolicy=OrderedReady',
    `-> spec.volumeClaimTemplates.0.${STORAGE}=2Gi`,
    `-> spec.volumeClaimTemplates.0.${STORAGE}=1024Mi`,
    '-> spec.volumeClaimTemplates.0.metadata.labels.chart=web-2',
    '-> spec.volumeClaimTemplates.0.spec.storageClassName=fast',
    '-> spec.volumeClaimTemplates.0.spec.volumeMode=Filesystem',
    '-> spec.volumeClaimTemplates.0.kind=PersistentVolumeClaim',
  ],
  Job: [
    `${TEMPLATE}.restartPolicy=null`,
    'spec.parallelism=-1',
    `-> ${IN_TEMPLATE}.image=web:2`,
    `-> ${IN_TEMPLATE}.imagePullPolicy=IfNotPresent; ${TEMPLATE}.dnsPolicy=ClusterFirst`,
    '-> spec.template.metadata.labels.chart=web-2',
    '-> spec.parallelism=2; spec.backoffLimit=1',
    '-> spec.completions=2',
    'spec.completions=1 -> spec.completionMode=Indexed',
    'spec.completions=1; spec.completionMode=Indexed -> spec.completions=2; spec.parallelism=2',
    `spec.suspend=true -> ${TEMPLATE}.nodeSelector.pool=a`,
  ],
  CronJob: [
    `spec.jobTemplate.${TEMPLATE}.restartPolicy=Always`,
    `-> spec.jobTemplate.${IN_TEMPLATE}.image=web:2`,
  ],
  Service: [
    'spec.ports=[]',
    'spec.ports=[]; spec.clusterIP=None',
    'spec.ports.1={port: 81, name: b}',
    'spec.ports.0.name=a*16',
    'spec.ports.0.targetPort="80"',
    'spec.type=LoadBalancer; spec.clusterIP=None',
    '-> spec.clusterIP=None',
    '-> spec.type=NodePort; spec.selector.app=b',
    'spec.clusterIP=None -> spec.clusterIP=null',
    'spec.clusterIP=10.96.0.20 -> spec.clusterIP=10.96.0.21',
  ],
  ConfigMap: [
    'metadata.name=null',
    'metadata={generateName: web-}',
    'metadata={generateName: Web-}',
    'metadata.labels.a=a*63',
    'metadata.labels.a=a*64',
    'metadata.labels.a=""',
    'metadata.labels.a=b-',
    'metadata.labels.a=1',
    'metadata.labels={a/b/c: d}',
    'metadata.labels={Example.com/a: b}',
    'metadata.annotations={Example.com/a: b}',
    'metadata.annotations={a*64: b}',
    'metadata.annotations.a=true',
    'metadata.annotations.a=a*262143',
    'metadata.annotations.a=a*262144',
    'data.a=a*1048576',
    'data.a=a*1048577',
    'data.a=1',
    'data={a/b: c}',
    'data={.env: c}',
    '-> data.a=c; immutable=true',
    'immutable=true -> data.a=c',
    'immutable=true -> immutable=false',
    'immutable=true -> metadata.labels.a=b',
  ],
  Secret: [
    'data.b=a*1398100',
    'data.b=a*1398104',
    'stringData.a=1234',
    '-> type=Opaque',
    '-> type=example.com/other',
    'immutable=true -> stringData.a=c',
  ],
  PersistentVolumeClaim: [
    `-> ${STORAGE}=500Mi`,
    '-> spec.accessModes=[ReadWriteMany]',
    '-> spec.storageClassName=fast',
    'spec.storageClassName=slow -> spec.storageClassName=fast',
    'spec.volumeName=a -> spec.volumeName=b',
  ],
  StorageClass: [
    '-> provisioner=b',
    '-> parameters.type=gp3',
    '-> reclaimPolicy=Retain',
    '-> reclaimPolicy=Delete; allowVolumeExpansion=true',
    '-> volumeBindingMode=WaitForFirstConsumer',
  ],
  PriorityClass: [
    'value=1000000000',
    'value=1000000001',
    '-> value=2',
    '-> preemptionPolicy=Never',
  ],
  RoleBinding: OF_BINDINGS,
  ClusterRoleBinding: OF_BINDINGS,
  PodDisruptionBudget: ['spec.maxUnavailable=1', '-> spec.selector.matchLabels.app=b'],
  HorizontalPodAutoscaler: ['spec.minReplicas=2', 'spec.minReplicas=3'],
  ValidatingWebhookConfiguration: OF_WEBHOOKS,
  MutatingWebhookConfiguration: OF_WEBHOOKS,
};

function edited(original: object, edits: string): object {
  const object = structuredClone(original);
  for (const edit of edits.split(';').filter((one) => one.trim() !== '')) {
    const [path, text] = edit.trim().split('=');
    const keys = path.split('.');
    let parent = Object(object);
    for (const key of keys.slice(0, -1)) {
      parent[key] ??= {};
      parent = parent[key];
    }
    parent[keys.at(-1)!] = parse(text.replace(/a\*(\d+)/, (_, count) => 'a'.repeat(count)));
  }
  return object;
}

export function refusalCases(): RefusalCase[] {
  return Object.entries(VALID).flatMap(([kind, content]) => {
    const all = [...NAMES.map((name) => `metadata.name=${name}`), ...(EDITS[kind] ?? [])];
    return all.map((name, i) => {
      const valid = {
        apiVersion: 'v1',
        kind,
        metadata: { name: `case-${i}` },
        ...parse(`{${content}}`),
      };
      const [first, update] = name.split('->');
      const created = edited(valid, first);
      if (update === undefined) return { name, kind, manifest: created };
      return { name, kind, manifest: edited(created, update), stored: created };
    });
  });
}
