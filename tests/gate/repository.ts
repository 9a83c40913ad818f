/** The manifests of a small cluster, and helpers that write changed copies of them. */
import { mkdirSync, writeFileSync } from 'node:fs';
import { dirname, join } from 'node:path';
import { stringify } from 'yaml';

export type Files = Record<string, string | null>;

export const yaml = (...objects: object[]) => objects.map((one) => stringify(one)).join('---\n');

export function node(name: string, isControlPlane = false) {
  const role = 'node-role.kubernetes.io/control-plane';
  const size = { cpu: '4', memory: '16Gi', pods: '110' };
  return {
    apiVersion: 'v1',
    kind: 'Node',
    metadata: { name, labels: isControlPlane ? { [role]: '' } : { pool: 'general' } },
    spec: isControlPlane ? { taints: [{ key: role, effect: 'NoSchedule' }] } : {},
    status: { capacity: size, allocatable: size },
  };
}

export function nodes(hosts = 3, workers = 6) {
  const named = (count: number, prefix: string) =>
    Array.from({ length: count }, (_, i) => node(`${prefix}${i}`, prefix === 'host'));
  return yaml(...named(hosts, 'host'), ...named(workers, 'worker'));
}

export function workload(kind: string, name: string, spec = {}, pod = {}, cpu = '200m') {
  const labels = { app: name };
  const containers = [{ name, image: `registry.test/${name}:1`, resources: { requests: { cpu } } }];
  return {
    apiVersion: 'apps/v1',
    kind,
    metadata: { name, namespace: 'store' },
    spec: {
      selector: { matchLabels: labels },
      template: { metadata: { labels }, spec: { containers, ...pod } },
      ...spec,
    },
  };
}

export const web = (spec = {}, pod = {}, cpu = '200m') =>
  yaml(workload('Deployment', 'web', { replicas: 8, ...spec }, pod, cpu));

export function kubeadm(flags: Record<string, Record<string, string>> = {}) {
  const manager = { 'kube-api-qps': '40', 'kube-api-burst': '50', ...flags.manager };
  return yaml({
    apiVersion: 'kubeadm.k8s.io/v1beta3',
    kind: 'ClusterConfiguration',
    kubernetesVersion: 'v1.33.2',
    apiServer: { extraArgs: { ...flags.api } },
    controllerManager: { extraArgs: manager },
    etcd: { local: { extraArgs: { ...flags.etcd } } },
  });
}

export function webhook(fields = {}, resources = ['pods'], metadata = {}) {
  const rules = [{ apiGroups: ['*'], operations: ['*'], resources }];
  return yaml({
    apiVersion: 'admissionregistration.k8s.io/v1',
    kind: 'ValidatingWebhookConfiguration',
    metadata: { name: 'guard', ...metadata },
    webhooks: [{ name: 'guard.test', failurePolicy: 'Fail', rules, ...fields }],
  });
}

export const outside = (...values: string[]) => ({
  namespaceSelector: {
    matchExpressions: [{ key: 'kubernetes.io/metadata.name', operator: 'NotIn', values }],
  },
});

export function flowSchema(group: string, shares: number) {
  const apiVersion = 'flowcontrol.apiserver.k8s.io/v1';
  const limited = {
    nominalConcurrencyShares: shares,
    borrowingLimitPercent: 0,
    limitResponse: { type: 'Reject' },
  };
  const all = { verbs: ['*'], apiGroups: ['*'], resources: ['*'], namespaces: ['*'] };
  const rule = {
    subjects: [{ kind: 'Group', group: { name: group } }],
    resourceRules: [{ ...all, clusterScope: true }],
  };
  const spec = { matchingPrecedence: 200, priorityLevelConfiguration: { name: 'slow' } };
  return yaml(
    {
      apiVersion,
      kind: 'PriorityLevelConfiguration',
      metadata: { name: 'slow' },
      spec: { type: 'Limited', limited },
    },
    {
      apiVersion,
      kind: 'FlowSchema',
      metadata: { name: 'slow' },
      spec: { ...spec, rules: [rule] },
    },
  );
}

export function role(account: string, rules: object[], kind = 'ClusterRole') {
  const [apiVersion, namespace] = ['rbac.authorization.k8s.io/v1', 'store'];
  const metadata = { name: account, ...(kind === 'Role' && { namespace }) };
  const subjects = [{ kind: 'ServiceAccount', name: account, namespace }];
  return [
    { apiVersion, kind, metadata, rules },
    { apiVersion, kind: `${kind}Binding`, metadata, subjects, roleRef: { kind, name: account } },
  ];
}

export const LISTS_PODS = [{ apiGroups: [''], resources: ['pods'], verbs: ['list', 'watch'] }];

/** A DaemonSet that may list all pods. */
export function collector(annotations = {}) {
  const set = workload('DaemonSet', 'collector', {}, { serviceAccountName: 'collector' }, '10m');
  return yaml(
    { ...set, metadata: { ...set.metadata, annotations } },
    ...role('collector', LISTS_PODS),
  );
}

export const inStore = (apiVersion: string, kind: string, rest: object) =>
  yaml({ apiVersion, kind, metadata: { name: 'web', namespace: 'store' }, ...rest });

export const BASE: Files = { 'nodes.yaml': nodes(), 'kubeadm.yaml': kubeadm(), 'web.yaml': web() };

/** Writes the base with these files added, replaced or, if null, left out. */
export function write(directory: string, files: Files = {}, base = BASE): string {
  for (const [name, text] of Object.entries({ ...base, ...files })) {
    mkdirSync(dirname(join(directory, name)), { recursive: true });
    if (text !== null) writeFileSync(join(directory, name), text);
  }
  return directory;
}
