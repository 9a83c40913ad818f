/**
 * Models the kubelet's probes of a control plane container (kubernetes
 * pkg/kubelet/prober/worker.go). Each probe has a worker with its own ticker, which keeps running
 * across restarts. The other probes wait until the startup probe has succeeded once. Too many
 * consecutive startup or liveness failures kill the container.
 *
 * Not modelled: success thresholds (1 for liveness and startup; kubeadm also uses 1 for readiness),
 * and the effects of an unready static pod, as its readiness affects no routing.
 */
import { type EventId, NO_EVENT, NS_PER_S, type Simulation } from '../../engine/core/index.ts';
import type { Counter } from '../../engine/metrics/index.ts';
import type { ModelContext } from '../../engine/resource/index.ts';
import type { ProbeScenario, ProbesScenario } from '../../spec/scenario/index.ts';
import type { Host } from './host.ts';

/** terminationGracePeriodSeconds of a pod. */
const GRACE_NS = 30 * NS_PER_S;
/** Go's TLSHandshakeTimeout, which the prober's transport has (pkg/probe/http). */
const HANDSHAKE_NS_MAX = 10 * NS_PER_S;

export type ProbeKind = keyof ProbesScenario;

export interface Probed {
  readonly name: string;
  readonly host: Host;
  /** It is probed by HTTPS, and stands still: a probe ends with its handshake's timeout. */
  readonly hangsInHandshake: boolean;
  /** Answers when it can, and only if it can. */
  probe(kind: ProbeKind, timeoutNs: number, answer: (isHealthy: boolean) => void): void;
  /** SIGTERM, which a process that stands still does not get. */
  terminate(reason: string): void;
  /** SIGKILL, when its grace period is over. */
  kill(reason: string): void;
}

interface Worker {
  readonly kind: ProbeKind;
  readonly probe: ProbeScenario;
  readonly successes: Counter;
  readonly failures: Counter;
  /** Its ticks are here and at each period since. */
  readonly phaseNs: number;
  failed: number;
  /** When the last probe began. */
  askedNs: number;
  /** Ends the probe that is under way. */
  timeout: EventId;
}

export class ContainerProbes {
  /** The last container was told to end by them. */
  hasKilled = false;
  readonly #sim: Simulation;
  readonly #ctx: ModelContext;
  readonly #probed: Probed;
  readonly #workers: readonly Worker[];
  readonly #tickType: number;
  readonly #timeoutType: number;
  readonly #graceType: number;
  readonly #kills: Counter;
  /** Raised by each start and end of the container. */
  #life = 0;
  #startNs = 0;
  #isStarted = false;

  constructor(ctx: ModelContext, probes: ProbesScenario, probed: Probed) {
    const { sim } = ctx;
    this.#ctx = ctx;
    this.#sim = sim;
    this.#probed = probed;
    const labels = { container: probed.name };
    this.#kills = ctx.metrics.counter('wavetank_probe_kills_total', labels);
    const phase = sim.stream(`${probed.name}/probes`).uniform();
    this.#workers = (['startup', 'liveness', 'readiness'] as const).flatMap((kind) => {
      const probe = probes[kind];
      return probe === null ? [] : [this.#worker(kind, probe, Math.floor(phase * probe.periodNs))];
    });
    const type = (what: string, handle: (a: number) => void) =>
      sim.eventType(`${probed.name}/${what}`, (a, life) => {
        if (life === this.#life) handle(a);
      });
    this.#tickType = type('probe', (i) => this.#ask(this.#workers[i]));
    this.#timeoutType = type('probeTimeout', (i) => this.#done(this.#workers[i], false));
    this.#graceType = type('probeGrace', () => probed.kill('probe failed'));
  }

