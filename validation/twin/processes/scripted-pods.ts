/** Makes the API requests of a kubelet for its pods, without running containers. */
import { setTimeout as sleep } from 'node:timers/promises';
import type { Pod } from 'kubernetes-types/core/v1.js';
import type { Api } from './api.ts';

/** The annotation that has a pod's `PodScript` as JSON. */
export const SCRIPT = 'wavetank.example/script';

export interface PodScript {
  readonly readyAfterMs: number;
  /** Only a pod with `restartPolicy: Never` ends by itself. */
  readonly runsForMs: number;
  readonly stopsAfterMs: number;
  readonly fails: boolean;
}

export interface PodHost {
  readonly name: string;
  readonly index: number;
  readonly api: Api;
  now(): string;
  /** Resolves when the pod's volumes are attached. */
  mount(pod: Pod): Promise<void>;
}

type Stage = 'Pending' | 'Started' | 'Ready' | 'Succeeded' | 'Failed';

interface Worker {
  pod: Pod;
  stage?: Stage;
  /** Its status waits to be sent. */
  isQueued?: boolean;
  isStopping: boolean;
}

const START_MS = 1000;
const CONDITIONS = ['PodScheduled', 'Initialized', 'ContainersReady', 'Ready'];

const pathOf = ({ metadata }: Pod, resource: string): string =>
  `/api/v1/namespaces/${metadata?.namespace}/${resource}`;

export const isReady = (pod: Pod): boolean =>
  pod.status?.conditions?.find(({ type }) => type === 'Ready')?.status === 'True';

const hasEnded = (phase?: string): boolean => phase === 'Succeeded' || phase === 'Failed';

function scriptOf({ metadata, spec }: Pod): PodScript {
  const given = metadata?.annotations?.[SCRIPT];
  if (given !== undefined) return JSON.parse(given);
  const fails = spec?.containers[0].command?.[0] === 'false';
  return { readyAfterMs: 0, runsForMs: 10_000, stopsAfterMs: 1000, fails };
}

/** The collection and name of each ConfigMap and Secret that the pod mounts. */
function mountsOf(pod: Pod): string[] {
  return (pod.spec?.volumes ?? []).map(({ secret, configMap }) =>
    secret === undefined
      ? `${pathOf(pod, 'configmaps')} ${configMap?.name ?? 'kube-root-ca.crt'}`
      : `${pathOf(pod, 'secrets')} ${secret.secretName}`,
  );
}

export class ScriptedPods {
  /** Pods whose containers have started. */
  started = 0;
  readonly #host: PodHost;
  readonly #workers = new Map<string, Worker>();
  readonly #mounts = new Map<string, { pods: number; stop: () => void }>();
  #reports = Promise.resolve();

  constructor(host: PodHost) {
    this.#host = host;
  }

  onPod(type: string, pod: Pod): void {
    const { uid = '', deletionTimestamp } = pod.metadata ?? {};
    const worker = this.#workers.get(uid) ?? { pod, isStopping: false };
    worker.pod = pod;
    if (type === 'DELETED') {
      worker.isStopping = true;
      if (this.#workers.delete(uid)) this.#mount(pod, -1);
      return;
    }
    if (!this.#workers.has(uid)) {
      this.#workers.set(uid, worker);
      this.#mount(pod, 1);
      if (deletionTimestamp === undefined && !hasEnded(pod.status?.phase)) void this.#run(worker);
    }
    if (worker.isStopping) return;
    if (deletionTimestamp !== undefined) void this.#stop(worker);
    // The node lifecycle controller marks the pods of a silent node as not ready.
    else if (worker.stage === 'Ready' && pod.status?.phase === 'Running' && !isReady(pod)) {
      void this.#report(worker, 'Ready');
    }
  }

  #mount(pod: Pod, change: number): void {
    const { api } = this.#host;
    for (const key of mountsOf(pod)) {
      const [path, name] = key.split(' ');
      let mount = this.#mounts.get(key);
      if (mount === undefined) {
        void api.send('GET', `${path}?resourceVersion=0&fieldSelector=metadata.name=${name}`);
        mount = { pods: 0, stop: api.watch(path, `metadata.name=${name}`) };
        this.#mounts.set(key, mount);
      }
      mount.pods += change;
      if (mount.pods > 0) continue;
      mount.stop();
      this.#mounts.delete(key);
    }
  }

