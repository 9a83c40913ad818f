/**
 * Infers how many updates, patches and applies change their object. The others do not reach etcd,
 * so they cause no watch event.
 */
import type { ObservedCallGroup } from './call-groups.ts';
import { REQUESTS, type Servers } from './calls.ts';
import { isWrite } from './opaque-store.ts';
import type { Match, ResourceQuestions } from './questions.ts';
import { resourceKey } from './resources.ts';
import type { ScrapedLabels } from './series.ts';

/** Each API server counts every change that etcd reports to its watch caches. */
const EVENTS = [
  'apiserver_watch_cache_events_received_total',
  'apiserver_storage_events_received_total',
];
/** A smaller difference between requests and events comes from the edges of the interval. */
const UNCHANGED_SHARE_MIN = 0.1;

/**
 * Objects that change per second; null if the metrics do not show it. Events count once for each
 * version of a CRD, and etcd requests include lost conflicts, so the lower figure is used.
 */
export function changeRate(
  { ask, scale, replicas }: Omit<Servers, 'ask'> & { readonly ask: ResourceQuestions },
  isOwn: Match,
): number | null {
  const metric = EVENTS.find((name) => ask.has(name));
  const events = metric === undefined ? null : (ask.rate(metric, isOwn) ?? 0) / replicas;
  // Before 1.34 the label `type` names the resource.
  const writes = ask.rate(
    'etcd_request_duration_seconds_count',
    (labels) => isWrite(labels) && isOwn({ resource: labels.type ?? '', ...labels }),
  );
  if (events === null && writes === null) return null;
  return scale * Math.min(events ?? Infinity, writes ?? Infinity);
}

/**
 * Returns null if the metrics do not show it. Applies get the unchanged requests first, because
 * GitOps tools repeat them on a timer.
 */
export function changedShare(servers: Servers, group: ObservedCallGroup): number | null {
  const { ask, scale } = servers;
  const isOwn = (labels: ScrapedLabels): boolean => group.resources.has(resourceKey(labels));
  const changes = changeRate(servers, isOwn);
  // Events have no watch cache.
  if (changes === null || group.resource === 'events') return null;
  const rateOf = (verbs: RegExp): number =>
    scale *
    (ask.rate(
      REQUESTS,
      (labels) =>
        isOwn(labels) &&
        verbs.test(labels.verb) &&
        !labels.dry_run &&
        !/^[^2]/.test(labels.code ?? '') &&
        // A request to a subresource such as `token` stores nothing.
        /^(|status|scale|binding)$/.test(labels.subresource ?? ''),
    ) ?? 0);
  const [applies, updates] = [rateOf(/^APPLY$/), rateOf(/^(PUT|PATCH)$/)];
  const changed = changes - rateOf(/^(POST|DELETE)$/);
  const unchanged = applies + updates - Math.max(0, changed);
  if (group.verb === 'apply') return Math.min(1, Math.max(0, 1 - unchanged / applies));
  const share = (unchanged - applies) / updates;
  return share > UNCHANGED_SHARE_MIN ? Math.max(0, 1 - share) : 1;
}