  #worker(kind: ProbeKind, probe: ProbeScenario, phaseNs: number): Worker {
    const { metrics } = this.#ctx;
    const count = (result: string) =>
      metrics.counter('prober_probe_total', {
        container: this.#probed.name,
        probe_type: `${kind[0].toUpperCase()}${kind.slice(1)}`,
        result,
      });
    const counters = { successes: count('successful'), failures: count('failed') };
    return { kind, probe, phaseNs, ...counters, failed: 0, askedNs: -1, timeout: NO_EVENT };
  }

  /** The container runs; `isStarted`: it has for long. */
  start(isStarted: boolean): void {
    this.stop();
    this.hasKilled = false;
    this.#startNs = isStarted ? Number.NEGATIVE_INFINITY : this.#sim.nowNs;
    const startup = this.#workers.find(({ kind }) => kind === 'startup');
    this.#isStarted = isStarted || startup === undefined;
    for (const worker of this.#workers) worker.failed = 0;
    if (this.#isStarted) this.#beginOthers();
    else if (startup !== undefined) this.#next(startup);
  }

  /** It has ended, or is about to. */
  stop(): void {
    this.#life++;
    for (const worker of this.#workers) this.#sim.cancel(worker.timeout);
  }

  /** Until the first of them looks at the container again; 0 where there are none. */
  untilTickNs(): number {
    if (this.#workers.length === 0) return 0;
    const { nowNs } = this.#sim;
    return tickNs(this.#workers[0], nowNs) - nowNs;
  }

  #beginOthers(): void {
    for (const worker of this.#workers) if (worker.kind !== 'startup') this.#next(worker);
  }

  /** The next tick; at once where one passed while the last probe was under way. */
  #next(worker: Worker): void {
    const fromNs = Math.max(worker.askedNs + 1, this.#startNs + worker.probe.initialDelayNs);
    const atNs = Math.max(this.#sim.nowNs, tickNs(worker, fromNs));
    this.#sim.scheduleAt(atNs, this.#tickType, this.#workers.indexOf(worker), this.#life);
  }

  #ask(worker: Worker): void {
    worker.askedNs = this.#sim.nowNs;
    // The kubelet stands still with its machine.
    if (this.#probed.host.state !== 'up') {
      this.#next(worker);
      return;
    }
    const limitNs = this.#probed.hangsInHandshake ? HANDSHAKE_NS_MAX : Infinity;
    const timeoutNs = Math.min(worker.probe.timeoutNs, limitNs);
    const index = this.#workers.indexOf(worker);
    const timeout = this.#sim.schedule(timeoutNs, this.#timeoutType, index, this.#life);
    worker.timeout = timeout;
    this.#probed.probe(worker.kind, timeoutNs, (isHealthy) => {
      // Later answers than the timeout, and those of an earlier container, come to nobody.
      if (this.#sim.cancel(timeout)) this.#done(worker, isHealthy);
    });
  }

  #done(worker: Worker, isHealthy: boolean): void {
    const { kind, probe } = worker;
    (isHealthy ? worker.successes : worker.failures).add();
    worker.failed = isHealthy ? 0 : worker.failed + 1;
    if (kind !== 'readiness' && worker.failed >= probe.failureThreshold) {
      this.#kill(`${kind} probe failed`);
    } else if (kind === 'startup' && isHealthy) {
      this.#isStarted = true;
      this.#beginOthers();
    } else {
      this.#next(worker);
    }
  }

  /** No probes from here on: a container that is to end is on hold. */
  #kill(reason: string): void {
    const { name } = this.#probed;
    this.#ctx.metrics.event(this.#sim.nowNs, 'unhealthy', name, reason);
    this.#kills.add();
    this.hasKilled = true;
    this.stop();
    this.#sim.schedule(GRACE_NS, this.#graceType, 0, this.#life);
    this.#probed.terminate(reason);
  }
}

/** Its first tick at or after a time. */
function tickNs({ phaseNs, probe }: Worker, fromNs: number): number {
  return phaseNs + Math.ceil((fromNs - phaseNs) / probe.periodNs) * probe.periodNs;
}
