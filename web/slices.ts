/** Advances a run in slices, so that the worker receives messages between them. */
import type { Run } from '../src/run/create-run.ts';

const SLICE_MS = 20;
const SLICE_EVENTS = 1000;

/** Unlike a timer, a message has no minimum delay. */
const channel = new MessageChannel();
const waiting: (() => void)[] = [];
channel.port1.onmessage = () => waiting.shift()?.();

/** Returns whether the run is over. */
export async function advanceSlice(run: Run): Promise<boolean> {
  const fromMs = performance.now();
  let over = false;
  while (!over && performance.now() - fromMs < SLICE_MS) over = run.advance(SLICE_EVENTS);
  await new Promise<void>((resolve) => {
    waiting.push(resolve);
    channel.port2.postMessage(null);
  });
  return over;
}