  async #run(worker: Worker): Promise<void> {
    const { pod } = worker;
    const { name, uid } = pod.metadata ?? {};
    const { readyAfterMs, runsForMs, fails } = scriptOf(pod);
    const isRestarted = pod.spec?.restartPolicy !== 'Never';
    // A pod that is Running already has lost its containers in a reboot.
    if (pod.status?.phase === 'Running') {
      await this.#report(worker, isRestarted ? 'Started' : 'Failed');
      if (!isRestarted) return;
    } else void this.#report(worker, 'Pending');
    const spec = { boundObjectRef: { apiVersion: 'v1', kind: 'Pod', name, uid } };
    await this.#host.api.send('POST', pathOf(pod, 'serviceaccounts/default/token'), { spec });
    await this.#host.mount(pod);
    await sleep(START_MS);
    if (worker.isStopping) return;
    for (const reason of ['Pulled', 'Created', 'Started']) await this.#event(pod, reason);
    const after = async (ms: number, stage: Stage): Promise<void> => {
      await sleep(ms, null, { ref: false });
      if (!worker.isStopping && !hasEnded(worker.stage)) await this.#report(worker, stage);
    };
    if (readyAfterMs > 0) void after(0, 'Started');
    void after(readyAfterMs, 'Ready');
    if (!isRestarted) void after(runsForMs, fails ? 'Failed' : 'Succeeded');
  }

  async #stop(worker: Worker): Promise<void> {
    worker.isStopping = true;
    const { pod } = worker;
    const { name, uid, deletionGracePeriodSeconds: graceS = 0 } = pod.metadata ?? {};
    if (hasEnded(pod.status?.phase) && graceS === 0) return;
    if (!hasEnded(worker.stage ?? pod.status?.phase)) {
      await this.#event(pod, 'Killing');
      const isRunning = worker.stage === 'Started' || worker.stage === 'Ready';
      await sleep(isRunning ? Math.min(scriptOf(pod).stopsAfterMs, graceS * 1000) : 0);
      await this.#report(worker, pod.spec?.restartPolicy === 'Never' ? 'Failed' : 'Succeeded');
    }
    const options = { gracePeriodSeconds: 0, preconditions: { uid } };
    await this.#host.api.insist('DELETE', pathOf(pod, `pods/${name}`), () => options);
  }

  async #event(pod: Pod, reason: string): Promise<void> {
    const { name, namespace, uid } = pod.metadata ?? {};
    await this.#host.api.send('POST', pathOf(pod, 'events'), {
      metadata: { generateName: `${name}.` },
      involvedObject: { kind: 'Pod', name, namespace, uid },
      source: { component: 'kubelet', host: this.#host.name },
      reason,
      message: `${reason} container`,
    });
  }

  /** Like the kubelet's status manager, a node sends one status at a time, and only the newest. */
  #report(worker: Worker, stage: Stage): Promise<void> {
    worker.stage = stage;
    if (!worker.isQueued) this.#reports = this.#reports.then(() => this.#send(worker));
    worker.isQueued = true;
    return this.#reports;
  }

  async #send(worker: Worker): Promise<void> {
    worker.isQueued = false;
    const { name, uid } = worker.pod.metadata ?? {};
    const path = pathOf(worker.pod, `pods/${name}`);
    await this.#host.api.send('GET', path);
    const patch = (): object => ({ metadata: { uid }, status: this.#status(worker) });
    await this.#host.api.insist('PATCH', `${path}/status`, patch);
  }

  #status({ pod, stage = 'Pending' }: Worker): object {
    const now = this.#host.now();
    const ready = stage === 'Ready';
    const phase = ready || stage === 'Started' ? 'Running' : stage;
    const state = {
      waiting: phase === 'Pending' ? { reason: 'ContainerCreating' } : undefined,
      running: phase === 'Running' ? { startedAt: now } : undefined,
      terminated: hasEnded(phase)
        ? { exitCode: phase === 'Failed' ? 1 : 0, finishedAt: now }
        : undefined,
    };
    const { index } = this.#host;
    const getsIp = phase === 'Running' && pod.status?.podIP === undefined;
    const ip = getsIp && `10.${index >> 8}.${index & 255}.${1 + (this.started++ % 250)}`;
    const own = CONDITIONS.map((type, i) => ({
      type,
      status: ready || i < 2 ? 'True' : 'False',
      lastTransitionTime: now,
    }));
    const others = pod.status?.conditions?.filter(({ type }) => !CONDITIONS.includes(type)) ?? [];
    return {
      phase,
      ...(ip && { podIP: ip, podIPs: [{ ip }], startTime: now }),
      conditions: [...others, ...own],
      containerStatuses: pod.spec?.containers.map(({ name, image }) => ({
        name,
        image,
        imageID: `${image}@sha256:${'0'.repeat(64)}`,
        ready,
        state,
        restartCount: 0,
      })),
    };
  }
}
