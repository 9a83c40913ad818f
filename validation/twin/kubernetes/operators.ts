/** Installs the CRDs of a scenario, and runs its operators: JobSet, Kueue, and one of our own. */
import { execFileSync } from 'node:child_process';
import { existsSync, mkdirSync, readFileSync, writeFileSync } from 'node:fs';
import { join, resolve } from 'node:path';
import { parse, parseAllDocuments } from 'yaml';
import { namespacesOf } from '../../../models/workload/initial.ts';
import { KUEUE_KINDS, pluralAndGroup } from '../../../spec/objects/index.ts';
import type {
  KubernetesScenario,
  OperatorScenario,
  QueueScenario,
} from '../../../spec/scenario/index.ts';
import { CRDS, untilServed } from '../../measure/objects.ts';
import { until } from '../processes/control-plane.ts';
import { BIN, type RealCluster } from './cluster.ts';
import { collectionOf, typeOf } from './manifests.ts';
import { ownFlags, ownRefusals } from './own-operator.ts';

type Preset = 'jobset' | 'kueue';

/** Resolved now, because a real run changes its directory. */
const PROGRAMS = resolve(process.env.OPERATORS_BIN ?? BIN);
const SOURCES = {
  jobset: resolve(process.env.JOBSET_SOURCE ?? 'jobset'),
  kueue: resolve(process.env.KUEUE_SOURCE ?? 'kueue'),
};
const WEBHOOK_PORTS = { jobset: 29_000, kueue: 29_010 };
const FLAVOR = { resource: 'resourceflavors.kueue.x-k8s.io', kind: 'ResourceFlavor' } as const;
const NO_QUOTA = '1P';
/** Kueue reads a certificate from a fixed path, so a preset gets an /etc of its own. */
const WITH_OWN_ETC = ['unshare', '--mount', 'sh', '-c', 'mount --bind "$0" /etc && exec "$@"'];
const CERTIFICATES = 'kueue/metrics/certs';

const programOf = ({ program: { kind } }: OperatorScenario): string =>
  join(PROGRAMS, kind === 'declared' ? 'operator' : kind);
const componentOf = (preset: Preset, path: string): string =>
  join(SOURCES[preset], 'config/components', path);

export function operatorRefusals(kubernetes: KubernetesScenario): string[] {
  return (kubernetes.operators ?? []).flatMap((operator) => {
    const { name, program, workers } = operator;
    const found = program.kind === 'declared' ? ownRefusals(kubernetes, program) : [];
    if (program.kind === 'jobset' && workers > 1) found.push('the real controller has one worker');
    if (!existsSync(programOf(operator)))
      found.push(`${programOf(operator)} does not exist. Set OPERATORS_BIN`);
    if (program.kind !== 'declared' && !existsSync(componentOf(program.kind, 'crd')))
      found.push(`set ${program.kind.toUpperCase()}_SOURCE to the directory of its source code`);
    return found.map((reason) => `${name}: ${reason}`);
  });
}

/** Runs before the controller manager starts, which finds later kinds only every 30 s. */
export async function installKinds(cluster: RealCluster): Promise<void> {
  const { customKinds = [], operators = [] } = cluster.kubernetes;
  for (const { kind } of operators.map(({ program }) => program)) {
    if (kind === 'declared') continue;
    const isDone = await cluster.kubectl(['create', '-f', componentOf(kind, 'crd/bases')]);
    if (!isDone) throw new Error(`kubectl could not create the CRDs of ${kind}`);
  }
  const schema = {
    openAPIV3Schema: { type: 'object', 'x-kubernetes-preserve-unknown-fields': true },
  };
  const versions = [
    { name: 'v1', served: true, storage: true, schema, subresources: { status: {} } },
  ];
  for (const { resource: name, kind } of customKinds) {
    const [plural, group] = pluralAndGroup(name);
    const spec = { group, scope: 'Namespaced', names: { plural, kind }, versions };
    const { code } = await cluster.admin.send('GET', `${CRDS}/${name}`);
    if (code === 404) await cluster.admin.create(CRDS, { metadata: { name }, spec });
    await untilServed(cluster.admin, collectionOf(name));
  }
}

