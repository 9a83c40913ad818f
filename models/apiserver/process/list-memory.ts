/**
 * Computes the live memory of one list while it is served.
 *
 * The watch cache copies each object's top-level struct into a slice (cacher.go `GetList`). The
 * conversion to the client's version makes a second slice. Both stay live until the last byte is
 * written, also if the response is streamed (1.33). A response that is not streamed adds its
 * buffer. A list from etcd holds etcd's response and decoded objects instead of the first copy.
 *
 * Sources: validation/overload, validation/api-server/memory.md.
 */
import type { Constants } from '../../../engine/core/index.ts';
import {
  type ByResource,
  decodedBytes,
  type Encoding,
  type ResourceInfo,
} from '../../../spec/objects/index.ts';
import { Encoder } from '../request/encoder.ts';
import type { StoreResult } from '../storage/types.ts';

/** Sizes of the Go structs in k8s.io/api 1.34. */
const STRUCT_BYTES: ByResource<'declarable' | 'workload', number> = {
  cronjobs: 1520,
  jobs: 1280,
  statefulsets: 1280,
  deployments: 1200,
  daemonsets: 1176,
  pods: 1144,
  replicasets: 1136,
  nodes: 744,
  persistentvolumes: 616,
  events: 600,
  services: 592,
};
/** The other structs have 288 to 472 bytes. */
const SMALL_STRUCT_BYTES = 320;

type Listed = Pick<StoreResult, 'count' | 'bytes' | 'fromCache'>;

export class ListMemory {
  readonly #encoder: Encoder;
  readonly #decodedRatio: number;
  readonly #conversionRatio: number;
  readonly #etcdCopies: number;

  constructor(constants: Constants) {
    this.#encoder = new Encoder(constants);
    this.#decodedRatio = constants.get('apiserver.versionMemoryRatio');
    this.#conversionRatio = constants.get('apiserver.listConversionRatio');
    this.#etcdCopies = constants.get('apiserver.etcdResponseCopies');
  }

  /** A response of etcd with values of `bytes`. */
  responseBytes(bytes: number): number {
    return this.#etcdCopies * bytes;
  }

  /** The copies of the listed objects. */
  objectBytes(info: ResourceInfo, { count, bytes, fromCache }: Listed): number {
    const structs = count * (STRUCT_BYTES[info.name] ?? SMALL_STRUCT_BYTES);
    const decoded = decodedBytes(info, count, bytes, this.#decodedRatio);
    const read = fromCache ? structs : decoded + this.responseBytes(bytes);
    // The converter copies all maps of a custom resource, and shares only its strings.
    return read + (info.encoding === 'json' ? decoded - bytes : this.#conversionRatio * structs);
  }

  /**
   * The encoding buffer. Protobuf is allocated exactly. A JSON buffer grows by doubling, and one
   * that `isGrowing` also holds its earlier, smaller buffers.
   */
  bufferBytes(
    info: ResourceInfo,
    { count, bytes }: Listed,
    encoding: Encoding,
    isGrowing: boolean,
  ): number {
    if (encoding === 'protobuf' && info.encoding === 'protobuf') return bytes;
    const eachBytes = this.#encoder.wireBytes(info, encoding, bytes / Math.max(1, count));
    let capacity = 1;
    while (capacity < count) capacity *= 2;
    return capacity * eachBytes * (isGrowing ? 2 : 1);
  }
}
