/** Makes the API requests of a kubelet and a kube-proxy, without running containers. */
import { setTimeout as sleep } from 'node:timers/promises';
import type { Pod } from 'kubernetes-types/core/v1.js';
import type { Api } from './api.ts';
import type { ControlPlane } from './control-plane.ts';

const LEASES = '/apis/coordination.k8s.io/v1/namespaces/kube-node-lease/leases';
const JOB_MS = 10_000;

const pathOf = ({ metadata }: Pod, resource: string): string =>
  `/api/v1/namespaces/${metadata?.namespace}/${resource}`;

/** The collection and name of each ConfigMap and Secret that the pod mounts. */
function mountsOf(pod: Pod): string[] {
  return (pod.spec?.volumes ?? []).map(({ secret, configMap }) =>
    secret === undefined
      ? `${pathOf(pod, 'configmaps')} ${configMap?.name ?? 'kube-root-ca.crt'}`
      : `${pathOf(pod, 'secrets')} ${secret.secretName}`,
  );
}

export class ScriptedNode {
  /** Pods that have become ready. */
  started = 0;
  readonly #index: number;
  readonly #name: string;
  readonly #aheadMs: number;
  readonly #api: Api;
  readonly #proxy: Api;
  readonly #pods = new Map<string, 'running' | 'stopping'>();
  readonly #mounts = new Map<string, { pods: number; stop: () => void }>();

  /** `aheadMs` shifts every timestamp that the node writes. */
  constructor(plane: ControlPlane, index: number, aheadMs = 0) {
    this.#aheadMs = aheadMs;
    this.#index = index;
    this.#name = `node-${index}`;
    this.#api = plane.client(`system:node:${this.#name}`);
    this.#proxy = plane.client('system:kube-proxy');
  }

  async start(): Promise<void> {
    const name = this.#name;
    const labels = {
      'kubernetes.io/hostname': name,
      'topology.kubernetes.io/zone': `zone-${this.#index % 3}`,
    };
    await this.#api.create('/api/v1/nodes', { metadata: { name, labels }, status: this.#status() });
    for (const api of [this.#api, this.#proxy]) {
      api.watch('/api/v1/nodes', `metadata.name=${name}`);
      api.watch('/api/v1/services');
    }
    this.#proxy.watch('/apis/discovery.k8s.io/v1/endpointslices');
    this.#api.watch('/apis/storage.k8s.io/v1/csidrivers');
    this.#api.watch('/apis/node.k8s.io/v1/runtimeclasses');
    this.#api.watch<Pod>('/api/v1/pods', `spec.nodeName=${name}`, (type, pod) =>
      this.#onPod(type, pod),
    );
    void this.#heartbeats();
  }

  /** Ends the kubelet's requests, as a crash does. */
  crash(): void {
    this.#api.close();
  }

  #now(): string {
    return new Date(Date.now() + this.#aheadMs).toISOString();
  }

