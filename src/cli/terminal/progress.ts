/**
 * Shows progress: a bar on a terminal, otherwise a plain line every few seconds. Short jobs print
 * nothing.
 */

import cliProgress from 'cli-progress';
import { escaped } from './escape.ts';
import type { Io } from './io.ts';

const BAR_AFTER_MS = 500;
const BAR_EVERY_MS = 100;
const LINE_AFTER_MS = 2_000;
const LINE_EVERY_MS = 5_000;
const STEPS = 1_000;
const POSITION_EVERY_MS = 250;
/** Before this, the speed is that of unoptimized code, and would predict several times too much. */
const ESTIMATE_AFTER_MS = 3_000;
/** A remaining time needs this share of the work, and a recent speed this close to the mean. */
const ESTIMATE_FROM = { share: 0.05, speedRatio: 1.3 } as const;
/** A job is long if it has taken this time, or is known to. */
const LONG_MS = 90_000;

interface Position {
  readonly ms: number;
  readonly done: number;
}

export function formatDuration(ms: number): string {
  const seconds = Math.ceil(Math.floor(ms) / 1000);
  if (seconds < 60) return `${seconds} s`;
  const minutes = Math.floor(seconds / 60);
  if (minutes < 60) return `${minutes} min ${seconds % 60} s`;
  return `${Math.floor(minutes / 60)} h ${minutes % 60} min`;
}

/** The bar writes to the terminal by itself. */
function oneLine(text: string): string {
  return escaped(text.replace(/\s+/g, ' '));
}

export class ProgressDisplay {
  readonly #io: Io;
  /** Names the current step. */
  #label: string;
  readonly #startMs: number;
  #nextMs: number;
  /** The first non-zero progress. Estimates start here, as building a cluster can take minutes. */
  #moved: Position | null = null;
  /** The positions of the later half of the time since then. */
  #recent: Position[] = [];
  #bar: cliProgress.SingleBar | null = null;

  #barHasSize = false;
  #ifLong: (() => string) | undefined;

  /** `ifLong` gives a text that is printed once if the job is long. */
  constructor(io: Io, label: string, ifLong?: () => string) {
    this.#ifLong = ifLong;
    this.#io = io;
    this.#label = label;
    this.#startMs = io.nowMs();
    this.#nextMs = this.#startMs + (io.errColumns > 0 ? BAR_AFTER_MS : LINE_AFTER_MS);
  }

  /** Starts the next step of the job, which has its own speed. */
  begin(label: string): void {
    this.#label = label;
    this.#moved = null;
    this.#recent = [];
  }

  /** `done` is a share, and `detail` a few words. `scope` follows the remaining time. */
  update(done: number, detail: string, scope = ''): void {
    const now = { ms: this.#io.nowMs(), done };
    if (done > 0) this.#note(now);
    if (now.ms < this.#nextMs) return;
    const leftMs = this.#leftMs(now);
    const left = leftMs > 0 ? `, ${formatDuration(leftMs)} to go${scope}` : '';
    this.#show(now.ms, detail + left, done, leftMs);
  }

  /** 0 until the speed has settled. */
  #leftMs({ ms, done }: Position): number {
    const [moved, from] = [this.#moved, this.#recent[0]];
    if (moved === null || ms - moved.ms < ESTIMATE_AFTER_MS || done < ESTIMATE_FROM.share) return 0;
    const [mean, recent] = [moved, from].map((start) => (done - start.done) / (ms - start.ms));
    const isSettled = Math.max(mean, recent) <= ESTIMATE_FROM.speedRatio * Math.min(mean, recent);
    return isSettled && recent > 0 ? (1 - done) / recent : 0;
  }

  /** The speed is that of the later half, because code gets faster as V8 optimizes it. */
  #note(now: Position): void {
    this.#moved ??= now;
    const recent = this.#recent;
    if (now.ms >= (recent.at(-1)?.ms ?? -Infinity) + POSITION_EVERY_MS) recent.push(now);
    while (recent.length > 2 && recent[1].ms <= (this.#moved.ms + now.ms) / 2) recent.shift();
  }

  /** For a job whose size is not known. */
  report(detail: string): void {
    const nowMs = this.#io.nowMs();
    if (nowMs >= this.#nextMs)
      this.#show(nowMs, `${formatDuration(nowMs - this.#startMs)}, ${detail}`);
  }

  #show(nowMs: number, detail: string, fraction?: number, leftMs = 0): void {
    if (nowMs - this.#startMs + leftMs >= LONG_MS) this.#tellLong();
    if (this.#io.errColumns > 0) {
      this.#nextMs = nowMs + BAR_EVERY_MS;
      if (this.#barHasSize !== (fraction !== undefined)) this.stop();
      this.#barHasSize = fraction !== undefined;
      this.#bar ??= this.#startBar(this.#barHasSize);
      this.#bar.update(Math.floor((fraction ?? 0) * STEPS), { detail: oneLine(detail) });
    } else {
      this.#nextMs = nowMs + LINE_EVERY_MS;
      const share = fraction === undefined ? '' : `${Math.floor(fraction * 100)} %, `;
      this.#io.err(`${oneLine(`${this.#label}: ${share}${detail}`)}\n`);
    }
  }

  #tellLong(): void {
    const text = this.#ifLong?.();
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
      format: `${oneLine(this.#label)}${hasSize ? ' {bar} {percentage} %' : ''} | {detail}`,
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
