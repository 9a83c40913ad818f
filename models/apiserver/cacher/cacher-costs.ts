/** Reads the watch cache's CPU times (ns) from the constants registry. */
import type { Constants } from '../../../engine/core/index.ts';
import { Encoder } from '../encoder.ts';

/** A bookmark contains only a frame, a type and a version. */
export const BOOKMARK_BYTES = 200;

export class CacherCosts {
  readonly eventNs: number;
  readonly dispatchNs: number;
  readonly dispatchWatcherNs: number;
  readonly watcherNs: number;
  readonly watcherBatchNs: number;
  readonly getNs: number;
  readonly listItemNs: number;
  readonly openNs: number;
  readonly sendByteNs: number;
  readonly encoder: Encoder;

  constructor(constants: Constants) {
    const get = (name: string) => constants.get(`cacher.${name}`);
    this.eventNs = get('eventNs');
    this.dispatchNs = get('dispatchNs');
    this.dispatchWatcherNs = get('dispatchWatcherNs');
    this.watcherNs = get('watcherNs');
    this.watcherBatchNs = get('watcherBatchNs');
    this.getNs = get('getNs');
    this.listItemNs = get('listItemNs');
    this.openNs = get('openNs');
    this.sendByteNs = constants.get('apiserver.sendByteNs');
    this.encoder = new Encoder(constants);
  }

  get bookmarkNs(): number {
    return this.watcherNs + BOOKMARK_BYTES * this.sendByteNs;
  }
}
