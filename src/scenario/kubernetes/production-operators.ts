/**
 * The operators of `kubernetes.production`. A few agents stand for all of them, so that they are
 * cheap to simulate.
 *
 * "OpenShift" is the mean of four OpenShift 4.8 clusters with 6 nodes and about 50 operators,
 * divided by 50: the APIRequestCount objects in `test/files` of openshift/must-gather-clean,
 * without Kubernetes' own components. Figures without a source are assumed.
 */
import { LABEL_AGENT } from '../../../spec/objects/index.ts';
import type { ProductionValue } from '../fields/production.ts';
import { type ProfileScale, RECONCILE_S } from './production-facts.ts';

const NAME = 'operators';
/** Each operator has a namespace of this name, with a number. */
const NAMESPACE = 'managed-operator';
/** OpenShift stores 23 MB of Secrets and ConfigMaps in all. The split is assumed. */
const STORED = { configs: 10, configBytes: 20_000, customResources: 20 } as const;
/**
 * The size is the mean of validation/fleet/helm-releases.csv. Two operators per chart are assumed.
 * Helm's 10 revisions fit real databases better than Flux's 5.
 */
export const HELM = { operatorsPerChart: 2, revisions: 10, bytes: 259_000 } as const;
/** OpenShift: 0.08 are opened per second, each for 450 s. */
const IDLE_WATCHES = 36;
/** One operator in this many caches the cluster's workloads. */
const PER_CACHE = 5;
const CACHED = ['pods', 'deployments', 'services', 'configmaps', 'secrets'];

const own = (resource: string) => ({ resource, prefix: NAMESPACE });
const STATUS = { verb: 'patch', subresource: 'status', ...own('customresources'), size: '300' };

/**
 * One holder stands for each usual way to elect a leader, with its times in seconds. Kyverno and
 * the CSI sidecars set no request timeout, so a request ends with the deadline.
 */
const LEASE_HOLDERS = [
  // kubernetes-sigs/controller-runtime, pkg/manager and pkg/leaderelection.
  { name: 'controller-runtime', lease: 15, deadline: 10, retry: 2, timeout: 5 },
  // kubernetes-csi/csi-lib-utils, leaderelection/leader_election.go.
  { name: 'csi-sidecar', lease: 15, deadline: 10, retry: 5, timeout: 10 },
  // kyverno/kyverno, pkg/leaderelection/leaderelection.go.
  { name: 'kyverno', lease: 12, deadline: 10, retry: 2, timeout: 10 },
] as const;
type LeaseHolder = (typeof LEASE_HOLDERS)[number];
/** 60 % are assumed to renew every 2 s. etcd-io/etcd#14329 has 5.7/s for a whole cluster. */
const RENEWALS = { verb: 'update', resource: 'leases', size: '500', rate: 0.3 };

/** The calls per second of one operator, whatever the size of the cluster. */
const WRITES = [
  // OpenShift's updates, without those of ConfigMaps and Leases.
  { ...STATUS, rate: 0.054 },
  // 0.84/s in etcd-io/etcd#14329, which is assumed to have 25 operators.
  { verb: 'create', resource: 'events', size: '700', rate: 0.034 },
];
/** The rates of GETs, LISTs and reviews are OpenShift's. */
const READS = [
  { verb: 'get', ...own('namespaces'), rate: 0.6 },
  { verb: 'get', ...own('configmaps'), rate: 0.22 },
  { verb: 'get', ...own('customresources'), rate: 0.14 },
  { verb: 'list', ...own('configmaps'), scope: 'namespace', rate: 0.045 },
  { verb: 'list', ...own('customresources'), scope: 'namespace', rate: 0.024 },
  { verb: 'access-review', rate: 0.12 },
  { verb: 'token-review', rate: 0.036 },
  { verb: 'discovery', rate: 0.017 },
  { verb: 'openapi-v3', rate: 0.008 },
  { verb: 'openapi-v2', rate: 0.0001 },
];

const totalRate = (calls: readonly { rate: number }[]): number =>
  calls.reduce((sum, { rate }) => sum + rate, 0);

/** The calls per second of one operator, and its open watches. */
export const OPERATOR_RATES = {
  writes: totalRate([RENEWALS, ...WRITES]),
  reads: totalRate(READS),
  applies: STORED.customResources / RECONCILE_S,
  watches: IDLE_WATCHES,
} as const;

