// A component that knows all custom kinds as `customresources`, beside loads that tell them apart.
import { createRun, metaOf, parseScenario } from 'wavetank';

const { scenario } = parseScenario(
  `
apiVersion: wavetank/v1alpha1
kind: Scenario
metadata: { name: custom-resources }
horizon: 10s
kubernetes:
  nodeGroups: [{ name: worker, count: 1 }]
  objects:
    - { kind: CustomResource, name: certs, copies: 7 }
    - { kind: CustomResource, name: reports, copies: 5 }
    - { kind: CustomResource, name: scans, copies: 3 }
  load:
    - name: edit
      stop: 4s
      requests: { verb: patch, resource: customresources, only: certs, rate: 20/s }
    - name: make
      start: 8s
      requests: { verb: create, resource: customresources, only: certs, rate: 20/s }
`,
  { file: 'custom-resources.yaml' },
);
const resource = 'customresources';
const seen = { added: 0, updated: 0, deleted: 0 };
let informer;
let late;

function* steps({ sim, uids, library }, { client, process }) {
  function* ask(title, call) {
    const pending = client.start({ resource, ...call });
    yield pending;
    const { code, count, object } = pending.result;
    console.log(`${title}: HTTP${code} ${count} ${object?.resource} ${object?.meta.path}`);
    return pending.result;
  }
  const made = (name, kind = resource, owners = []) => {
    const meta = metaOf(uids, sim.nowNs, { name, namespace: 'default', owners });
    const object = { resource: kind, meta, bytes: 400, resourceVersion: 0, data: {} };
    return { verb: 'create', resource: kind, object };
  };
  const factory = library.informers(client, process);
  late = factory.informer(resource);
  factory.start(false);
  yield* ask('list', { verb: 'list' });
  yield* ask('list of any version', { verb: 'list', consistency: 'any', limit: 4 });
  for (const only of ['certs', 'reports', 'none']) yield* ask(only, { verb: 'list', only });
  for (const limit of [4, 6]) {
    let page = yield* ask('first page', { verb: 'list', limit });
    while (page.continueAt > 0) {
      const { continueAt, resourceVersion } = page;
      page = yield* ask('page', { verb: 'list', limit, consistency: 'exact', continueAt, resourceVersion });
    }
  }
  yield 4e9;
  const path = 'default/certs-2';
  const { object } = yield* ask('get', { verb: 'get', path });
  const { resourceVersion } = object;
  const update = { verb: 'update', path, resourceVersion };
  yield* ask('update', { ...update, object: { ...object, resourceVersion: 0, bytes: 900 } });
  yield* ask('stale update', { ...update, object: { ...object, resourceVersion: 0 } });
  const mutate = (now) => (now.resource === resource ? { ...now, resourceVersion: 0 } : 'refused');
  yield* ask('patch', { verb: 'patch', path, mutate });
  yield* ask('create again', made('certs-2'));
  yield* ask('create', made('certs-new'));
  yield* ask('certs', { verb: 'list', only: 'certs' });
  const owner = { resource, path, uid: object.meta.uid, controller: true, blockOwnerDeletion: true };
  const absent = { ...owner, path: 'default/gone', uid: uids.next(), controller: false };
  // The absent owner makes the garbage collector look for the other one.
  yield* ask('child', made('child', 'configmaps', [owner, absent]));
  const child = { verb: 'get', resource: 'configmaps', path: 'default/child' };
  yield 1e9;
  yield* ask('child with its owner', child);
  yield* ask('delete', { verb: 'delete', path });
  yield 1e9;
  yield* ask('child without it', child);
  yield* ask('delete scans', { verb: 'deletecollection', only: 'scans' });
  yield* ask('rest', { verb: 'list' });
  yield* ask('delete all', { verb: 'deletecollection' });
  yield* ask('nothing', { verb: 'list' });
  yield 3e9;
  yield* ask('object of a load', { verb: 'get', path: 'default/certs-make-0' });
}

let polls = 0;
const watcher = {
  name: 'watcher',
  create(cluster) {
    const { sim } = cluster;
    const parts = cluster.parts('watcher', { qps: 100, burst: 100 });
    informer = parts.informers.informer(resource);
    informer.addHandlers({
      onAdd: () => seen.added++,
      onUpdate: () => seen.updated++,
      onDelete: () => seen.deleted++,
    });
    const { client } = cluster.parts('poller');
    const poll = () => {
      polls++;
      client.call({ verb: 'list', resource, consistency: 'any' }, poll);
    };
    return {
      start(preloaded) {
        parts.informers.start(preloaded);
        sim.spawn('watcher/steps', steps(cluster, parts));
        poll();
      },
    };
  },
};
const run = createRun(scenario, { seed: '1', components: [watcher] });
while (!run.advance(100_000));
run.finish();
console.log(`events: ${JSON.stringify(seen)}`);
console.log(`lists at the rate limit: ${polls}`);
for (const one of [informer, late]) {
  const kinds = new Set([...one.values()].map((o) => `${o.resource}/${o.meta.name.split('-')[0]}`));
  console.log(`cached: ${one.size} ${[...kinds]}`);
}
