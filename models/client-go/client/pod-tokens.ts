/**
 * Models the tokens of pods that call the API: agents, drivers and cloud controllers. The kubelet
 * refreshes each at 80 % of its lifetime, minus jitter (pkg/kubelet/token), from the API server
 * that it is connected to. The token is valid from then on by that server's clock (nbf = iat,
 * pkg/serviceaccount/claims.go). A server whose clock is behind rejects it until its clock reaches
 * that time.
 *
 * This matters only with clock skew, so no state is kept until skew is reported. Earlier tokens
 * count as old and valid everywhere. The cost of a refresh is in models/node/token-refresh.
 *
 * Not modelled: reading the token file up to a minute late (client-go tokensource); controller
 * tokens, which their manager requests from the server that they then use; expiry, as pod tokens
 * for the API last a year (--service-account-extend-token-expiration).
 */
import type { ModelContext } from '../../../engine/resource/index.ts';
import type { Credentials } from '../../machine/index.ts';
import { keyOf } from '../name-hash.ts';
import type { EndpointPort } from '../transport/endpoint-port.ts';
import { type ClientState, credentialOf } from './client-state.ts';

/** Maximum time by which a renewal comes early (pkg/kubelet/token `maxJitter`). */
const JITTER_NS = 10e9;

export class TokenHolders {
  readonly #credentials: Credentials | null;
  readonly #ports: readonly EndpointPort[];
  readonly #draw: (seed: number, counter: number) => number;
  readonly #holders: ClientState[] = [];
  readonly #renewals: number[] = [];
  readonly #ctx: ModelContext;
  #type = -1;
  /** Age at which a token is renewed at the latest. */
  #renewedNs = 0;

  constructor(
    ctx: ModelContext,
    credentials: Credentials | null,
    ports: readonly EndpointPort[],
    draw: (seed: number, counter: number) => number,
  ) {
    this.#ctx = ctx;
    this.#credentials = credentials;
    this.#ports = ports;
    this.#draw = draw;
  }

  add(client: ClientState): void {
    if (client.user.authentication !== 'serviceAccountToken') return;
    if (client.name.startsWith('kube-controller-manager/')) return;
    this.#holders.push(client);
    this.#renewals.push(0);
    if (this.#type >= 0) this.#planFirst(this.#holders.length - 1);
  }

  /** Starts tracking token renewals. Called when clock skew first appears. */
  watchClocks(): void {
    if (this.#type >= 0 || this.#credentials === null) return;
    const { sim, constants } = this.#ctx;
    this.#type = sim.eventType('client-go/tokenRenewed', (i) => this.#renew(i));
    this.#renewedNs =
      constants.get('kubelet.tokenLifeNs') * constants.get('kubelet.tokenRefreshRatio');
    for (let i = 0; i < this.#holders.length; i++) this.#planFirst(i);
  }

  /** Schedules the first renewal, assuming that the token has a random age. */
  #planFirst(index: number): void {
    const leftNs = this.#next(index) * this.#renewedNs;
    this.#ctx.sim.schedule(Math.floor(leftNs), this.#type, index);
  }

  #renew(index: number): void {
    const issuers = this.#ports.filter((port) => port.isHealthy && port.endpoint.isListening);
    const delayNs = this.#renewedNs - this.#next(index) * JITTER_NS;
    this.#ctx.sim.schedule(Math.floor(delayNs), this.#type, index);
    if (issuers.length === 0) return;
    const { endpoint } = issuers[Math.floor(this.#next(index) * issuers.length)];
    const notBeforeNs = this.#credentials!.wallNs(endpoint.networkHost);
    const key = credentialOf(this.#holders[index]);
    this.#credentials!.limit(key, { notBeforeNs, notAfterNs: Infinity });
  }

  #next(index: number): number {
    return this.#draw(keyOf(`${this.#holders[index].name}/token`), this.#renewals[index]++);
  }
}
