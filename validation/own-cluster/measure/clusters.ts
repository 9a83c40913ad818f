/** The objects and load of the measured clusters, in proportion to their nodes. */
import { bindRole, define, inParallel, times } from '../../measure/objects.ts';
import type { Api } from '../../twin/processes/api.ts';
import { type ControlPlane, until } from '../../twin/processes/control-plane.ts';
import { ScriptedNode } from '../../twin/processes/scripted-node.ts';

export interface Shape {
  /** Deployments per node. Each has a Service, a ConfigMap and a Secret. */
  readonly deployments: number;
  readonly replicas: number;
  readonly containers: number;
  readonly daemonSets: number;
  readonly crds: number;
  /** Custom resources per node. */
  readonly customResources: number;
  /** CRDs that an agent on every node watches. */
  readonly watchedCrds: number;
  /** Operations per node per second. A Job has two pods. */
  readonly rates: { readonly rollouts: number; readonly jobs: number; readonly patches: number };
}

export const SHAPES: Readonly<Record<string, Shape>> = {
  services: {
    deployments: 3,
    replicas: 5,
    containers: 2,
    daemonSets: 0,
    crds: 3,
    customResources: 1,
    watchedCrds: 0,
    rates: { rollouts: 0.002, jobs: 0, patches: 0.005 },
  },
  batch: {
    deployments: 1,
    replicas: 2,
    containers: 1,
    daemonSets: 3,
    crds: 40,
    customResources: 20,
    watchedCrds: 8,
    rates: { rollouts: 0, jobs: 0.008, patches: 0.08 },
  },
};

export const SECRET_VALUE = 'a-secret-that-must-not-be-stored';
const CUSTOM = '/apis/example.com/v1';
const LIST_PERIOD_S = 15;
const WRITERS = 4;

function template(app: string, containers: number, more: object = {}): object {
  const container = (i: number): object => ({
    name: `container-${i}`,
    image: `example.com/image-${i}:1`,
    env: times(10, (n) => ({ name: `OPTION_${n}`, value: `value-${n}` })),
    resources: { requests: { cpu: '100m', memory: '128Mi' } },
  });
  return {
    metadata: { labels: { app } },
    spec: { containers: times(containers, container), ...more },
  };
}

function crdSpec(): object {
  const field = { type: 'string', description: 'Describes one field of the schema. '.repeat(4) };
  const spec = {
    type: 'object',
    properties: Object.fromEntries(times(120, (n) => [`field${n}`, field])),
  };
  const schema = { openAPIV3Schema: { type: 'object', properties: { spec } } };
  return { versions: [{ name: 'v1', served: true, storage: true, schema }] };
}

export class Cluster {
  readonly #plane: ControlPlane;
  readonly #shape: Shape;
  readonly #nodes: number;
  readonly #api: Api;

  constructor(plane: ControlPlane, shape: Shape, nodes: number) {
    this.#plane = plane;
    this.#shape = shape;
    this.#nodes = nodes;
    this.#api = plane.client('operator');
  }

