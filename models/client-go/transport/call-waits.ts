/** Records where the calls of one client wait, from their start to their result. */
import {
  NO_PLACE,
  type WaitProfile,
  type Waits,
  type WaitTrail,
} from '../../../engine/metrics/index.ts';
import { type ApiCall, reportedAs } from '../../../spec/objects/index.ts';

/** Clients of every node share one name. */
const OF_NODES = /^(kubelet|kube-proxy)\/.*/;
const OF_USERS = /^(load|agent|operator)\/[^/]*/;

/** Removes replica numbers: 'kube-controller-manager/0/job' is 'kube-controller-manager/job'. */
function sharedName(client: string): string {
  const kept = OF_USERS.exec(client)?.[0] ?? '';
  const rest = client.slice(kept.length).replace(OF_NODES, '$1');
  return kept + rest.replace(/\/\d+(?=\/|$)/g, '');
}

interface Route {
  readonly call: Pick<ApiCall, 'verb' | 'resource' | 'subresource'>;
  readonly profile: WaitProfile;
}

export class CallWaits {
  /** The client as a holder of seats. */
  readonly client: number;
  readonly rateLimit: number;
  /** The client's own CPU, for decoding. */
  readonly process: number;
  readonly #waits: Waits;
  readonly #name: string;
  readonly #routes: Route[] = [];

  constructor(waits: Waits, client: string, process?: string) {
    this.#waits = waits;
    this.#name = sharedName(client);
    this.client = waits.place('client', this.#name);
    this.rateLimit = waits.place('rate-limit', this.#name);
    this.process = process === undefined ? NO_PLACE : waits.place('process', process);
  }

  record(call: ApiCall, trail: WaitTrail, nowNs: number): void {
    trail.enter(NO_PLACE, nowNs);
    this.#profileOf(call).record(trail, call.members ?? 1);
  }

  #profileOf({ verb, resource, subresource }: ApiCall): WaitProfile {
    const routes = this.#routes;
    for (let i = 0; i < routes.length; i++) {
      const { call, profile } = routes[i];
      if (call.verb === verb && call.resource === resource && call.subresource === subresource) {
        return profile;
      }
    }
    const labels = {
      client: this.#name,
      verb,
      resource: reportedAs(resource),
      subresource: subresource ?? '',
    };
    const profile = this.#waits.profile('calls', labels);
    this.#routes.push({ call: { verb, resource, subresource }, profile });
    return profile;
  }
}
