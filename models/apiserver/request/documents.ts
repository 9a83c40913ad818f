/**
 * Computes the size and CPU time of the documents that a server has in memory: metrics, discovery
 * and OpenAPI. They grow with the installed CRDs.
 *
 * Source: validation/operators/calls.md.
 *
 * Not modelled: ETags, with which a client skips an unchanged document; requests that wait while
 * another one builds OpenAPI v2.
 */
import type { ApiCall } from '../../../spec/objects/index.ts';
import type { ApiServerScenario } from '../../../spec/scenario/index.ts';

const METRICS = { lineBytes: 130, linesPerVersion: 120 } as const;
const DISCOVERY = { bytes: 17_600, bytesPerVersion: 430 } as const;
const OPENAPI_V2 = { bytes: 1_840_000, bytesPerSchemaByte: 1.07 } as const;
/** A client fetches one API group: apps/v1 or, if that is larger, an assumed five CRDs. */
const OPENAPI_V3 = { bytes: 666_000, crdsPerGroup: 5 } as const;

export interface Document {
  readonly bytes: number;
  /** CPU time to produce it. */
  readonly ns: number;
  /** Whether it is sent as it is, without the compression of API responses. */
  readonly isFinal: boolean;
}

const NO_DOCUMENT: Document = { bytes: 0, ns: 0, isFinal: true };

export class Documents {
  readonly #get: (name: string) => number;
  /** Its `crds` change when CRD objects are established or deleted. */
  scenario: ApiServerScenario;
  #hasOpenApi = true;

  constructor(get: (name: string) => number, scenario: ApiServerScenario) {
    this.#get = get;
    this.scenario = scenario;
  }

  /** Called when the process starts. A preloaded server has already built OpenAPI v2. */
  reset(preloaded: boolean): void {
    this.#hasOpenApi = preloaded;
  }

  serve({ subresource, documentBytes }: ApiCall): Document {
    const get = this.#get;
    const { crds, metricsLines } = this.scenario;
    const versions = crds?.versions ?? 0;
    const schemaBytes = crds?.schemaBytes ?? 0;
    switch (subresource) {
      case 'metrics': {
        const lines = metricsLines ?? get('metricsLines') + versions * METRICS.linesPerVersion;
        const bytes = documentBytes ?? lines * METRICS.lineBytes;
        return { bytes, ns: (bytes / METRICS.lineBytes) * get('metricsLineNs'), isFinal: false };
      }
      case 'discovery': {
        const bytes = documentBytes ?? DISCOVERY.bytes + versions * DISCOVERY.bytesPerVersion;
        return { bytes, ns: bytes * get('discoveryByteNs'), isFinal: false };
      }
      case 'openapi-v2':
        return this.#openApiV2(
          documentBytes ?? OPENAPI_V2.bytes + schemaBytes * OPENAPI_V2.bytesPerSchemaByte,
        );
      case 'openapi-v3': {
        const ofCrds = Math.round(schemaBytes / Math.max(1, versions / OPENAPI_V3.crdsPerGroup));
        return { bytes: documentBytes ?? Math.max(OPENAPI_V3.bytes, ofCrds), ns: 0, isFinal: true };
      }
      default:
        return NO_DOCUMENT;
    }
  }

  /** The first request builds the built-in part. The CRDs' part is in their start-up cost. */
  #openApiV2(bytes: number): Document {
    const get = this.#get;
    const buildNs = this.#hasOpenApi ? 0 : get('openApiBuildNs');
    this.#hasOpenApi = true;
    const ns = buildNs + bytes * get('openApiGzipByteNs');
    return { bytes: Math.ceil(bytes * get('gzipRatio')), ns, isFinal: true };
  }
}
