/**
 * Shows progress: a bar on a terminal, otherwise a plain line every few seconds. Short jobs print
 * nothing.
 */
import cliProgress from 'cli-progress';
import type { Io } from './io.ts';

const BAR_AFTER_MS = 500;
const BAR_EVERY_MS = 100;
const LINE_AFTER_MS = 2_000;
const LINE_EVERY_MS = 5_000;
const STEPS = 1_000;
/** The minimum progress needed to estimate the remaining time. */
const ESTIMATE_FROM = 0.01;
/** A job is long if this much remains. */
const LONG_MS = 180_000;
/** The first seconds run unoptimized code, and would predict several times too much. */
const WARM_MS = 5_000;

export function formatDuration(ms: number): string {
  const seconds = Math.ceil(Math.floor(ms) / 1000);
  if (seconds < 60) return `${seconds} s`;
  const minutes = Math.floor(seconds / 60);
  if (minutes < 60) return `${minutes} min ${seconds % 60} s`;
  return `${Math.floor(minutes / 60)} h ${minutes % 60} min`;
}

export class ProgressDisplay {
  readonly #io: Io;
  readonly #label: string;
  readonly #startMs: number;
  #nextMs: number;
  /** The first non-zero progress. Estimates start here, as building a cluster can take minutes. */
  #moved: { readonly ms: number; readonly fraction: number } | null = null;
  #bar: cliProgress.SingleBar | null = null;

  #ifLong: ((leftMs: number) => string) | undefined;

  constructor(io: Io, label: string, ifLong?: (leftMs: number) => string) {
    this.#ifLong = ifLong;
    this.#io = io;
    this.#label = label;
    this.#startMs = io.nowMs();
    this.#nextMs = this.#startMs + (io.errColumns > 0 ? BAR_AFTER_MS : LINE_AFTER_MS);
  }

  /** `fraction` of the whole job; `detail` is a few words such as '3/15 runs, 1.2 M events/s'. */
  update(fraction: number, detail: string): void {
    const nowMs = this.#io.nowMs();
    if (fraction > 0) this.#moved ??= { ms: nowMs, fraction };
    if (nowMs < this.#nextMs) return;
    const from = this.#moved ?? { ms: nowMs, fraction };
    const [spentMs, done] = [nowMs - from.ms, fraction - from.fraction];
    const leftMs = done > 0 ? (spentMs / done) * (1 - fraction) : 0;
    if (leftMs >= LONG_MS && spentMs >= WARM_MS) this.#tellLong(leftMs);
    const left = done < ESTIMATE_FROM ? '' : `, ${formatDuration(leftMs)} to go`;
    this.#show(nowMs, detail + left, fraction);
  }

  /** For a job whose size is not known. */
  report(detail: string): void {
    const nowMs = this.#io.nowMs();
    if (nowMs >= this.#nextMs)
      this.#show(nowMs, `${formatDuration(nowMs - this.#startMs)}, ${detail}`);
  }

  #show(nowMs: number, detail: string, fraction?: number): void {
    if (this.#io.errColumns > 0) {
      this.#nextMs = nowMs + BAR_EVERY_MS;
      this.#bar ??= this.#startBar(fraction !== undefined);
      this.#bar.update(Math.floor((fraction ?? 0) * STEPS), { detail });
    } else {
      this.#nextMs = nowMs + LINE_EVERY_MS;
      const share = fraction === undefined ? '' : `${Math.floor(fraction * 100)} %, `;
      this.#io.err(`${this.#label}: ${share}${detail}\n`);
    }
  }

  #tellLong(leftMs: number): void {
    const text = this.#ifLong?.(leftMs);
    this.#ifLong = undefined;
    if (!text) return;
    this.stop();
    this.#io.err(text);
  }

  /** Takes the bar off the screen. */
  stop(): void {
    this.#bar?.stop();
    this.#bar = null;
  }

  elapsedMs(): number {
    return this.#io.nowMs() - this.#startMs;
  }

  #startBar(hasSize: boolean): cliProgress.SingleBar {
    const bar = new cliProgress.SingleBar({
      format: `${this.#label}${hasSize ? ' {bar} {percentage} %' : ''} | {detail}`,
      barsize: Math.max(10, Math.min(30, this.#io.errColumns - 60)),
      barCompleteChar: '█',
      barIncompleteChar: '░',
      hideCursor: null,
      clearOnComplete: true,
      gracefulExit: false,
      linewrap: false,
      stream: process.stderr,
    });
    bar.start(STEPS, 0, { detail: '' });
    return bar;
  }
}
