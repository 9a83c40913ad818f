/**
 * Computes the CPU time and wire size of encoding objects for a client (kubernetes/apimachinery
 * pkg/runtime/serializer, apiserver pkg/endpoints/handlers/response.go).
 *
 * The cost depends on the number of fields; long strings add little. A built-in object is a struct,
 * walked by generated code for protobuf and by reflection for JSON. A custom resource consists of
 * maps, whose keys are sorted. A Table row is the object's metadata as JSON, including
 * managedFields.
 *
 * Source: validation/api-server.
 *
 * Not modelled: CBOR, YAML, base64 encoding of Secrets in JSON, Table cells.
 */
import type { Constants } from '../../../engine/core/index.ts';
import {
  type Encoding,
  fieldBytes,
  METADATA_BYTES,
  type ResourceInfo,
} from '../../../spec/objects/index.ts';

/** Stored size of the smallest pod. The per-struct cost is scaled down for smaller objects. */
const STRUCT_BYTES = 1300;
/** Share of a built-in object's fields that is managedFields and other metadata. */
const METADATA_SHARE = 0.5;

/** In all methods, `bytes` is the stored size of one object. */
export class Encoder {
  readonly #structNs: number;
  readonly #fieldByteNs: number;
  readonly #flushByteNs: number;
  readonly #textByteNs: number;
  readonly #customByteNs: number;
  readonly #jsonRatio: number;
  readonly #jsonSizeRatio: number;
  readonly #jsonEventByteNs: number;

  constructor(constants: Constants) {
    const get = (name: string) => constants.get(`apiserver.${name}`);
    this.#structNs = get('encodeNs');
    this.#fieldByteNs = get('encodeByteNs');
    this.#flushByteNs = get('listFlushByteNs');
    this.#textByteNs = get('encodeTextByteNs');
    this.#customByteNs = get('customEncodeByteNs');
    this.#jsonRatio = get('jsonEncodeRatio');
    this.#jsonSizeRatio = get('jsonSizeRatio');
    this.#jsonEventByteNs = get('jsonEventByteNs');
  }

  /** CPU time to encode one object of a response, including garbage collection. */
  objectNs(info: ResourceInfo, encoding: Encoding, bytes: number): number {
    const shown = shownBytes(info, encoding, bytes);
    const fields = fieldBytes(info, shown);
    const structNs = this.#structNs * Math.min(1, fields / STRUCT_BYTES);
    if (info.encoding === 'json') return structNs * this.#jsonRatio + shown * this.#customByteNs;
    const ns = structNs + fields * this.#fieldByteNs + (shown - fields) * this.#textByteNs;
    return encoding === 'protobuf' ? ns : ns * this.#jsonRatio;
  }

  /**
   * The same in a list that is compressed or buffered. The measured costs are of streamed lists,
   * which hand every 4 KiB to the connection's goroutine. Only built-in kinds were profiled.
   */
  unflushedNs(info: ResourceInfo, encoding: Encoding, bytes: number): number {
    const ns = this.objectNs(info, encoding, bytes);
    if (info.encoding === 'json' || encoding === 'table') return ns;
    return Math.max(0, ns - fieldBytes(info, bytes) * this.#flushByteNs);
  }

  /** CPU time to encode a watch event. JSON is scanned again when embedded (`json.RawMessage`). */
  eventNs(info: ResourceInfo, encoding: Encoding, bytes: number): number {
    const ns = this.objectNs(info, encoding, bytes);
    if (encoding === 'protobuf' && info.encoding === 'protobuf') return ns;
    return ns + this.wireBytes(info, encoding, bytes) * this.#jsonEventByteNs;
  }

  /** Encoded size before compression. */
  wireBytes(info: ResourceInfo, encoding: Encoding, bytes: number): number {
    if (encoding === 'protobuf') return bytes;
    const shown = shownBytes(info, encoding, bytes);
    if (info.encoding === 'json') return shown;
    return shown + Math.round(fieldBytes(info, shown) * (this.#jsonSizeRatio - 1));
  }
}

function shownBytes(info: ResourceInfo, encoding: Encoding, bytes: number): number {
  if (encoding !== 'table') return bytes;
  // Lists in custom resources are usually atomic, so managedFields omits their items.
  const managed = info.encoding === 'json' ? 0 : fieldBytes(info, bytes) * METADATA_SHARE;
  return Math.min(bytes, Math.max(METADATA_BYTES, Math.round(managed)));
}
