/** Charts, and the objects of Flux and Argo CD. */
import { workload, yaml } from '../gate/repository.ts';

export const URL = 'https://git.test/team/fleet.git';
const sourceRef = { kind: 'GitRepository', name: 'fleet', namespace: 'flux' };

export const object = (apiVersion: string, kind: string, name: string, rest: object) =>
  yaml({ apiVersion, kind, metadata: { name, namespace: 'flux' }, ...rest });

export const source = (kind = 'GitRepository', spec: object = { url: URL }, name = 'fleet') =>
  object('source.toolkit.fluxcd.io/v1', kind, name, { spec });

export const sync = (name: string, path: string, spec = {}) =>
  object('kustomize.toolkit.fluxcd.io/v1', 'Kustomization', name, {
    spec: { path, sourceRef, ...spec },
  });

export const release = (spec = {}, chart = {}, name = 'web') =>
  object('helm.toolkit.fluxcd.io/v2', 'HelmRelease', name, {
    spec: { chart: { spec: { chart: './charts/app', sourceRef, ...chart } }, ...spec },
  });

export const application = (name: string, from: object, spec = {}) =>
  object('argoproj.io/v1alpha1', 'Application', name, {
    spec: { destination: { namespace: 'shop' }, source: { repoURL: URL, ...from }, ...spec },
  });

export function applicationSet(
  generator: object,
  name: string,
  from: object,
  cluster = '',
  goTemplate = true,
) {
  const spec = {
    destination: { name: cluster, namespace: 'shop' },
    source: { repoURL: URL, ...from },
  };
  const template = { metadata: { name }, spec };
  return object('argoproj.io/v1alpha1', 'ApplicationSet', 'set', {
    spec: { goTemplate, generators: [generator], template },
  });
}

export const deployment = (replicas: unknown = 2, name = 'web') =>
  yaml(workload('Deployment', name, { replicas }));

export const TEMPLATE = deployment('COUNT', 'name')
  .replace('COUNT', '{{ .Values.replicas }}')
  .replace('name: name\n  namespace: store', 'name: {{ .Release.Name }}');

export function chart(directory = 'charts/app', metadata = {}) {
  return {
    [`${directory}/Chart.yaml`]: yaml({
      apiVersion: 'v2',
      name: 'app',
      version: '1.0.0',
      ...metadata,
    }),
    [`${directory}/values.yaml`]: 'replicas: 2\n',
    [`${directory}/templates/web.yaml`]: TEMPLATE,
  };
}

export const patch = (value: unknown, path = '/spec/replicas', kind = 'Deployment') => ({
  target: { kind, name: '(web|app|guard)' },
  patch: JSON.stringify([{ op: 'replace', path, value }]),
});
