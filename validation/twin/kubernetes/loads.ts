/** Sends the loads of a scenario to a real cluster. */
import { setTimeout as sleep } from 'node:timers/promises';
import { resourceOf } from '../../../models/workload/objects.ts';
import { Dice } from '../../../scripts/fuzz-draw.ts';
import { kindIs, LABEL_COPY, setsByTarget } from '../../../spec/objects/index.ts';
import type { LoadScenario } from '../../../spec/scenario/index.ts';
import { sleepNs } from '../etcd/faults.ts';
import type { ApiResponse } from '../processes/api.ts';
import type { RealCluster } from './cluster.ts';
import { addResult, LOAD_USER } from './figures.ts';
import { setsOf } from './initial-state.ts';
import { collectionOf, dataOf, manifestsOf, templateOf } from './manifests.ts';

type LoadOf<K> = Extract<LoadScenario, { readonly kind: K }>;
type Change = Extract<LoadScenario, { readonly target: string }>;

/** client-go repeats a request that got 429 this often. */
const RETRIES_MAX = 10;
const IN_BACKGROUND = { propagationPolicy: 'Background' };

const touched = (value: string): object => ({ metadata: { annotations: { touched: value } } });

export class RealLoad {
  readonly #cluster: RealCluster;
  readonly #load: LoadScenario;
  readonly #targets: Dice;
  readonly #api: RealCluster['admin'];

  constructor(cluster: RealCluster, load: LoadScenario) {
    this.#cluster = cluster;
    this.#load = load;
    this.#targets = new Dice(`${load.name}/${cluster.originMs}`);
    this.#api = cluster.plane.client(LOAD_USER);
  }

  async run(): Promise<void> {
    const load = this.#load;
    await this.#cluster.at(load.startNs);
    if (load.kind === 'kubectl') {
      const isOk = await this.#cluster.kubectl(load.command);
      addResult(this.#cluster.observation, load.name, isOk ? 'ok' : 'failed');
    } else if (load.kind === 'create') {
      await this.#paced(load.ratePerSecond, load.set.copies, (copy) => {
        for (const one of manifestsOf(load.set, copy))
          void this.#send('POST', one.collection, one.body);
      });
    } else if (load.kind === 'churn') {
      await this.#paced(load.podsPerSecond / load.replicas, Infinity, (i) => this.#churn(load, i));
    } else if (load.kind === 'requests') {
      await this.#paced(load.ratePerSecond, Infinity, (i) => this.#request(load, i));
    } else if ('target' in load) this.#change(load);
  }

  async #paced(perSecond: number, count: number, act: (index: number) => unknown): Promise<void> {
    for (let i = 0; i < count; i++) {
      const dueNs = this.#load.startNs + (i * 1e9) / perSecond;
      if (dueNs >= this.#load.stopNs) return;
      await this.#cluster.at(dueNs);
      act(i);
    }
  }

  async #send(method: string, path: string, body?: object): Promise<ApiResponse> {
    let response = await this.#api.send(method, path, body);
    for (let i = 0; i < RETRIES_MAX && response.code === 429; i++) {
      await sleep(1000);
      response = await this.#api.send(method, path, body);
    }
    addResult(this.#cluster.observation, this.#load.name, `${response.code}`);
    return response;
  }

  #change(load: Change): void {
    const set = setsByTarget(setsOf(this.#cluster.kubernetes)).get(load.target)!;
    const template = load.template && templateOf(load.template, set.labels);
    const annotations = { ...template?.metadata.annotations, restartedBy: load.name };
    const patches = {
      patch: touched(load.name),
      scale: { spec: { [kindIs(set.kind, 'batch') ? 'parallelism' : 'replicas']: load.replicas } },
      rollout: {
        spec: { template: { ...template, metadata: { ...template?.metadata, annotations } } },
      },
    };
    for (let copy = 0; copy < set.copies; copy++) {
      const paths = manifestsOf(set, copy).map(({ collection, name }) => `${collection}/${name}`);
      if (load.kind === 'read') void this.#send('GET', paths[0]);
      else if (load.kind !== 'delete') void this.#send('PATCH', paths[0], patches[load.kind]);
      else for (const path of paths) void this.#send('DELETE', path, IN_BACKGROUND);
    }
  }

  async #churn(load: LoadOf<'churn'>, index: number): Promise<void> {
    const name = `${load.name}-${index}`;
    const { replicas } = load;
    const matchLabels = { [LABEL_COPY]: name };
    const template = templateOf(load.template, matchLabels);
    const spec = load.asJobs
      ? { template, parallelism: replicas, completions: replicas }
      : { template, replicas, selector: { matchLabels } };
    const namespace = `${load.name}-${index % load.namespaces}`;
    const collection = collectionOf(load.asJobs ? 'jobs' : 'deployments', namespace);
    void this.#send('POST', collection, {
      metadata: { name, labels: template.metadata.labels },
      spec,
    });
    await sleepNs(load.lifetimeNs);
    await this.#send('DELETE', `${collection}/${name}`, IN_BACKGROUND);
  }

  /** Creates objects in `default`, or picks an initial object at random, as the model does. */
  async #request(
    { name, verb, resource, bytes }: LoadOf<'requests'>,
    index: number,
  ): Promise<void> {
    const { kubernetes, observation } = this.#cluster;
    if (verb === 'create') {
      const object = { metadata: { name: `${name}-${index}` }, ...dataOf(resource, bytes) };
      await this.#send('POST', collectionOf(resource, 'default'), object);
      return;
    }
    const set = kubernetes.objects.find((one) => resourceOf(one).name === resource)!;
    const [target] = manifestsOf(set, this.#targets.int(0, set.copies - 1));
    const path = `${target.collection}/${target.name}`;
    if (verb === 'get') await this.#send('GET', path);
    else if (verb === 'patch') await this.#send('PATCH', path, touched(`${name}-${index}`));
    else {
      const { code, text } = await this.#send('GET', collectionOf(resource));
      const { counts } = observation;
      if (code === 200) counts['bytes listed'] = (counts['bytes listed'] ?? 0) + text.length;
    }
  }
}