  #status(): object {
    const capacity = { cpu: '16', memory: '64Gi', pods: '110' };
    const lastHeartbeatTime = this.#now();
    return {
      capacity,
      allocatable: capacity,
      nodeInfo: { kubeletVersion: 'v1.34.3' },
      conditions: ['MemoryPressure', 'DiskPressure', 'PIDPressure', 'Ready'].map((type) => ({
        type,
        status: type === 'Ready' ? 'True' : 'False',
        lastHeartbeatTime,
      })),
      images: Array.from({ length: 30 }, (_, i) => ({
        names: [`example.com/image-${i}@sha256:${'0'.repeat(64)}`, `example.com/image-${i}:1`],
        sizeBytes: 5e7,
      })),
    };
  }

  /** A lease renewal every 10 s and a status every 5 min, until the connection closes. */
  async #heartbeats(): Promise<void> {
    const name = this.#name;
    await sleep((this.#index * 6180) % 10_000, null, { ref: false });
    let metadata = { name };
    for (let beat = this.#index; ; beat++) {
      const renewTime = this.#now().replace('Z', '000Z');
      const lease = {
        metadata,
        spec: { holderIdentity: name, leaseDurationSeconds: 40, renewTime },
      };
      const { code, text } = await this.#api.send(
        'PUT',
        `${LEASES}/${name}`,
        lease,
        'application/json',
      );
      if (this.#api.isClosed) return;
      if (code > 0 && code < 300) metadata = JSON.parse(text).metadata;
      if (beat % 30 === 0) {
        await this.#api.send('PATCH', `/api/v1/nodes/${name}/status`, { status: this.#status() });
      }
      await sleep(10_000, null, { ref: false });
    }
  }

  #onPod(type: string, pod: Pod): void {
    const { uid = '', deletionTimestamp } = pod.metadata ?? {};
    if (type === 'DELETED') {
      if (this.#pods.delete(uid)) this.#mount(pod, -1);
      return;
    }
    if (!this.#pods.has(uid)) {
      this.#pods.set(uid, 'running');
      this.#mount(pod, 1);
      void this.#run(pod);
    }
    if (deletionTimestamp !== undefined && this.#pods.get(uid) === 'running') {
      this.#pods.set(uid, 'stopping');
      if (pod.status?.phase !== 'Succeeded' && pod.status?.phase !== 'Failed') void this.#stop(pod);
    }
  }

  #mount(pod: Pod, change: number): void {
    for (const key of mountsOf(pod)) {
      const [path, name] = key.split(' ');
      let mount = this.#mounts.get(key);
      if (mount === undefined) {
        void this.#api.send('GET', `${path}?resourceVersion=0&fieldSelector=metadata.name=${name}`);
        mount = { pods: 0, stop: this.#api.watch(path, `metadata.name=${name}`) };
        this.#mounts.set(key, mount);
      }
      mount.pods += change;
      if (mount.pods > 0) continue;
      mount.stop();
      this.#mounts.delete(key);
    }
  }

  async #run(pod: Pod): Promise<void> {
    const { name, uid } = pod.metadata ?? {};
    const spec = { boundObjectRef: { apiVersion: 'v1', kind: 'Pod', name, uid } };
    await this.#report(pod, 'Pending');
    await this.#api.send('POST', pathOf(pod, 'serviceaccounts/default/token'), { spec });
    await sleep(1000);
    for (const reason of ['Pulled', 'Created', 'Started']) await this.#event(pod, reason);
    await this.#report(pod, 'Running');
    this.started++;
    if (pod.spec?.restartPolicy !== 'Never') return;
    await sleep(JOB_MS, null, { ref: false });
    await this.#report(
      pod,
      pod.spec.containers[0].command?.[0] === 'false' ? 'Failed' : 'Succeeded',
    );
  }

  async #stop(pod: Pod): Promise<void> {
    await this.#event(pod, 'Killing');
    await sleep(1000);
    await this.#report(pod, 'Succeeded');
    await this.#api.send('DELETE', pathOf(pod, `pods/${pod.metadata?.name}`), {
      gracePeriodSeconds: 0,
    });
  }

  async #event(pod: Pod, reason: string): Promise<void> {
    const { name, namespace, uid } = pod.metadata ?? {};
    await this.#api.send('POST', pathOf(pod, 'events'), {
      metadata: { generateName: `${name}.` },
      involvedObject: { kind: 'Pod', name, namespace, uid },
      source: { component: 'kubelet', host: this.#name },
      reason,
      message: `${reason} container`,
    });
  }

  async #report(pod: Pod, phase: 'Pending' | 'Running' | 'Succeeded' | 'Failed'): Promise<void> {
    const now = this.#now();
    const ready = phase === 'Running';
    const state = {
      Pending: { waiting: { reason: 'ContainerCreating' } },
      Running: { running: { startedAt: now } },
      Succeeded: { terminated: { exitCode: 0, finishedAt: now } },
      Failed: { terminated: { exitCode: 1, finishedAt: now } },
    }[phase];
    const ip = `10.${this.#index >> 8}.${this.#index & 255}.${1 + (this.started % 250)}`;
    const status = {
      phase,
      ...(ready ? { podIP: ip, podIPs: [{ ip }], startTime: now } : {}),
      conditions: ['PodScheduled', 'Initialized', 'ContainersReady', 'Ready'].map((type, i) => ({
        type,
        status: ready || i < 2 ? 'True' : 'False',
        lastTransitionTime: now,
      })),
      containerStatuses: pod.spec?.containers.map(({ name, image }) => ({
        name,
        image,
        imageID: `${image}@sha256:${'0'.repeat(64)}`,
        ready,
        state,
        restartCount: 0,
      })),
    };
    const path = pathOf(pod, `pods/${pod.metadata?.name}`);
    await this.#api.send('GET', path);
    await this.#api.send('PATCH', `${path}/status`, { status });
  }
}