/** Writes the configuration that the project ships, with the scenario's limits. Returns its path. */
function configure({ plane }: RealCluster, operator: OperatorScenario, preset: Preset): string {
  const certDir = resolve(preset, CERTIFICATES);
  mkdirSync(certDir, { recursive: true });
  writeFileSync(join(certDir, 'tls.crt'), plane.tls.cert);
  writeFileSync(join(certDir, 'tls.key'), plane.tls.key);
  const shipped = componentOf(preset, 'manager/controller_manager_config.yaml');
  const config = parse(readFileSync(shipped, 'utf8'));
  const { qps, burst, workers } = operator;
  Object.assign(config, {
    clientConnection: { qps: qps < Infinity ? qps : -1, burst },
    internalCertManagement: { enable: false },
    webhook: { port: WEBHOOK_PORTS[preset], certDir },
    health: { healthProbeBindAddress: `127.0.0.1:${WEBHOOK_PORTS[preset] + 1}` },
    metrics: { bindAddress: '0' },
  });
  config.leaderElection.resourceNamespace = 'kube-system';
  if (preset === 'kueue') {
    config.controller.groupKindConcurrency['Job.batch'] = workers;
    config.featureGates = { VisibilityOnDemand: false };
  }
  const path = resolve(preset, 'config.json');
  writeFileSync(path, JSON.stringify(config));
  return path;
}

/** Registers the project's own webhook configurations, with URLs instead of their Service. */
async function registerWebhooks({ admin, plane }: RealCluster, preset: Preset): Promise<void> {
  const port = WEBHOOK_PORTS[preset];
  const isReady = (): Promise<boolean> =>
    fetch(`http://127.0.0.1:${port + 1}/readyz`).then(
      ({ ok }) => ok,
      () => false,
    );
  await until(`the webhooks of ${preset}`, isReady);
  const text = execFileSync(join(BIN, 'kubectl'), ['kustomize', componentOf(preset, 'webhook')]);
  const caBundle = plane.tls.cert.toString('base64');
  for (const document of parseAllDocuments(text.toString())) {
    const { apiVersion, kind, webhooks } = document.toJS();
    if (webhooks === undefined) continue;
    for (const one of webhooks) {
      one.clientConfig = {
        url: `https://127.0.0.1:${port}${one.clientConfig.service.path}`,
        caBundle,
      };
    }
    const path = `/apis/${apiVersion}/${kind.toLowerCase()}s`;
    await admin.create(path, { metadata: { name: preset }, webhooks });
  }
}

/** Kueue admits no pod that requests a resource without a quota, so each one gets a quota. */
async function createQueues(
  { admin, kubernetes }: RealCluster,
  queues: readonly QueueScenario[],
): Promise<void> {
  const create = (
    { resource, kind }: typeof FLAVOR | (typeof KUEUE_KINDS)[keyof typeof KUEUE_KINDS],
    name: string,
    spec: object,
    namespace = '',
  ): Promise<void> =>
    admin.create(collectionOf(resource, namespace), {
      ...typeOf(resource, kind),
      metadata: { name },
      spec,
    });
  await create(FLAVOR, 'default', {});
  const onNodes = kubernetes.nodeGroups.flatMap(({ capacity }) => Object.keys(capacity.extended));
  const coveredResources = [...new Set(['cpu', 'memory', ...onNodes])];
  const namespaces = [...namespacesOf(kubernetes)].filter((name) => !name.startsWith('kube-'));
  for (const { name, quota, isStrict } of queues) {
    const limits: Record<string, number> = {
      ...quota.extended,
      cpu: quota.cpuMilli / 1000,
      memory: quota.memoryBytes,
    };
    const resources = coveredResources.map((one) => ({
      name: one,
      nominalQuota: limits[one] < Infinity ? `${limits[one]}` : NO_QUOTA,
    }));
    await create(KUEUE_KINDS.clusterQueue, name, {
      namespaceSelector: {},
      queueingStrategy: isStrict ? 'StrictFIFO' : 'BestEffortFIFO',
      resourceGroups: [{ coveredResources, flavors: [{ name: 'default', resources }] }],
    });
    for (const one of namespaces)
      await create(KUEUE_KINDS.localQueue, name, { clusterQueue: name }, one);
  }
}

/** An operator is not restarted: its exit ends the real run. */
export async function startOperator(
  cluster: RealCluster,
  operator: OperatorScenario,
): Promise<void> {
  const { plane, kubernetes } = cluster;
  const { name, user, program } = operator;
  const [flags, prefix] =
    program.kind === 'declared'
      ? [ownFlags(kubernetes, operator, program).join(' '), []]
      : [
          `--config=${configure(cluster, operator, program.kind)}`,
          [...WITH_OWN_ETC, resolve(program.kind)],
        ];
  const all = `--kubeconfig=${plane.kubeconfig(user.name)} ${flags}`;
  plane.startProgram(name, programOf(operator), all, prefix).once('exit', () => {
    throw new Error(`${name} has exited:\n${plane.log(name).slice(-2000)}`);
  });
  await until(`the workers of ${name}`, () => plane.log(name).includes('Starting workers'));
  if (program.kind !== 'declared') await registerWebhooks(cluster, program.kind);
  if (program.kind === 'kueue') await createQueues(cluster, program.queues);
}
