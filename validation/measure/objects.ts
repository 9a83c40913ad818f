/** Creates the objects that several measurements need. */
import type { Api } from '../twin/processes/api.ts';
import { until } from '../twin/processes/control-plane.ts';

export const CRDS = '/apis/apiextensions.k8s.io/v1/customresourcedefinitions';

export const times = <T>(length: number, of: (i: number) => T): T[] =>
  Array.from({ length }, (_, i) => of(i));

/** Calls `work` for 0 to `count` - 1, with at most `workers` calls in flight. */
export async function inParallel(
  count: number,
  workers: number,
  work: (i: number) => Promise<unknown>,
): Promise<void> {
  let next = 0;
  const worker = async (): Promise<void> => {
    while (next < count) await work(next++);
  };
  await Promise.all(times(workers, worker));
}

export function untilServed(api: Api, path: string): Promise<void> {
  return until(path, () => api.skim(path).then(Boolean, () => false));
}

/** Also creates the service account that pods need, as a controller manager would. */
export async function createNamespace(api: Api, name: string): Promise<void> {
  await api.create('/api/v1/namespaces', { metadata: { name } });
  await api.create(`/api/v1/namespaces/${name}/serviceaccounts`, { metadata: { name: 'default' } });
}

/** Gives users or groups a cluster role. */
export function bindRole(api: Api, role: string, kind: string, names: string[]): Promise<void> {
  return api.create('/apis/rbac.authorization.k8s.io/v1/clusterrolebindings', {
    metadata: { name: `${names[0]}-${role}` },
    roleRef: { kind: 'ClusterRole', name: role },
    subjects: names.map((name) => ({ kind, name })),
  });
}

/** Creates a service account, and returns a token for it. */
export async function tokenOf(api: Api, namespace: string, name: string): Promise<string> {
  const path = `/api/v1/namespaces/${namespace}/serviceaccounts`;
  await api.create(path, { metadata: { name } });
  const issued = await api.call<{ status: { token: string } }>('POST', `${path}/${name}/token`, {});
  return issued.status.token;
}

/** Installs a CRD in the group example.com. It has no schema, unless `spec` replaces its versions. */
export async function define(api: Api, plural: string, kind: string, spec = {}): Promise<void> {
  const openAPIV3Schema = { type: 'object', 'x-kubernetes-preserve-unknown-fields': true };
  const versions = [{ name: 'v1', served: true, storage: true, schema: { openAPIV3Schema } }];
  await api.create(CRDS, {
    metadata: { name: `${plural}.example.com` },
    spec: { group: 'example.com', scope: 'Namespaced', names: { plural, kind }, versions, ...spec },
  });
  await untilServed(api, `/apis/example.com/v1/${plural}`);
}

export function collectionOf(apiVersion: string, kind: string, namespace?: string): string {
  const group = apiVersion === 'v1' ? '/api/v1' : `/apis/${apiVersion}`;
  const scope = namespace === undefined ? '' : `/namespaces/${namespace}`;
  return `${group}${scope}/${kind.toLowerCase()}${kind.endsWith('s') ? 'es' : 's'}`;
}

/** Logs each response. The twin rig's policy omits administrators and nodes, which count here. */
export const AUDIT_ALL = {
  apiVersion: 'audit.k8s.io/v1',
  kind: 'Policy',
  omitStages: ['RequestReceived'],
  rules: [{ level: 'Metadata' }],
};
