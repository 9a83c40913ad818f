/** Selects audit log calls that a replay skips: they store nothing, or the cluster makes them. */
import type { Verb } from '../../../spec/objects/index.ts';
import { at, type Json, numberOf, textOf } from '../kubernetes/json.ts';

/** All that these groups serve is answered and forgotten: TokenReview, SubjectAccessReview, ... */
const REVIEWS = /^(authentication|authorization)\.k8s\.io$/;
/** They make no object either, by a POST or by the GET of a WebSocket. */
const NOT_STORED = ['token', 'exec', 'attach', 'portforward', 'proxy'];

/** Users of the components that every simulated cluster has. */
const COMPONENTS =
  /^system:(node:.+|apiserver|kube-scheduler|kube-controller-manager|kube-proxy|serviceaccount:kube-system:kube-proxy)$/;
/** Its controllers have service accounts of their own. */
const CONTROLLERS = /^kube-controller-manager\b/;

/** '': it is replayed. `isListing`: it is a list, or a watch that begins with all objects. */
export function whyLeftOut(event: Json, verb: Verb, isListing: boolean): string {
  const subresource = textOf(at(event, 'objectRef', 'subresource'));
  const group = textOf(at(event, 'objectRef', 'apiGroup'));
  if (REVIEWS.test(group) || NOT_STORED.includes(subresource)) {
    return 'reviews, tokens and sessions, which are never stored';
  }
  if (group === 'metrics.k8s.io' || /[?&]dryRun=All/.test(textOf(at(event, 'requestURI')))) {
    return 'dry runs and metrics, which are never stored';
  }
  // Everybody may do everything in a simulated cluster.
  const code = numberOf(at(event, 'responseStatus', 'code'), 0);
  if (code === 401 || code === 403) return 'calls rejected with 401 or 403';
  // Simulated components begin with their caches filled, and list only after a fault.
  if (!isListing && isOwnWork(event, verb)) {
    return 'calls that the simulated components make themselves';
  }
  if (isRetried(event))
    return 'attempts rejected with 429, which simulated clients retry themselves';
  return verb === 'watch' && code >= 400 ? 'rejected watches' : '';
}

/** Each attempt is an event of its own: client-go rest/with_retry.go `checkWait`. */
function isRetried(event: Json): boolean {
  const status = at(event, 'responseStatus');
  const code = numberOf(at(status, 'code'), 0);
  return (
    code === 429 || (code >= 500 && numberOf(at(status, 'details', 'retryAfterSeconds'), 0) > 0)
  );
}

/**
 * What components do whatever the pods: heartbeats, elections, watches. Their calls for pods of
 * the log stay, as a replay has none of those pods.
 */
export function isOwnWork(event: Json, verb: Verb): boolean {
  const isComponent =
    COMPONENTS.test(textOf(at(event, 'user', 'username'))) ||
    CONTROLLERS.test(textOf(at(event, 'userAgent')));
  const resource = textOf(at(event, 'objectRef', 'resource'));
  return isComponent && (['leases', 'nodes'].includes(resource) || verb === 'watch');
}
