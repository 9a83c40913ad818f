/**
 * Holds a request that cannot be handled on arrival: no stream is free or the process is paused.
 */
import type { ServedWatch, ServerRequest, WatchEvent } from '../../spec/objects/index.ts';

export class Arrival implements ServedWatch {
  readonly request: ServerRequest;
  /** Once it is served. */
  watch: ServedWatch | null = null;
  /** The client has gone. */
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

  lastBookmark(): WatchEvent | null {
    return this.watch?.lastBookmark() ?? null;
  }
}
