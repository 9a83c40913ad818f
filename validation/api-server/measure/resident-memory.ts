/**
 * Measures the peak resident memory of a real kube-apiserver 1.34 under a list of loads. Usage, in
 * a directory with bin/ and the keys of serve.sh (see README.md):
 *
 *     tsx resident-memory.ts [first load] [last load] > resident-memory.csv
 *
 * Each load has a new etcd and a new server, which emulates `version`. The script creates the
 * objects and opens the watches. Then `clients` list all objects back to back, without compression.
 */
import { create, megabytes, startServer, untilOk, watch, withEtcd } from './real-server.ts';

const HEADER =
  'set,kind,objects,payload,version,source,encoding,clients,watches,gogc,gomemlimit_mb,' +
  'object_bytes,before_mb,peak_mb';
/**
 * The first eleven columns. `payload` is bytes of text, or entries in a list of fields.
 * `fit` rows may set the model's constants; `holdout` rows only test them.
 */
const LOADS = `
  fit,ConfigMap,500,100000,1.32,cache,json,6,0,100,0
  fit,ConfigMap,500,100000,1.32,cache,protobuf,6,0,100,0
  fit,ConfigMap,500,100000,1.32,etcd,protobuf,6,0,100,0
  fit,ConfigMap,500,100000,1.34,cache,json,6,0,100,0
  fit,Pod,2000,60,1.32,etcd,protobuf,6,0,100,0
  fit,Pod,2000,60,1.32,cache,json,6,0,100,0
  fit,ConfigMap,500,100000,1.34,cache,json,2,0,300,0
  holdout,ConfigMap,1500,200000,1.34,cache,protobuf,3,0,100,0
  holdout,Secret,2000,50000,1.34,cache,protobuf,2,0,100,0
  holdout,Pod,4000,100,1.34,cache,protobuf,4,0,100,0
  holdout,Node,2000,50,1.34,cache,json,2,0,100,0
  holdout,CustomResource,600,150,1.34,cache,json,2,0,100,0
  holdout,ConfigMap,1000,2000,1.34,cache,protobuf,1,4000,100,0
  holdout,ConfigMap,1500,40000,1.32,cache,json,4,0,100,0
  holdout,Secret,800,100000,1.32,cache,protobuf,8,0,100,0
  holdout,ConfigMap,3000,20000,1.32,etcd,json,3,0,100,0
  holdout,Node,1500,50,1.32,etcd,protobuf,8,0,100,0
  holdout,Secret,1000,80000,1.34,cache,protobuf,3,0,50,0
  holdout,Pod,2500,100,1.34,cache,protobuf,4,1000,200,0
  holdout,ConfigMap,1500,200000,1.34,cache,protobuf,3,0,100,650
  holdout,ConfigMap,800,100000,1.32,cache,protobuf,6,0,100,900`
  .trim()
  .split(/\s+/);
const LISTS_PER_CLIENT = 5;
const WATCHES_PER_CONNECTION = 5;
const WRITERS = 4;
const PROTOBUF = 'application/vnd.kubernetes.protobuf';
const CORE = '/api/v1/namespaces/default';

const times = <T>(length: number, of: (i: number) => T): T[] =>
  Array.from({ length }, (_, i) => of(i));
const inParallel = (count: number, work: (i: number) => Promise<void>) =>
  Promise.all(times(count, work));

const KINDS: Record<string, { path: string; body: (payload: number) => object }> = {
  ConfigMap: { path: `${CORE}/configmaps`, body: (n) => ({ data: { text: 'x'.repeat(n) } }) },
  Secret: { path: `${CORE}/secrets`, body: (n) => ({ stringData: { text: 'x'.repeat(n) } }) },
  Pod: {
    path: `${CORE}/pods`,
    body: (n) => {
      const env = times(n / 2, (i) => ({ name: `SETTING_${i}`, value: `value-of-setting-${i}` }));
      const containers = times(2, (i) => ({ name: `c${i}`, image: 'example.com/app:1.0', env }));
      return { spec: { containers } };
    },
  },
  Node: {
    path: '/api/v1/nodes',
    body: (n) => {
      const names = (i: number) => [
        `example.com/a${i}@sha256:${'0'.repeat(64)}`,
        `example.com/a${i}:1`,
      ];
      return { status: { images: times(n, (i) => ({ names: names(i), sizeBytes: 1e8 })) } };
    },
  },
  CustomResource: {
    path: '/apis/example.com/v1/namespaces/default/reports',
    body: (n) => {
      const finding = (i: number) =>
        Object.fromEntries(times(10, (j) => [`field${j}`, `value ${j} of finding ${i}`]));
      return { apiVersion: 'example.com/v1', kind: 'Report', findings: times(n, finding) };
    },
  },
};

async function installCrd(): Promise<void> {
  const openAPIV3Schema = { type: 'object', 'x-kubernetes-preserve-unknown-fields': true };
  await create('/apis/apiextensions.k8s.io/v1/customresourcedefinitions', {
    metadata: { name: 'reports.example.com' },
    spec: {
      group: 'example.com',
      scope: 'Namespaced',
      names: { plural: 'reports', kind: 'Report' },
      versions: [{ name: 'v1', served: true, storage: true, schema: { openAPIV3Schema } }],
    },
  });
}

async function measure(load: string): Promise<void> {
  const [, kind, objects, payload, version, source, encoding, clients, watches, gogc, limit] =
    load.split(',');
  const flags = [`--emulated-version=${version}`, '--disable-admission-plugins=ServiceAccount'];
  if (source === 'etcd') flags.push('--feature-gates=ConsistentListFromCache=false');
  const env = { GOGC: gogc, GOMEMLIMIT: limit === '0' ? 'off' : `${limit}000000` };
  const server = await startServer(flags, env);
  const { path, body } = KINDS[kind];
  if (kind === 'CustomResource') await installCrd();
  await untilOk(CORE);
  await untilOk(path);
  const object = body(Number(payload));
  await inParallel(WRITERS, async (writer) => {
    for (let i = writer; i < Number(objects); i += WRITERS) {
      await create(path, { metadata: { name: `o${i}` }, ...object });
    }
  });
  const { length } = await untilOk(`${path}/o0`, `${PROTOBUF},application/json`);
  const watchOf = (i: number) =>
    `${path}?watch=1&resourceVersion=0&fieldSelector=metadata.name=w${i}`;
  for (let i = 0; i < Number(watches); i += WATCHES_PER_CONNECTION) {
    await watch(times(WATCHES_PER_CONNECTION, (j) => watchOf(i + j)));
  }
  const before = megabytes(server, 'VmRSS');
  const list = source === 'etcd' ? path : `${path}?resourceVersion=0`;
  await inParallel(Number(clients), async () => {
    for (let i = 0; i < LISTS_PER_CLIENT; i++) {
      await untilOk(list, encoding === 'json' ? 'application/json' : PROTOBUF);
    }
  });
  console.log([load, length, before, megabytes(server, 'VmHWM')].join(','));
}

console.log(HEADER);
const [first = 1, last = LOADS.length] = process.argv.slice(2).map(Number);
for (const load of LOADS.slice(first - 1, last)) await withEtcd(() => measure(load));
