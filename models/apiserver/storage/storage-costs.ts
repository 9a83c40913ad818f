/** Reads the CPU times of storing and loading objects (ns) from the constants registry. */

import type { Constants } from '../../../engine/core/index.ts';
import { fieldBytes, type ResourceInfo } from '../../../spec/objects/index.ts';
import type { TlsCosts } from '../../etcd/index.ts';

export interface PageCosts {
  /** Decoding CPU time, which delays the list. */
  readonly decodeNs: number;
  /** Garbage collection CPU time, which runs in the background. */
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
  readonly #customEncodeByteNs: number;
  readonly #customDecodeByteNs: number;
  readonly #listGarbageRatio: number;
  readonly #listFieldByteNs: number;
  readonly #listGarbageNs: number;
  readonly #listGarbageByteNs: number;

  constructor(constants: Constants, tls: TlsCosts) {
    const get = (name: string) => constants.get(`storage.${name}`);
    this.sendNs = get('sendNs') + tls.recordNs;
    this.receiveNs = get('receiveNs') + tls.recordNs;
    this.watchReadNs = get('watchReadNs') + tls.recordNs;
    this.watchBatchReadNs = get('watchBatchReadNs');
    this.#receiveByteNs = get('receiveByteNs') + tls.byteNs;
    this.#encodeNs = get('encodeNs');
    this.#encodeByteNs = get('encodeByteNs') + tls.byteNs;
    this.#decodeNs = get('decodeNs');
    this.#decodeByteNs = get('decodeByteNs');
    this.#customEncodeByteNs = constants.get('apiserver.customEncodeByteNs') + tls.byteNs;
    this.#customDecodeByteNs = constants.get('apiserver.customDecodeByteNs');
    this.#listGarbageRatio = constants.get('apiserver.listGarbageRatio');
    this.#listFieldByteNs = get('listFieldByteNs');
    this.#listGarbageNs = get('listGarbageNs');
    this.#listGarbageByteNs = get('listGarbageByteNs');
  }

  encode(bytes: number, json: boolean): number {
    return this.#encodeNs + bytes * (json ? this.#customEncodeByteNs : this.#encodeByteNs);
  }

  decode(bytes: number, json: boolean): number {
    return this.#decodeMany(1, bytes, json);
  }

  /**
   * CPU time of one list page, including allocating and collecting each field. For single objects,
   * that cost is part of the fitted per-call costs.
   */
  page(info: ResourceInfo, objects: number, bytes: number): PageCosts {
    const json = info.encoding === 'json';
    const decodeNs = this.#decodeMany(objects, bytes, json);
    if (json) {
      const garbageNs = decodeNs * this.#listGarbageRatio;
      return { decodeNs: decodeNs - garbageNs, garbageNs };
    }
    const fields = objects * fieldBytes(info, bytes / objects);
    return {
      decodeNs: decodeNs + fields * this.#listFieldByteNs,
      garbageNs: objects * this.#listGarbageNs + fields * this.#listGarbageByteNs,
    };
  }

  /** `bytes` is the total size of the objects. */
  #decodeMany(objects: number, bytes: number, json: boolean): number {
    const byteNs = (json ? this.#customDecodeByteNs : this.#decodeByteNs) + this.#receiveByteNs;
    return objects * this.#decodeNs + bytes * byteNs;
  }
}
