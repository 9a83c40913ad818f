/**
 * Records the health of the API requests of all clients, including components, kubelets and
 * agents. A request is timed from when it was last sent, so a client's own rate limit is left out.
 */
import { type RequestHealth, WORK_DEADLINE_NS } from '../../../engine/metrics/index.ts';
import type { ModelContext } from '../../../engine/resource/index.ts';
import {
  type ApiCall,
  type ApiResult,
  isServedFromMemory,
  NOT_IN_GRAPH,
} from '../../../spec/objects/index.ts';
import { LIST_NS_MAX } from '../accounts/open-calls.ts';

/** The errors that describe the request or its object, and not the state of the control plane. */
const ABOUT_THE_REQUEST = [400, 404, 405, 409, 410, 413, 422, 501];

/** Whether a healthy cluster gives this answer too. Any other code is a failure. */
function isServed({ verb, subresource }: ApiCall, { code, reason }: ApiResult): boolean {
  if (code < 400) return code >= 200;
  // A kubelet tries again, and the delay shows in the start-up of its pod.
  if (reason === NOT_IN_GRAPH) return true;
  // A quota or a terminating namespace refuses a creation, and a disruption budget an eviction.
  if (code === 403) return verb === 'create';
  if (code === 429) return subresource === 'eviction';
  return ABOUT_THE_REQUEST.includes(code);
}

export class ApiHealth {
  readonly #sim: ModelContext['sim'];
  readonly #health: RequestHealth;

  constructor({ sim, metrics: { health } }: ModelContext) {
    const work = {
      labels: { kind: 'requests', load: '' },
      deadlineNs: WORK_DEADLINE_NS,
      series: [],
    };
    this.#sim = sim;
    this.#health = health.requests(work);
  }

  ended(call: ApiCall, result: ApiResult, sentNs: number): void {
    const { verb } = call;
    const { nowNs } = this.#sim;
    if (result.code === 401 || result.reason === 'Untrusted') {
      this.#health.rejected(nowNs, nowNs - sentNs);
      return;
    }
    if (verb === 'watch' || isServedFromMemory(call)) return;
    if (!isServed(call, result)) {
      this.#health.failed(nowNs, nowNs - sentNs, 0);
      return;
    }
    const limitNs = verb === 'list' || verb === 'deletecollection' ? LIST_NS_MAX : WORK_DEADLINE_NS;
    this.#health.succeeded(nowNs, nowNs - sentNs, limitNs);
  }
}
