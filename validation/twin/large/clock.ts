/** Keeps the private time of a run, and writes the files from which warp.c reads it. */
import { execFileSync } from 'node:child_process';
import { ftruncateSync, openSync, writeSync } from 'node:fs';
import { join } from 'node:path';
import { setTimeout as sleep } from 'node:timers/promises';
import { fileURLToPath } from 'node:url';

const SOURCE = fileURLToPath(new URL('warp.c', import.meta.url));
const C_FLAGS = `-O2 -static -no-pie -fno-pie -fno-stack-protector -fcf-protection=none
  -Wl,-Ttext-segment=0x70000000`.split(/\s+/);
/** As in warp.c. */
const LINES = 64;
const LINE_BYTES = 48;
const ONE = 2 ** 32;
/** A new rate begins this much later than it is written. */
const NOTICE_NS = 20e6;
const SLEEP_MS_MAX = 250;

/** CLOCK_MONOTONIC. */
export const realNs = (): number => Number(process.hrtime.bigint());

/** The clock of one host. */
class HostClock {
  readonly path: string;
  /** Its rate, relative to a correct private clock. */
  drift = 1;
  wallOffsetNs = Date.now() * 1e6 - realNs();
  readonly #file: number;
  #newest = 0;
  #realNs = realNs();
  #privateNs = this.#realNs;
  #rateBefore = 1;
  #rate = 1;

  constructor(path: string) {
    this.path = path;
    this.#file = openSync(path, 'w');
    ftruncateSync(this.#file, 8 + LINES * LINE_BYTES);
  }

  at(atRealNs: number): number {
    const sinceNs = atRealNs - this.#realNs;
    return this.#privateNs + sinceNs * (sinceNs < 0 ? this.#rateBefore : this.#rate);
  }

  /** Waits are scaled for `rateMax`, so that no timer is late if the clock speeds up again. */
  write(rate: number, rateMax: number): void {
    const nowNs = realNs();
    // A change that has not begun is replaced.
    if (nowNs >= this.#realNs) {
      this.#privateNs = this.at(nowNs + NOTICE_NS);
      this.#realNs = nowNs + NOTICE_NS;
      this.#rateBefore = this.#rate;
    }
    this.#rate = Math.round(rate * this.drift * ONE) / ONE;
    const rates = [this.#rateBefore, this.#rate, 1 / (rateMax * this.drift)];
    const line = [this.#realNs, this.#privateNs, ...rates.map((one) => one * ONE)];
    this.#newest = (this.#newest + 1) % LINES;
    this.#put(8 + this.#newest * LINE_BYTES, [...line, this.wallOffsetNs]);
    this.#put(0, [this.#newest]);
  }

  #put(position: number, values: readonly number[]): void {
    const words = BigInt64Array.from(values, (value) => BigInt(Math.round(value)));
    writeSync(this.#file, words, 0, words.byteLength, position);
  }
}

export class PrivateClock {
  readonly #warp: string;
  readonly #correct: HostClock;
  readonly #hosts: ReadonlyMap<string, HostClock>;
  #dilation = 1;
  #correction = 1;

  /** Builds warp in `directory`. Each of `hosts` gets a clock that can step and drift. */
  constructor(directory: string, hosts: readonly string[]) {
    this.#warp = join(directory, 'warp');
    execFileSync('cc', [...C_FLAGS, '-o', this.#warp, SOURCE]);
    this.#correct = new HostClock(join(directory, 'clock'));
    this.#hosts = new Map(
      hosts.map((host, i) => [host, new HostClock(join(directory, `clock-${i}`))]),
    );
    this.#write();
  }

  get nowNs(): number {
    return this.#correct.at(realNs());
  }

  /** Real seconds per private second. */
  get slowness(): number {
    return this.#dilation / this.#correction;
  }

  /** The words that run a Go program on a host's clock, or on the correct one. */
  prefix(host = ''): string[] {
    return [this.#warp, (this.#hosts.get(host) ?? this.#correct).path];
  }

  dilate(factor: number): void {
    this.#dilation = factor;
    this.#write();
  }

  /** Slows all clocks further, to this share of their dilated rate. */
  correct(share: number): void {
    this.#correction = share;
    this.#write();
  }

  step(host: string, byNs: number): void {
    this.#hosts.get(host)!.wallOffsetNs += byNs;
    this.#write();
  }

  drift(host: string, ppm: number): void {
    this.#hosts.get(host)!.drift = 1 + ppm / 1e6;
    this.#write();
  }

  async until(endNs: number): Promise<void> {
    while (this.nowNs < endNs)
      await sleep(Math.min(SLEEP_MS_MAX, ((endNs - this.nowNs) * this.#dilation) / 1e6));
  }

  sleep(ns: number): Promise<void> {
    return this.until(this.nowNs + ns);
  }

  #write(): void {
    for (const clock of [this.#correct, ...this.#hosts.values()])
      clock.write(1 / this.slowness, 1 / this.#dilation);
  }
}
