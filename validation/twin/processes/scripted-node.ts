/** Makes the API requests of a kubelet and a kube-proxy, without running containers. */
import { setTimeout as sleep } from 'node:timers/promises';
import type { Node, Pod } from 'kubernetes-types/core/v1.js';
import { type Api, JSON_TYPE } from './api.ts';
import type { ControlPlane } from './control-plane.ts';
import { type PodHost, ScriptedPods } from './scripted-pods.ts';

const LEASES = '/apis/coordination.k8s.io/v1/namespaces/kube-node-lease/leases';
const NOT_HEADLESS = '!service.kubernetes.io/headless';

function usualNode(index: number): Node {
  const name = `node-${index}`;
  const labels = {
    'kubernetes.io/hostname': name,
    'topology.kubernetes.io/zone': `zone-${index % 3}`,
  };
  const capacity = { cpu: '16', memory: '64Gi', pods: '110' };
  return { metadata: { name, labels }, status: { capacity, allocatable: capacity } };
}

export class ScriptedNode implements PodHost {
  readonly index: number;
  readonly name: string;
  readonly api: Api;
  readonly pods: ScriptedPods = new ScriptedPods(this);
  /** Shifts every timestamp that the node writes. */
  aheadMs: number;
  readonly #proxy: Api;
  readonly #node: Node;
  /** The CSI volumes that are attached. Each is named after its claim. */
  #attached: readonly string[] = [];

  constructor(plane: ControlPlane, index: number, aheadMs = 0, node = usualNode(index)) {
    this.aheadMs = aheadMs;
    this.index = index;
    this.#node = node;
    this.name = node.metadata?.name ?? '';
    this.api = plane.client(`system:node:${this.name}`);
    this.#proxy = plane.client('system:kube-proxy');
  }

  /** Registers the node, or takes over the Node and the pods of a crashed one. */
  async start(): Promise<void> {
    const { name, api, pods } = this;
    const node = (): object => ({ ...this.#node, status: this.#status() });
    const { code, text } = await api.insist('POST', '/api/v1/nodes', node);
    if (code !== 201 && code !== 409 && !api.isClosed) throw new Error(`${name}: ${text}`);
    api.watch<Node>('/api/v1/nodes', `metadata.name=${name}`, (_, { status }) => {
      this.#attached = status?.volumesAttached?.map((one) => one.name.split('^')[1]) ?? [];
      if (status?.conditions?.some((one) => one.status === 'Unknown')) void this.#report();
    });
    this.#proxy.watch('/api/v1/nodes', `metadata.name=${name}`);
    for (const client of [api, this.#proxy]) client.watch('/api/v1/services');
    this.#proxy.watch(`/apis/discovery.k8s.io/v1/endpointslices?labelSelector=${NOT_HEADLESS}`);
    api.watch('/apis/storage.k8s.io/v1/csidrivers');
    api.watch('/apis/node.k8s.io/v1/runtimeclasses');
    api.watch<Pod>('/api/v1/pods', `spec.nodeName=${name}`, (type, pod) => pods.onPod(type, pod));
    void this.#heartbeats();
  }

  /** Ends the kubelet's requests, as a crash does. */
  crash(): void {
    this.api.close();
  }

  now(): string {
    return new Date(Date.now() + this.aheadMs).toISOString();
  }

  async mount({ metadata, spec }: Pod): Promise<void> {
    for (const { persistentVolumeClaim: claim } of spec?.volumes ?? []) {
      while (claim && !this.#attached.includes(`${metadata?.namespace}.${claim.claimName}`)) {
        await sleep(300, null, { ref: false });
      }
    }
  }

  #status(): object {
    const lastHeartbeatTime = this.now();
    return {
      ...this.#node.status,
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

  async #report(): Promise<void> {
    const path = `/api/v1/nodes/${this.name}/status`;
    await this.api.insist('PATCH', path, () => ({ status: this.#status() }));
  }

  /** A lease renewal every 10 s and a status every 5 min, until the connection closes. */
  async #heartbeats(): Promise<void> {
    const { name, api } = this;
    const path = `${LEASES}/${name}`;
    await sleep((this.index * 6180) % 10_000, null, { ref: false });
    let metadata = { name };
    for (let beat = this.index; !api.isClosed; beat++) {
      const renewTime = this.now().replace('Z', '000Z');
      const spec = { holderIdentity: name, leaseDurationSeconds: 40, renewTime };
      const put = await api.send('PUT', path, { metadata, spec }, JSON_TYPE);
      const isRenewed = put.code === 200 || put.code === 201;
      const latest = isRenewed ? put : await api.send('GET', path, undefined, JSON_TYPE);
      if (latest.code === 200 || latest.code === 201) metadata = JSON.parse(latest.text).metadata;
      if (isRenewed && beat % 30 === 0) await this.#report();
      await sleep(isRenewed ? 10_000 : 1000, null, { ref: false });
    }
  }
}
