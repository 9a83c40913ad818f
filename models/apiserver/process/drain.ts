/**
 * Models a server's graceful shutdown, from the end of --shutdown-delay-duration to its exit
 * (pkg/server/genericapiserver.go `RunWithContext`, secure_serving.go `RunServer`).
 *
 * The server stops listening and sends GOAWAY. Nothing closes the open watches, so it serves them
 * for another --request-timeout. With --shutdown-watch-termination-grace-period it stops their
 * events at once, and closes them one by one (endpoints/handlers/watch.go,
 * server/filters/watch_termination.go). With --shutdown-send-retry-after it keeps listening and
 * rejects requests until none is in flight; watches then have 2 s more.
 *
 * Source: kube-apiserver 1.34.3 with one open watch sends GOAWAY and refuses connections at once,
 * keeps sending events, and exits after 60 s.
 */
import { NS_PER_S } from '../../../engine/core/index.ts';
import type { ApiServerScenario } from '../../../spec/scenario/index.ts';
import type { CpuTasks } from '../storage/cpu-tasks.ts';
import type { ServerWatch, WatchTable } from '../watch/watches.ts';

/** How long connections stay open after GOAWAY, with --shutdown-send-retry-after. */
const LAST_NS = 2 * NS_PER_S;
const ENDS_PER_SECOND_MIN = 200;

export interface DrainLinks {
  readonly scenario: ApiServerScenario;
  /** Timers that are cancelled when the process exits. */
  readonly timers: CpuTasks;
  readonly watches: WatchTable;
  readonly path: { readonly inFlight: number };
  /** While etcd is unhealthy, the server's loopback requests stay in flight and delay its exit. */
  readonly storage: { readonly etcdHealthy: boolean };
  /** Sends GOAWAY on every connection. */
  goAway(): void;
  exit(): void;
}

export class Drain {
  isListening = true;
  readonly #links: DrainLinks;
  #isEndingWatches = false;

  constructor(links: DrainLinks) {
    this.#links = links;
  }

  start(): void {
    const { scenario, watches } = this.#links;
    const graceNs = scenario.shutdownWatchGraceNs;
    if (!scenario.shutdownSendsRetryAfter) this.#close(scenario.requestTimeoutNs);
    if (graceNs > 0) {
      const gapNs = Math.min(graceNs / watches.count, NS_PER_S / ENDS_PER_SECOND_MIN);
      for (const watch of watches.list()) watch.silence();
      this.#endNext(watches.list(), gapNs);
    }
    this.onProgress();
  }

  /** Called when a request or watch ends. The check is deferred so that the caller can finish. */
  onProgress(): void {
    if (this.#links.path.inFlight === 0) this.#links.timers.after(0, () => this.#look());
  }

  #look(): void {
    const { path, watches, storage, timers } = this.#links;
    if (path.inFlight > 0 || this.#isEndingWatches) return;
    if (!storage.etcdHealthy) {
      timers.after(NS_PER_S, () => this.#look());
      return;
    }
    if (this.isListening) this.#close(LAST_NS);
    if (watches.count === 0) this.#links.exit();
  }

  /** net/http `Server.Shutdown`. */
  #close(timeoutNs: number): void {
    this.isListening = false;
    this.#links.goAway();
    this.#links.timers.after(timeoutNs, () => this.#links.exit());
  }

  #endNext(left: ServerWatch[], gapNs: number): void {
    const watch = left.pop();
    this.#isEndingWatches = watch !== undefined;
    if (watch === undefined) {
      // End the watches that were admitted meanwhile.
      for (const late of this.#links.watches.list()) late.end('');
      this.onProgress();
      return;
    }
    watch.end('');
    this.#links.timers.after(watch.members * gapNs, () => this.#endNext(left, gapNs));
  }
}
