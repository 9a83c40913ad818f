/** CPU of storing and loading objects (ns), from the registry of constants. */
import type { Constants } from '../../../src/core/index.ts';
import { METADATA_BYTES, type ResourceInfo, STRUCTURE_BYTES_MAX } from '../../objects/index.ts';

export interface PageCosts {
  /** The list waits for it. */
  readonly decodeNs: number;
  /** The collector works beside it. */
  readonly garbageNs: number;
}

export class StorageCosts {
  readonly sendNs: number;
  readonly receiveNs: number;
  readonly watchReadNs: number;
  readonly watchBatchReadNs: number;
  readonly #receiveByteNs: number;
  readonly #encodeNs: number;
  readonly #encodeByteNs: number;
  readonly #decodeNs: number;
  readonly #decodeByteNs: number;
  readonly #jsonByteNs: number;
  readonly #listFieldByteNs: number;
  readonly #listGarbageNs: number;
  readonly #listGarbageByteNs: number;

  constructor(constants: Constants) {
    const get = (name: string) => constants.get(`storage.${name}`);
    this.sendNs = get('sendNs');
    this.receiveNs = get('receiveNs');
    this.watchReadNs = get('watchReadNs');
    this.watchBatchReadNs = get('watchBatchReadNs');
    this.#receiveByteNs = get('receiveByteNs');
    this.#encodeNs = get('encodeNs');
    this.#encodeByteNs = get('encodeByteNs');
    this.#decodeNs = get('decodeNs');
    this.#decodeByteNs = get('decodeByteNs');
    this.#jsonByteNs = get('jsonByteNs');
    this.#listFieldByteNs = get('listFieldByteNs');
    this.#listGarbageNs = get('listGarbageNs');
    this.#listGarbageByteNs = get('listGarbageByteNs');
  }

  encode(bytes: number, json: boolean): number {
    return this.#encodeNs + bytes * (json ? this.#jsonByteNs : this.#encodeByteNs);
  }

  decode(bytes: number, json: boolean): number {
    return this.#decodeMany(1, bytes, json);
  }

  /**
   * Of a page of a list. Each field is a string or a map of its own, to be made and collected; what
   * that takes of single objects is in the costs of their calls, which were fitted as a whole.
   */
  page(info: ResourceInfo, objects: number, bytes: number): PageCosts {
    const json = info.encoding === 'json';
    const decodeNs = this.#decodeMany(objects, bytes, json);
    if (json) return { decodeNs, garbageNs: 0 };
    const fields = Math.min(bytes, objects * (info.isText ? METADATA_BYTES : STRUCTURE_BYTES_MAX));
    return {
      decodeNs: decodeNs + fields * this.#listFieldByteNs,
      garbageNs: objects * this.#listGarbageNs + fields * this.#listGarbageByteNs,
    };
  }

  /** `bytes` of all of them. */
  #decodeMany(objects: number, bytes: number, json: boolean): number {
    const byteNs = (json ? this.#jsonByteNs : this.#decodeByteNs) + this.#receiveByteNs;
    return objects * this.#decodeNs + bytes * byteNs;
  }
}