function scaledCalls(calls: readonly { rate: number }[], factor: number): object[] {
  return calls.map((call) => ({ ...call, rate: `${(factor * call.rate).toFixed(6)}/s` }));
}

const renewalRate = (holders: readonly LeaseHolder[]): number =>
  holders.reduce((sum, { retry }) => sum + 1 / retry, 0);

/** The holders take their renewals from those of all operators, so the write rate stays. */
function leasesOf(
  operators: number,
  { writeFactor }: ProfileScale,
): { holders: LeaseHolder[]; otherRenewals: object } {
  const rate = operators * RENEWALS.rate * writeFactor;
  const holders = LEASE_HOLDERS.filter((_, i) => renewalRate(LEASE_HOLDERS.slice(0, i + 1)) < rate);
  const left = Math.max(1e-6, (rate - renewalRate(holders)) / operators);
  return { holders, otherRenewals: { ...RENEWALS, rate: `${left.toFixed(6)}/s` } };
}

function helmReleases(operators: number, more: number): number {
  return Math.ceil(operators / HELM.operatorsPerChart) * HELM.revisions + more;
}

/** The size of the operators' Helm releases. */
export function releaseBytes({ operators }: ProductionValue, moreReleases: number): number {
  return helmReleases(operators, moreReleases) * HELM.bytes;
}

/** The size of the operators' objects, without those of applications. */
export function operatorBytes(production: ProductionValue, moreReleases: number): number {
  const { operators, customResourceSize } = production;
  const own = 2 * STORED.configs * STORED.configBytes + STORED.customResources * customResourceSize;
  return operators * own + releaseBytes(production, moreReleases);
}

/** `apps` is the number of Deployments. Each has one custom resource. */
export function operatorObjects(
  production: ProductionValue,
  apps: number,
  scale: ProfileScale,
): object[] {
  const { operators, customResourceSize } = production;
  if (operators === 0) return [];
  const set = (kind: string, copies: number, more: object) => ({
    kind,
    name: `production-operator-${kind.toLowerCase()}`,
    copies,
    namespace: NAMESPACE,
    namespaces: operators,
    ...more,
  });
  return [
    set('Secret', operators * STORED.configs, { size: STORED.configBytes }),
    set('Secret', helmReleases(operators, scale.moreReleases), {
      name: 'production-operator-helm-release',
      size: HELM.bytes,
    }),
    set('ConfigMap', operators * STORED.configs, { size: STORED.configBytes }),
    set('CustomResource', operators * STORED.customResources + apps, {
      size: customResourceSize,
      labels: { [LABEL_AGENT]: NAME },
    }),
  ];
}

export function operatorAgents(
  { operators }: ProductionValue,
  apps: number,
  scale: ProfileScale,
): object[] {
  if (operators === 0) return [];
  const reconciled = (objects: number) =>
    `${Math.max(1e-6, objects / RECONCILE_S / operators).toFixed(6)}/s`;
  const applied = (resource: string) => ({ verb: 'apply', resource, encoding: 'json' });
  const ofApps = [
    { ...applied('deployments'), prefix: 'production', rate: reconciled(apps) },
    { ...STATUS, rate: reconciled(apps) },
  ];
  const customResources = operators * STORED.customResources + apps;
  const { holders, otherRenewals } = leasesOf(operators, scale);
  const calls = [
    otherRenewals,
    ...scaledCalls(WRITES, scale.writeFactor),
    ...scaledCalls(READS, scale.readFactor),
    { ...applied('customresources'), prefix: NAMESPACE, rate: reconciled(customResources) },
    ...(apps === 0 ? [] : ofApps),
  ];
  const agent = (name: string, count: number) => ({
    name,
    kind: 'deployment',
    count,
    user: `system:serviceaccount:${NAMESPACE}:${name}`,
  });
  return [
    { ...agent(NAME, operators), crds: IDLE_WATCHES, calls },
    { ...agent('operator-caches', Math.ceil(operators / PER_CACHE)), lists: CACHED },
    ...holders.map(({ name, lease, deadline, retry, timeout }) => ({
      ...agent(name, 1),
      leaderElection: {
        leaseDuration: `${lease}s`,
        renewDeadline: `${deadline}s`,
        retryPeriod: `${retry}s`,
        requestTimeout: `${timeout}s`,
      },
    })),
  ];
}
