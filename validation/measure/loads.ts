/** Sends requests at random times, or in a closed loop. */
import { setTimeout as sleep } from 'node:timers/promises';

/** Sends one request, and returns the size of the response. */
export type Repeated = () => Promise<number>;

/** Each client sends at least `fewest` requests, even if they take longer than `ms`. */
export interface LoadSpan {
  readonly ms: number;
  readonly fewest: number;
}

export interface Repetitions {
  readonly latencies: number[];
  /** The size of the last response. */
  readonly bytes: number;
  readonly seconds: number;
}

export const exponential = (): number => -Math.log(1 - Math.random());

const sleepUntil = (dueMs: number): Promise<void> => sleep(Math.max(0, dueMs - performance.now()));

/** An open loop with Poisson arrivals, until `goesOn` is false. */
export async function openLoop<T>(
  perSecond: number,
  goesOn: (i: number) => boolean,
  send: (i: number) => Promise<T>,
): Promise<T[]> {
  const calls: Promise<T>[] = [];
  for (let dueMs = performance.now(); goesOn(calls.length); await sleepUntil(dueMs)) {
    calls.push(send(calls.length));
    dueMs += (1000 * exponential()) / perSecond;
  }
  return Promise.all(calls);
}

/** Each client has one request in flight. With a rate, the clients share it, at random times. */
export async function repeat(
  clients: readonly Repeated[],
  { ms, fewest }: LoadSpan,
  perSecond = 0,
): Promise<Repetitions> {
  const startMs = performance.now();
  const latencies: number[] = [];
  let bytes = 0;
  const loop = async (request: Repeated): Promise<void> => {
    for (let done = 0, dueMs = startMs; ; done++) {
      if (perSecond > 0) dueMs += (1000 * clients.length * exponential()) / perSecond;
      if (done >= fewest && Math.max(dueMs, performance.now()) >= startMs + ms) return;
      if (dueMs > performance.now()) await sleepUntil(dueMs);
      const sentMs = performance.now();
      bytes = await request();
      latencies.push(performance.now() - sentMs);
    }
  };
  await Promise.all([...clients.map(loop), sleep(ms)]);
  return { latencies, bytes, seconds: (performance.now() - startMs) / 1000 };
}
