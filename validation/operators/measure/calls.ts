/** The requests that the measurements send. The custom resources need their projects' CRDs. */
import { times } from '../../measure/objects.ts';
import type { Call } from './clients.ts';

/** A kind of object, with a body that grows by `items`. */
export interface Kind {
  readonly apiVersion: string;
  readonly kind: string;
  readonly content: (items: number) => object;
}

const containers = (items: number): object[] =>
  times(items, (c) => ({
    name: `container-${c}`,
    image: 'example.com/image:1',
    env: times(10, (n) => ({ name: `OPTION_${n}`, value: `value-${n}` })),
  }));

export const KINDS = {
  kustomizations: {
    apiVersion: 'kustomize.toolkit.fluxcd.io/v1',
    kind: 'Kustomization',
    content: (items) => ({
      spec: {
        interval: '10m',
        prune: true,
        sourceRef: { kind: 'GitRepository', name: 'fleet' },
        healthChecks: times(items, (n) => ({
          apiVersion: 'apps/v1',
          kind: 'Deployment',
          name: `workload-${n}`,
          namespace: 'team',
        })),
        images: times(items, (n) => ({ name: `example.com/image-${n}`, newTag: `1.${n}.0` })),
      },
    }),
  },
  prometheusrules: {
    apiVersion: 'monitoring.coreos.com/v1',
    kind: 'PrometheusRule',
    content: (items) => {
      const rules = times(items, (n) => ({
        alert: `Alert${n}`,
        expr: `sum(rate(requests_total{code=~"5..",job="job-${n}"}[5m])) by (instance) > 0.05`,
        annotations: { description: 'The error rate is above its limit. '.repeat(5) },
      }));
      return { spec: { groups: [{ name: 'alerts', rules }] } };
    },
  },
  httproutes: {
    apiVersion: 'gateway.networking.k8s.io/v1',
    kind: 'HTTPRoute',
    content: (items) => ({
      spec: {
        parentRefs: [{ name: 'gateway' }],
        hostnames: ['shop.example.com'],
        rules: times(items, (n) => ({
          matches: [{ path: { type: 'PathPrefix', value: `/path-${n}` } }],
          backendRefs: [{ name: `service-${n}`, port: 80 }],
        })),
      },
    }),
  },
  deployments: {
    apiVersion: 'apps/v1',
    kind: 'Deployment',
    content: (items) => ({
      spec: {
        replicas: 0,
        selector: { matchLabels: { app: 'app' } },
        template: { metadata: { labels: { app: 'app' } }, spec: { containers: containers(items) } },
      },
    }),
  },
  configmaps: {
    apiVersion: 'v1',
    kind: 'ConfigMap',
    content: (items) => ({ data: { config: 'x'.repeat(1000 * items) } }),
  },
} as const satisfies Record<string, Kind>;

/** `objects` objects of one kind and size, named `prefix-0` and so on. */
export interface ObjectSet {
  readonly resource: keyof typeof KINDS;
  readonly prefix: string;
  readonly items: number;
  readonly objects: number;
}

function collection(resource: ObjectSet['resource'], scope = 'namespaces/default/'): string {
  const { apiVersion } = KINDS[resource];
  return `/${apiVersion === 'v1' ? 'api' : 'apis'}/${apiVersion}/${scope}${resource}`;
}

export type Effect = 'unchanged' | 'changed' | 'dry-run';

/** A changed apply and an unchanged one must not share objects, or both would change them. */
export function apply(set: ObjectSet, effect: Effect): Call {
  const { apiVersion, kind, content } = KINDS[set.resource];
  const metadata = {
    name: `${set.prefix}-{i}`,
    labels: { 'app.kubernetes.io/managed-by': 'gitops' },
    annotations: { revision: effect === 'unchanged' ? 'first' : '{n}' },
  };
  const query = `fieldManager=gitops&force=true${effect === 'dry-run' ? '&dryRun=All' : ''}`;
  return {
    name: `apply ${effect} ${set.prefix}`,
    method: 'PATCH',
    path: `${collection(set.resource)}/${metadata.name}?${query}`,
    contentType: 'application/apply-patch+yaml',
    body: JSON.stringify({ apiVersion, kind, metadata, ...content(set.items) }),
    objects: set.objects,
  };
}

export function patch(set: ObjectSet, subresource: '' | '/status'): Call {
  const condition = {
    type: 'Ready',
    status: 'True',
    reason: 'Succeeded',
    message: 'Reconciliation {n} finished',
    lastTransitionTime: '2026-01-01T00:00:00Z',
  };
  const body =
    subresource === ''
      ? { metadata: { annotations: { patched: '{n}' } } }
      : { status: { conditions: [condition] } };
  return {
    name: `patch${subresource} ${set.prefix}`,
    method: 'PATCH',
    path: `${collection(set.resource)}/${set.prefix}-{i}${subresource}?fieldManager=operator`,
    contentType: 'application/merge-patch+json',
    body: JSON.stringify(body),
    objects: set.objects,
  };
}

export const get = ({ resource, prefix, objects }: ObjectSet): Call => ({
  name: `get ${prefix}`,
  method: 'GET',
  path: `${collection(resource)}/${prefix}-{i}`,
  objects,
});

export const list = (resource: ObjectSet['resource'], query = '?resourceVersion=0'): Call => ({
  name: `list ${resource}${query}`,
  method: 'GET',
  path: collection(resource, '') + query,
});

export const post = (name: string, path: string, body: object): Call => ({
  name,
  method: 'POST',
  path,
  contentType: 'application/json',
  body: JSON.stringify(body),
});

export const ACCESS_REVIEW = post(
  'access review',
  '/apis/authorization.k8s.io/v1/subjectaccessreviews',
  {
    spec: {
      user: 'system:serviceaccount:monitoring:prometheus',
      groups: ['system:serviceaccounts', 'system:authenticated'],
      nonResourceAttributes: { path: '/metrics', verb: 'get' },
    },
  },
);

export const tokenReview = (token: string): Call =>
  post('token review', '/apis/authentication.k8s.io/v1/tokenreviews', { spec: { token } });

const read = (name: string, path: string, accept = 'application/json'): Call => ({
  name,
  method: 'GET',
  path,
  accept,
});

export const DISCOVERY = read(
  'discovery',
  '/apis',
  'application/json;g=apidiscovery.k8s.io;v=v2;as=APIGroupDiscoveryList',
);
export const OPENAPI_V3 = read('OpenAPI v3', '/openapi/v3/apis/apps/v1');
export const OPENAPI_V2 = read(
  'OpenAPI v2',
  '/openapi/v2',
  'application/com.github.proto-openapi.spec.v2@v1.0+protobuf',
);
export const SCRAPE = read('scrape', '/metrics', 'text/plain');
