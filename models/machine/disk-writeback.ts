/**
 * Models buffered writes: they dirty the page cache, and the kernel writes them later, as fast as
 * the device allows. So even a slow writer saturates the device for a part of the time.
 *
 * The flusher wakes periodically, and when dirty pages exceed the background threshold. At the
 * dirty limit, writers slow down to the device's rate (Linux mm/page-writeback.c).
 *
 * Not modelled: the 30 s for which pages age before the first periodic flush.
 *
 * Source: validation/disk.
 */
import { NS_PER_S, type Simulation } from '../../engine/core/index.ts';
import type { ModelContext } from '../../engine/resource/index.ts';
import type { Disk } from './disk.ts';

/** vm.dirty_background_ratio and vm.dirty_ratio, as shares of the available memory. */
const BACKGROUND_SHARE = 0.1;
const LIMIT_SHARE = 0.2;
/** The queued requests are simulated as this many writes. */
const WRITES_MAX = 8;

export interface WritebackHost {
  readonly state: 'up' | 'down' | 'paused';
  readonly memory: { readonly availableBytes: number };
  onState(listener: () => void): void;
}

export class Writeback {
  readonly #sim: Simulation;
  readonly #host: WritebackHost;
  readonly #disk: Disk;
  readonly #periodNs: number;
  readonly #writeBytes: number;
  readonly #wakeType: number;
  readonly #writtenType: number;
  /** The rate of each writer, in bytes per second. */
  readonly #rates: number[] = [];
  #bytesPerNs = 0;
  #updatedNs = 0;
  /** Bytes from before `#updatedNs` that have not reached the device. */
  #dirtyBytes = 0;
  #writes = 0;
  #wakeId: number | null = null;

  constructor({ sim, constants }: ModelContext, host: WritebackHost, disk: Disk) {
    this.#sim = sim;
    this.#host = host;
    this.#disk = disk;
    this.#periodNs = constants.get('machine.writebackPeriodNs');
    const requests = constants.get('machine.writebackRequests') / WRITES_MAX;
    this.#writeBytes = Math.ceil(requests * constants.get('machine.ioBytesPerOperation'));
    this.#wakeType = sim.eventType(`${disk.name}/writeback/wake`, () => {
      this.#wakeId = null;
      this.#flush();
      this.#sleep(this.#periodNs);
    });
    this.#writtenType = sim.eventType(`${disk.name}/writeback/written`, (bytes) => {
      this.#writes--;
      disk.neighbourBytes -= bytes;
      this.#submit();
    });
    host.onState(() => this.#flush());
  }

  /** Starts a writer. The returned function ends it and flushes its files. */
  addWriter(bytesPerSecond: number): () => void {
    this.#rates.push(bytesPerSecond);
    this.#flush();
    // On average, the flusher is halfway through its period.
    this.#sleep(this.#periodNs / 2);
    return () => {
      this.#rates.splice(this.#rates.indexOf(bytesPerSecond), 1);
      this.#flush();
    };
  }

  get #rate(): number {
    return this.#rates.reduce((sum, rate) => sum + rate, 0) / NS_PER_S;
  }

  #threshold(share: number): number {
    return Math.max(WRITES_MAX * this.#writeBytes, share * this.#host.memory.availableBytes);
  }

  #sleep(sleepNsMax: number): void {
    if (this.#wakeId !== null) this.#sim.cancel(this.#wakeId);
    if (this.#rates.length === 0) return;
    const sleepNs = Math.min(sleepNsMax, this.#threshold(BACKGROUND_SHARE) / this.#rate);
    this.#wakeId = this.#sim.schedule(Math.max(1e6, Math.round(sleepNs)), this.#wakeType);
  }

  /** Starts to write all that was dirtied since the previous flush. */
  #flush(): void {
    const { nowNs } = this.#sim;
    const { state } = this.#host;
    const wanted = this.#dirtyBytes + (nowNs - this.#updatedNs) * this.#bytesPerNs;
    const limit = state === 'down' ? 0 : this.#threshold(LIMIT_SHARE);
    this.#dirtyBytes = Math.round(Math.min(wanted, limit));
    this.#updatedNs = nowNs;
    this.#bytesPerNs = state === 'up' ? this.#rate : 0;
    this.#submit();
  }

  #submit(): void {
    while (this.#writes < WRITES_MAX && this.#dirtyBytes > 0 && this.#host.state === 'up') {
      const bytes = Math.min(this.#dirtyBytes, this.#writeBytes);
      if (!this.#disk.write(bytes, this.#writtenType, bytes, 0)) return;
      this.#disk.neighbourBytes += bytes;
      this.#dirtyBytes -= bytes;
      this.#writes++;
    }
  }
}
