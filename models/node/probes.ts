/**
 * Computes from its probes when a container becomes ready, and when failures get it killed.
 *
 * A worker probes once per period from its creation with the pod (pkg/kubelet/prober/worker.go);
 * `initialDelay` counts from the container's start. Only the readiness probe also runs out of turn,
 * when the container is seen to have started (prober_manager.go `UpdatePodStatus`,
 * kubernetes#101738). A container passes all its probes from `readyAfterNs` after its start.
 *
 * Not modelled: probes of healthy containers (they load the node but not the API); probes that fail
 * later; responses slower than the timeout; failure events after a probe's first 25, of which the
 * recorder passes one per five minutes.
 */
import type { Container, Probe } from '../../spec/objects/index.ts';

/** client-go tools/record/events_cache.go: defaultSpamBurst. */
const FAILURES_MAX = 25;

export interface ContainerTimes {
  /** The pod's probe workers were made: their period counts from here. */
  readonly workersNs: number;
  /** The container's process started. */
  readonly startNs: number;
  /** The kubelet saw it run. */
  readonly seenNs: number;
}

/**
 * When its readiness is known to the kubelet, if it lives: `Infinity` = never. `shifts`: see
 * `shiftsReadiness` of a kubelet.
 */
export function readyAtNs(container: Container, times: ContainerTimes, shifts = false): number {
  const startedNs = startedAtNs(container, times);
  const probe = container.readinessProbe;
  if (probe === null) return startedNs;
  const answersNs = times.startNs + container.behaviour.readyAfterNs;
  const originNs = shifts ? startedNs : times.workersNs;
  const passesAtOnce = startedNs >= Math.max(answersNs, times.startNs + probe.initialDelayNs);
  const firstNs = passesAtOnce ? startedNs : tickAtNs(probe, times, originNs, answersNs);
  return nthTickNs(probe, originNs, firstNs, probe.successThreshold);
}

/** When its startup probe has passed, or it is seen to run where it has none. */
export function startedAtNs({ startupProbe, behaviour }: Container, times: ContainerTimes): number {
  if (startupProbe === null) return times.seenNs;
  return tickAtNs(startupProbe, times, times.workersNs, times.startNs + behaviour.readyAfterNs);
}

/** When a startup or liveness probe has failed often enough to kill it: `Infinity` = never. */
export function killedAtNs(container: Container, times: ContainerTimes): number {
  const { startupProbe, livenessProbe } = container;
  const answersNs = times.startNs + container.behaviour.readyAfterNs;
  if (startupProbe !== null) return failureNs(startupProbe, times, answersNs);
  return livenessProbe === null
    ? Number.POSITIVE_INFINITY
    : failureNs(livenessProbe, times, answersNs);
}

/** When its probes fail, if it lives: each time is an event (prober.go `probe`). */
export function failuresAtNs(
  container: Container,
  times: ContainerTimes,
  shifts = false,
): number[] {
  const { startupProbe, livenessProbe, readinessProbe, behaviour } = container;
  const answersNs = times.startNs + behaviour.readyAfterNs;
  const failuresNs: number[] = [];
  const ticks = (probe: Probe, originNs: number, fromNs: number) => {
    let atNs = tickAtNs(probe, times, originNs, fromNs);
    for (let n = 0; n < FAILURES_MAX && atNs < answersNs; n++, atNs += probe.periodNs) {
      failuresNs.push(atNs);
    }
  };
  const killing = startupProbe ?? livenessProbe;
  if (killing !== null) ticks(killing, times.workersNs, times.seenNs);
  if (readinessProbe === null || startupProbe !== null) return failuresNs;
  const isAskedAtOnce = times.seenNs >= times.startNs + readinessProbe.initialDelayNs;
  if (isAskedAtOnce && times.seenNs < answersNs) failuresNs.push(times.seenNs);
  ticks(readinessProbe, shifts ? times.seenNs : times.workersNs, times.seenNs + 1);
  return failuresNs;
}

/** First tick at or after `fromNs`, and after its delay; one of the ticks is at `originNs`. */
function tickAtNs(probe: Probe, times: ContainerTimes, originNs: number, fromNs: number): number {
  const earliestNs = Math.max(fromNs, times.seenNs, times.startNs + probe.initialDelayNs);
  return originNs + Math.ceil((earliestNs - originNs) / probe.periodNs) * probe.periodNs;
}

function failureNs(probe: Probe, times: ContainerTimes, answersNs: number): number {
  const firstNs = tickAtNs(probe, times, times.workersNs, times.seenNs);
  const lastNs = nthTickNs(probe, times.workersNs, firstNs, probe.failureThreshold);
  // A probe that hangs fails at its timeout, but the app answers or refuses at once here.
  return lastNs < answersNs ? lastNs : Number.POSITIVE_INFINITY;
}

/** The n-th tick, `firstNs` being the first; the first may be off the grid. */
function nthTickNs(probe: Probe, originNs: number, firstNs: number, n: number): number {
  if (n <= 1) return firstNs;
  const second = Math.floor((firstNs - originNs) / probe.periodNs) + 1;
  return originNs + (second + n - 2) * probe.periodNs;
}
