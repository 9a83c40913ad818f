/** Creates the pods of scheduling.ts, and their nodes, volumes, devices and disruption budgets. */
import { collectionOf, createNamespace, inParallel, times } from '../../measure/objects.ts';
import type { DataRow } from '../../measure/rows.ts';
import type { Api } from '../../twin/processes/api.ts';
import { HOST, PREFERRED, REQUIRED, ZONE } from './specs.ts';

const DRIVER = 'driver.example';
const [STORAGE, DEVICES] = ['storage.k8s.io/v1', 'resource.k8s.io/v1'];
const CAPACITY = { cpu: '64', memory: '256Gi', pods: '1000', 'ephemeral-storage': '100Gi' };
const ALIKE = { labelSelector: { matchLabels: { app: 'measured' } } };
const [IN_ZONE, ON_HOST] = [ZONE, HOST].map((topologyKey) => ({ ...ALIKE, topologyKey }));

const spread = (over: object, whenUnsatisfiable: string): object => ({
  topologySpreadConstraints: [{ ...over, maxSkew: 5, whenUnsatisfiable }],
});
const onNodes = (match: string, key: string, values: string[]): object => {
  const nodeSelectorTerms = [{ [match]: [{ key, operator: 'In', values }] }];
  return { affinity: { nodeAffinity: { [REQUIRED]: { nodeSelectorTerms } } } };
};
const mount = (i: number): object => ({
  volumes: [{ name: 'v', persistentVolumeClaim: { claimName: `claim-${i}` } }],
});

/** What each kind adds to the spec of pod number `i`. */
const KINDS: Readonly<Record<string, (i: number) => object>> = {
  plain: () => ({}),
  toobig: () => ({}),
  full: () => ({}),
  preempting: () => ({ priorityClassName: 'high' }),
  spread: () => spread(IN_ZONE, 'DoNotSchedule'),
  spreadhost: () => spread(ON_HOST, 'ScheduleAnyway'),
  affinity: () => ({ affinity: { podAffinity: { [REQUIRED]: [IN_ZONE] } } }),
  antiaffinity: () => ({ affinity: { podAntiAffinity: { [REQUIRED]: [ON_HOST] } } }),
  preferred: () => ({
    affinity: { podAntiAffinity: { [PREFERRED]: [{ weight: 1, podAffinityTerm: ON_HOST }] } },
  }),
  nodeaffinity: () => onNodes('matchExpressions', ZONE, ['zone-0', 'zone-1']),
  named: (i) => onNodes('matchFields', 'metadata.name', [`fake-${i % 100}`]),
  bound: mount,
  unbound: mount,
  device: (i) => ({ resourceClaims: [{ name: 'd', resourceClaimName: `claim-${i}` }] }),
};

export class Surroundings {
  readonly row: DataRow;
  readonly #api: Api;

  constructor(api: Api, row: DataRow) {
    if (!(row.kind in KINDS)) throw new Error(`unknown kind ${row.kind}`);
    this.#api = api;
    this.row = row;
  }

  /** Creates all that the measured pods need, and `existing` pods that are on nodes already. */
  async prepare(existing: number): Promise<void> {
    const { kind, nodes, budgets = 0 } = this.row;
    for (const name of ['same', 'other']) await createNamespace(this.#api, name);
    await inParallel(Number(nodes), 16, (i) => {
      const labels = { [HOST]: `fake-${i}`, [ZONE]: `zone-${i % 3}` };
      const status = { capacity: CAPACITY, conditions: [{ type: 'Ready', status: 'True' }] };
      return this.#api.create('/api/v1/nodes', { metadata: { name: `fake-${i}`, labels }, status });
    });
    await this.#create('scheduling.k8s.io/v1', 'PriorityClass', 'high', { value: 10 });
    const hasVolumes = KINDS[kind] === mount;
    if (hasVolumes) await this.#storage(existing);
    if (kind === 'device') await this.#devices();
    await inParallel(existing, 16, (i) => {
      const place = { nodeName: this.#nodeOf(i), terminationGracePeriodSeconds: 0 };
      return this.#pod(i, 'base', 'same', { ...place, ...(hasVolumes && mount(i)) });
    });
    // The budgets select no pod.
    await inParallel(Number(budgets), 16, (i) => {
      const spec = { maxUnavailable: 1, selector: { matchLabels: { app: `other-${i}` } } };
      return this.#create('policy/v1', 'PodDisruptionBudget', `other-${i}`, { spec }, 'same');
    });
  }

  async hasPendingPods(): Promise<boolean> {
    const path = '/api/v1/pods?fieldSelector=spec.nodeName%3D&resourceVersion=0';
    const { text } = await this.#api.send('GET', path);
    return text.includes('registry.example');
  }

  createPod(i: number): Promise<void> {
    return this.#pod(i, 'measured', this.row.namespace ?? 'same', KINDS[this.row.kind](i));
  }

  #pod(i: number, app: string, namespace: string, more: object): Promise<void> {
    const { kind, nodes, existing } = this.row;
    let cpu = kind === 'toobig' && app === 'measured' ? '100' : '10m';
    // For these kinds, the existing pods request all CPU.
    if (kind === 'full' || kind === 'preempting') {
      cpu = `${Math.floor((1000 * Number(CAPACITY.cpu) * Number(nodes)) / Number(existing))}m`;
    }
    if ('full_nodes' in this.row && app === 'base') cpu = CAPACITY.cpu;
    const resources = { requests: { cpu, memory: '10Mi' } };
    const spec = { containers: [{ name: 'c', image: 'registry.example/app:1', resources }] };
    const metadata = { name: `pod-${i}`, labels: { app, i: `${i}` } };
    return this.#create(
      'v1',
      'Pod',
      metadata.name,
      { metadata, spec: { ...spec, ...more } },
      namespace,
    );
  }

