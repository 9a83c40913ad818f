/**
 * Checks that the simulator's own work grows with the cluster, and not with its square. Work is the
 * number of times that the code reads the labels of a pod or node.
 */
import assert from 'node:assert/strict';
import { suite } from 'uvu';
import { Placement } from '../../../models/workload/placement.ts';
import {
  LABEL_HOSTNAME,
  LABEL_ZONE,
  type Labels,
  metaOf,
  type Node,
  type PodSpec,
  selectorOf,
  withMeta,
} from '../../../spec/objects/index.ts';
import { affinityOf, nodeOf, podOf, specOf, spreadOf, termOf } from './objects.ts';
import { Twin } from './twin.ts';

const test = suite('growth of the work of scheduling and placing pods');

const SMALL = 40;
const GROWTH_MAX = 15;
const TEAM = { team: 'x' };
const POOL = { pool: 'a' };

/** A cluster of `size` nodes whose labels count their reads. */
class CountingCluster {
  reads = 0;
  readonly twin = new Twin();
  readonly nodes: readonly Node[];

  constructor(size: number) {
    this.nodes = Array.from({ length: size }, (_, i) => {
      const node = nodeOf(this.twin.uids, `n${i}`, { zone: `z${i % 3}`, labels: POOL });
      return withMeta(node, { labels: this.counted(node.meta.labels) });
    });
    for (const node of this.nodes) this.twin.cache.setNode(node);
  }

  counted(labels: Labels): Labels {
    const get = (target: Labels, key: string): string => {
      this.reads++;
      return target[key];
    };
    return new Proxy(labels, { get });
  }

  /** Schedules a pod that has the team's label and one of its own. */
  schedule(app: string, spec: PodSpec): void {
    const { algorithm, cache, nominator, uids } = this.twin;
    const pod = podOf(uids, app, spec, { labels: this.counted({ ...TEAM, app }) });
    const { feasible, row } = algorithm.schedule(pod, nominator);
    assert.ok(feasible > 0, `${app} fits no node`);
    cache.assume(pod, row);
  }

  addService(app: string): void {
    this.twin.cache.setService({
      resource: 'services',
      meta: metaOf(this.twin.uids, 0, { name: app, namespace: 'default' }),
      bytes: 1500,
      resourceVersion: 0,
      spec: {
        type: 'ClusterIP',
        selector: selectorOf({ ...TEAM, app }),
        ports: 1,
        headless: false,
      },
      status: { loadBalancerReady: false },
    });
  }
}

/** Calls the returned step once per node, in a cluster and in one ten times as large. */
function assertLinear(prepare: (cluster: CountingCluster) => (app: string) => void): void {
  const [small, large] = [SMALL, 10 * SMALL].map((size) => {
    const cluster = new CountingCluster(size);
    const step = prepare(cluster);
    cluster.reads = 0;
    for (let i = 0; i < size; i++) step(`app-${i}`);
    return cluster.reads;
  });
  assert.ok(small >= SMALL, `only ${small} reads were counted`);
  assert.ok(large <= GROWTH_MAX * small, `${small} reads grew to ${large}`);
}

const SPECS: Readonly<Record<string, (labels: Labels) => Partial<PodSpec>>> = {
  'preferred anti-affinity': (labels) => ({
    affinity: affinityOf({ antiPreferred: [{ weight: 1, term: termOf(labels, LABEL_HOSTNAME) }] }),
  }),
  'required anti-affinity': (labels) => ({
    affinity: affinityOf({ antiRequired: [termOf(labels, LABEL_HOSTNAME)] }),
  }),
  'required affinity': (labels) => ({
    affinity: affinityOf({ podRequired: [termOf(labels, LABEL_ZONE)] }),
  }),
  'topology spread': (labels) => ({
    nodeSelector: POOL,
    topologySpread: [spreadOf(labels, LABEL_ZONE)],
  }),
};

for (const [name, specFor] of Object.entries(SPECS)) {
  test(`scheduling is linear for bare pods with a common ${name}`, () => {
    const spec = specOf(specFor(TEAM));
    assertLinear((cluster) => (app) => cluster.schedule(app, spec));
  });

  test(`scheduling is linear for workloads with their own ${name}`, () => {
    // Each spec is a new class, which evaluates its node selector on every examined node.
    const specOfApp = (app: string) => specOf({ ...specFor({ ...TEAM, app }), nodeSelector: {} });
    assertLinear((cluster) => (app) => cluster.schedule(app, specOfApp(app)));
  });
}

test('scheduling is linear with one Service per pod', () => {
  const spec = specOf();
  assertLinear((cluster) => (app) => {
    cluster.addService(app);
    cluster.schedule(app, spec);
  });
});

test('initial placement is linear for workloads with their own spec', () => {
  assertLinear(({ nodes }) => {
    const placement = new Placement(nodes, null);
    return (app) => {
      const topologySpread = [spreadOf({ app }, LABEL_HOSTNAME)];
      const spec = specOf({ nodeSelector: POOL, topologySpread });
      assert.notEqual(placement.place(spec, { namespace: 'default', labels: { app } }), '');
    };
  });
});

test.run();
