/**
 * Holds a request that cannot be handled on arrival: no stream is free or the process is paused.
 */
import type { ServedWatch, ServerRequest, WatchEvent } from '../../../spec/objects/index.ts';

export class Arrival implements ServedWatch {
  readonly request: ServerRequest;
  /** Set when a watch request is finally handled. */
  watch: ServedWatch | null = null;
  /** True if the client cancelled the request. */
  stopped = false;

  constructor(request: ServerRequest) {
    this.request = request;
  }

  stop(): void {
    this.stopped = true;
    this.watch?.stop();
  }

  resume(): void {
    this.watch?.resume();
  }

  get hasCaughtUp(): boolean {
    return this.watch?.hasCaughtUp === true;
  }

  resize(members: number): void {
    this.watch?.resize?.(members);
  }

  lastBookmark(): WatchEvent | null {
    return this.watch?.lastBookmark() ?? null;
  }
}