  #nodeOf(pod: number): string {
    return `fake-${pod % Number(this.row.nodes)}`;
  }

  /** CSINodes with attach limits, a claim per pod, and an attached volume per existing pod. */
  async #storage(existing: number): Promise<void> {
    const late = { provisioner: DRIVER, volumeBindingMode: 'WaitForFirstConsumer' };
    await this.#create(STORAGE, 'StorageClass', 'class', late);
    await inParallel(Number(this.row.nodes), 16, (i) => {
      const drivers = [{ name: DRIVER, nodeID: `${i}`, allocatable: { count: 39 } }];
      return this.#create(STORAGE, 'CSINode', `fake-${i}`, { spec: { drivers } });
    });
    const both = { accessModes: ['ReadWriteOnce'], storageClassName: 'class' };
    await inParallel(existing + Number(this.row.pods), 16, async (i) => {
      const [name, capacity] = [`claim-${i}`, { storage: '1Gi' }];
      const volumeName = this.row.kind === 'bound' || i < existing ? `volume-${i}` : undefined;
      const annotations = volumeName && { 'pv.kubernetes.io/bind-completed': 'yes' };
      const spec = { ...both, volumeName, resources: { requests: capacity } };
      await this.#create(
        'v1',
        'PersistentVolumeClaim',
        name,
        { metadata: { name, annotations }, spec },
        'same',
      );
      if (volumeName === undefined) return;
      const csi = { driver: DRIVER, volumeHandle: volumeName };
      const volume = { ...both, capacity, csi, claimRef: { namespace: 'same', name } };
      await this.#create('v1', 'PersistentVolume', volumeName, { spec: volume });
      if (i >= existing) return;
      const source = { persistentVolumeName: volumeName };
      const attachment = { attacher: DRIVER, nodeName: this.#nodeOf(i), source };
      await this.#create(STORAGE, 'VolumeAttachment', volumeName, { spec: attachment });
    });
  }

  /** Ten devices per node, with as many attributes as a GPU, and a claim per pod. */
  async #devices(): Promise<void> {
    const selectors = [{ cel: { expression: `device.driver == "${DRIVER}"` } }];
    await this.#create(DEVICES, 'DeviceClass', 'class', { spec: { selectors } });
    const attributes = Object.fromEntries(times(12, (i) => [`attribute${i}`, { string: 'value' }]));
    const devices = times(10, (i) => ({ name: `device-${i}`, attributes }));
    await inParallel(Number(this.row.nodes), 16, (i) => {
      const name = `fake-${i}`;
      const spec = {
        driver: DRIVER,
        nodeName: name,
        pool: { name, resourceSliceCount: 1 },
        devices,
      };
      return this.#create(DEVICES, 'ResourceSlice', name, { spec });
    });
    const spec = { devices: { requests: [{ name: 'r', exactly: { deviceClassName: 'class' } }] } };
    await inParallel(Number(this.row.pods), 16, (i) =>
      this.#create(DEVICES, 'ResourceClaim', `claim-${i}`, { spec }, 'same'),
    );
  }

  #create(version: string, kind: string, name: string, fields: object, namespace?: string) {
    const path = collectionOf(version, kind, namespace);
    return this.#api.create(path, { metadata: { name }, ...fields });
  }
}
