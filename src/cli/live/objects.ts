/** Lists the objects of a live cluster, page by page. Only one page is in memory at a time. */
import type { ImportInput } from '../../import/index.ts';
import type { Io } from '../io.ts';
import { Progress } from '../progress.ts';
import type { Kubectl } from './kubectl.ts';

/** The fields that are read here, of any kind of object. */
export interface Item {
  readonly metadata: {
    readonly name: string;
    readonly labels?: Readonly<Record<string, string>>;
    annotations?: Record<string, string>;
  };
  data?: Record<string, string>;
  readonly spec?: {
    readonly renewTime?: string;
    readonly group?: string;
    readonly names?: { readonly plural: string };
    readonly versions?: readonly {
      readonly name: string;
      readonly served: boolean;
      readonly storage: boolean;
    }[];
  };
}

interface Page {
  readonly kind?: string;
  readonly apiVersion?: string;
  readonly metadata?: { readonly continue?: string };
  readonly items?: readonly Item[];
}

/** Names of what could not be read, by the reason. */
export type Skipped = Map<string, string[]>;

export function skip(skipped: Skipped, what: string, reason: string): void {
  skipped.set(reason, [...(skipped.get(reason) ?? []), what]);
}

const BUILT_IN = Object.entries({
  'api/v1':
    'nodes namespaces pods services configmaps secrets limitranges resourcequotas ' +
    'replicationcontrollers persistentvolumes persistentvolumeclaims',
  'apis/apps/v1': 'deployments replicasets statefulsets daemonsets',
  'apis/batch/v1': 'jobs cronjobs',
  'apis/autoscaling/v2': 'horizontalpodautoscalers',
  'apis/policy/v1': 'poddisruptionbudgets',
  'apis/networking.k8s.io/v1': 'ingresses networkpolicies',
  'apis/storage.k8s.io/v1': 'storageclasses csinodes',
  'apis/scheduling.k8s.io/v1': 'priorityclasses',
  'apis/flowcontrol.apiserver.k8s.io/v1': 'flowschemas prioritylevelconfigurations',
  'apis/admissionregistration.k8s.io/v1':
    'mutatingwebhookconfigurations validatingwebhookconfigurations',
  'apis/apiextensions.k8s.io/v1': 'customresourcedefinitions',
}).flatMap(([prefix, names]) => names.split(' ').map((name) => `/${prefix}/${name}`));
/** kubectl's own page size. Kinds whose objects can reach 1 MB get smaller pages. */
const PAGE_ITEMS = 500;
const LARGE_PAGE_ITEMS = 100;
const PAGES_MAX = 100_000;

const nameOf = (path: string): string => path.slice(path.lastIndexOf('/') + 1);

export function* pagesOf(
  kubectl: Kubectl,
  path: string,
  skipped: Skipped,
  labelSelector = '',
): Generator<Page> {
  const isSmall = BUILT_IN.includes(path) && !/(secrets|configmaps|definitions)$/.test(path);
  const query = new URLSearchParams({ limit: `${isSmall ? PAGE_ITEMS : LARGE_PAGE_ITEMS}` });
  if (labelSelector !== '') query.set('labelSelector', labelSelector);
  for (let pages = 0; pages < PAGES_MAX; pages++) {
    const { text, refusal } = kubectl.get(`${path}?${query}`);
    if (refusal !== '') return skip(skipped, `${pages > 0 ? 'some ' : ''}${nameOf(path)}`, refusal);
    const page = kubectl.parse<Page>(path, text);
    yield page;
    if (!page.metadata?.continue) return;
    query.set('continue', page.metadata.continue);
  }
}

/** Keeps only the sizes. `kubectl apply` copies the values into an annotation. */
function blankSecret({ data, metadata }: Item): void {
  for (const values of [data ?? {}, metadata.annotations ?? {}]) {
    for (const key of Object.keys(values)) values[key] = 'x'.repeat(values[key]?.length ?? 0);
  }
}

/** The storage version needs no conversion webhook. */
function customPaths({ spec }: Item): string[] {
  const served = spec?.versions?.filter((version) => version.served) ?? [];
  const version = served.find(({ storage }) => storage) ?? served[0];
  return version === undefined
    ? []
    : [`/apis/${spec?.group}/${version.name}/${spec?.names?.plural}`];
}

export function* liveObjects(kubectl: Kubectl, skipped: Skipped, io: Io): Generator<ImportInput> {
  const progress = new Progress(io, 'listing objects');
  const paths = [...BUILT_IN];
  let count = 0;
  try {
    for (const [i, path] of paths.entries()) {
      for (const { kind, apiVersion, items } of pagesOf(kubectl, path, skipped)) {
        if (!items?.length) continue;
        if (path === '/api/v1/secrets') items.forEach(blankSecret);
        if (kind === 'CustomResourceDefinitionList') paths.push(...items.flatMap(customPaths));
        count += items.length;
        progress.update(i / paths.length, `${nameOf(path)}, ${count} objects so far`);
        yield { name: nameOf(path), chunks: [JSON.stringify({ kind, apiVersion, items })] };
      }
    }
  } finally {
    progress.stop();
  }
}
