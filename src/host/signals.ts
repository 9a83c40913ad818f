/** Ctrl-C: the first asks the run to stop after the current slice, the second ends the process. */
export interface Interrupts {
  readonly signal: AbortSignal;
  /** Removes the signal handlers. */
  dispose(): void;
}

export interface InterruptOptions {
  readonly onFirst: () => void;
  /** Exit code of the second Ctrl-C. */
  readonly exitCode: number;
  /** Wall clock in ms. Defaults to `Date.now`. */
  readonly nowMs?: () => number;
}

/** Under `npm start` one Ctrl-C arrives twice: from the terminal, and passed on by npm. */
const SAME_KEYSTROKE_MS = 300;
const SIGNALS = ['SIGINT', 'SIGTERM', 'SIGHUP'] as const;

export function watchInterrupts(options: InterruptOptions): Interrupts {
  const controller = new AbortController();
  const nowMs = options.nowMs ?? Date.now;
  let firstMs = 0;
  const handler = (): void => {
    if (controller.signal.aborted) {
      if (nowMs() - firstMs < SAME_KEYSTROKE_MS) return;
      process.exit(options.exitCode);
    }
    firstMs = nowMs();
    options.onFirst();
    controller.abort();
  };
  for (const name of SIGNALS) process.on(name, handler);
  return {
    signal: controller.signal,
    dispose: () => {
      for (const name of SIGNALS) process.off(name, handler);
    },
  };
}

/**
 * Runs long synchronous work, during which no signal handler could run, with the default action of
 * the signals: they end the process at once. A lock that stays behind is taken over later.
 */
export function killable<T>(work: () => T): T {
  const handlers = SIGNALS.map((name) => process.listeners(name));
  for (const name of SIGNALS) process.removeAllListeners(name);
  try {
    return work();
  } finally {
    SIGNALS.forEach((name, i) => {
      for (const handler of handlers[i]) process.on(name, handler);
    });
  }
}