  /** Returns when every pod runs. */
  async fill(): Promise<void> {
    const { deployments, replicas, daemonSets, crds, customResources, watchedCrds } = this.#shape;
    const api = this.#api;
    await this.bind('operators', 'cluster-admin');
    await until('RBAC', async () => (await api.send('GET', '/api/v1/nodes')).code === 200);
    const nodes = times(this.#nodes, (i) => new ScriptedNode(this.#plane, i));
    await inParallel(nodes.length, WRITERS, (i) => nodes[i].start());
    await inParallel(this.#namespaces, WRITERS, (i) =>
      api.create('/api/v1/namespaces', { metadata: { name: `team-${i}` } }),
    );
    await inParallel(crds, WRITERS, async (i) => {
      await define(api, `thing${i}s`, `Thing${i}`, crdSpec());
      api.watch(`${CUSTOM}/thing${i}s`);
    });
    await inParallel(deployments * nodes.length, WRITERS, (i) => this.#application(i));
    await inParallel(daemonSets, WRITERS, (i) =>
      this.#workload('kube-system', 'daemonsets', `agent-${i}`, {}),
    );
    await inParallel(customResources * nodes.length, WRITERS, (i) =>
      api.create(this.#customPath(i), {
        apiVersion: 'example.com/v1',
        kind: `Thing${i % crds}`,
        metadata: { name: `thing-${i}` },
        spec: Object.fromEntries(times(50, (n) => [`field${n}`, `value-${i}-${n}`])),
      }),
    );
    for (let node = 0; watchedCrds > 0 && node < nodes.length; node++) {
      const agent = this.#plane.client('operator');
      agent.watch('/api/v1/namespaces');
      agent.watch('/api/v1/pods', `spec.nodeName=node-${node}`);
      for (let i = 0; i < watchedCrds; i++) agent.watch(`${CUSTOM}/thing${i}s`);
    }
    const pods = nodes.length * (deployments * replicas + daemonSets);
    await until('pods', () => nodes.reduce((sum, { pods }) => sum + pods.started, 0) >= pods);
  }

  /** Gives a group a cluster role. */
  bind(group: string, role: string): Promise<void> {
    return bindRole(this.#plane.client('admin'), role, 'Group', [group]);
  }

  /** Runs until the returned function is called. */
  startLoad(): () => void {
    const { rates, deployments, customResources } = this.#shape;
    const api = this.#api;
    const nodes = this.#nodes;
    const timers: NodeJS.Timeout[] = [];
    const repeat = (perSecond: number, act: (n: number) => unknown): void => {
      let n = 0;
      if (perSecond > 0) timers.push(setInterval(() => act(n++), 1000 / perSecond));
    };
    repeat(rates.rollouts * nodes, (n) => {
      const i = n % (deployments * nodes);
      const spec = { template: { metadata: { annotations: { restart: `${n}` } } } };
      return api.send(
        'PATCH',
        `/apis/apps/v1/namespaces/${this.#namespace(i)}/deployments/app-${i}`,
        { spec },
      );
    });
    repeat(rates.jobs * nodes, (n) =>
      api.send('POST', `/apis/batch/v1/namespaces/${this.#namespace(n)}/jobs`, {
        metadata: { name: `job-${n}` },
        spec: {
          completions: 2,
          parallelism: 2,
          ttlSecondsAfterFinished: 10,
          template: template('job', 1, { restartPolicy: 'Never' }),
        },
      }),
    );
    repeat(rates.patches * nodes, (n) => {
      const i = n % (customResources * nodes);
      return api.send('PATCH', `${this.#customPath(i)}/thing-${i}`, { spec: { field0: `${n}` } });
    });
    repeat(1 / LIST_PERIOD_S, () => api.send('GET', '/api/v1/pods?resourceVersion=0'));
    return () => timers.forEach(clearInterval);
  }

  get #namespaces(): number {
    return Math.ceil(this.#nodes / 5);
  }

  #namespace(i: number): string {
    return `team-${i % this.#namespaces}`;
  }

  #customPath(i: number): string {
    return `${CUSTOM}/namespaces/${this.#namespace(i)}/thing${i % this.#shape.crds}s`;
  }

  async #application(i: number): Promise<void> {
    const name = `app-${i}`;
    const create = (resource: string, fields: object): Promise<void> =>
      this.#api.create(`/api/v1/namespaces/${this.#namespace(i)}/${resource}`, {
        metadata: { name },
        ...fields,
      });
    await create('configmaps', { data: { config: 'x'.repeat(3000) } });
    await create('secrets', { stringData: { password: SECRET_VALUE.repeat(150) } });
    await create('services', { spec: { selector: { app: name }, ports: [{ port: 80 }] } });
    const volumes = [
      { name: 'config', configMap: { name } },
      { name: 'secret', secret: { secretName: name } },
    ];
    await this.#workload(this.#namespace(i), 'deployments', name, { volumes });
  }

  #workload(namespace: string, resource: string, name: string, podSpec: object): Promise<void> {
    const { replicas, containers } = this.#shape;
    return this.#api.create(`/apis/apps/v1/namespaces/${namespace}/${resource}`, {
      metadata: { name },
      spec: {
        ...(resource === 'deployments' ? { replicas } : {}),
        selector: { matchLabels: { app: name } },
        template: template(name, containers, podSpec),
      },
    });
  }
}
