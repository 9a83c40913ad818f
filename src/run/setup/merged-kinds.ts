/** Decides which custom kinds `customresources` stands for in a run. */
import type { ObjectStore } from '../../../models/apiserver/index.ts';
import {
  type ApiClient,
  MergedClient,
  type MergedKind,
  MergedKinds,
} from '../../../models/client-go/index.ts';
import { type CustomKind, isUndeclared, undeclaredKind } from '../../../spec/objects/index.ts';
import { benchmarkKinds, type KubernetesScenario } from '../../../spec/scenario/index.ts';

function mergedKind(
  { resource, namespaced }: CustomKind,
  { objects, load, agents }: KubernetesScenario,
): MergedKind {
  const ofBenchmark = benchmarkKinds(load).find((one) => one.resource === resource);
  if (ofBenchmark !== undefined && isUndeclared(resource))
    return {
      resource,
      namespaced,
      names: [ofBenchmark.kind.toLowerCase()],
      sets: [],
      prefixed: [''],
    };
  const sets = [...objects, ...load.flatMap((one) => (one.kind === 'create' ? one.set : []))]
    .filter(({ custom }) => custom?.resource === resource)
    .map(({ name }) => name);
  const names = sets.filter((name) => undeclaredKind(name) === resource);
  const requests = [
    ...load.flatMap((one) => (one.kind === 'requests' ? one : [])),
    ...agents.flatMap(({ name, calls = [] }) =>
      calls.map((call) => ({ ...call, name: `agent-${name}-call` })),
    ),
  ];
  const prefixed = requests
    .filter(({ verb, only = '' }) => verb === 'create' && names.includes(only))
    .map(({ name }) => `${name}-`)
    .filter((start) => !`${names[0]}-`.startsWith(start));
  return { resource, namespaced, names, sets, prefixed };
}

function merged(
  kinds: readonly CustomKind[],
  kubernetes: KubernetesScenario,
  store: ObjectStore,
): MergedKinds {
  return new MergedKinds(
    kinds.map((kind) => mergedKind(kind, kubernetes)),
    ({ resource, path }) => store.has(resource, path),
  );
}

/** For a user's components, which name a declared kind by its own resource. */
export function undeclaredKinds(kubernetes: KubernetesScenario, store: ObjectStore): MergedKinds {
  const { customKinds = [] } = kubernetes;
  return merged(
    customKinds.filter(({ resource }) => isUndeclared(resource)),
    kubernetes,
    store,
  );
}

/** For kubectl, `customresources` has the declared kinds too. */
export function kubectlOverKinds(
  client: ApiClient,
  kubernetes: KubernetesScenario,
  store: ObjectStore,
): ApiClient {
  const { customKinds } = kubernetes;
  return customKinds ? new MergedClient(client, merged(customKinds, kubernetes, store)) : client;
}
