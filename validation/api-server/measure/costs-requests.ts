/** The requests that costs.ts repeats. */
import { constants } from 'node:http2';
import { buffer } from 'node:stream/consumers';
import type { Repeated } from '../../measure/loads.ts';
import { PORT } from '../../measure/planes.ts';
import type { DataRow } from '../../measure/rows.ts';
import { Api, GO_WINDOWS, JSON_TYPE } from '../../twin/processes/api.ts';
import type { ControlPlane } from '../../twin/processes/control-plane.ts';
import { AGENT, BODIES, PROTOBUF, padded } from './bodies.ts';

const TOKEN = '/api/v1/namespaces/costs/serviceaccounts/default/token';
const CACHED = 'resourceVersion=0';
const NONE = 'labelSelector=app%3Dnone';
export const MEDIA_TYPES: Readonly<Record<string, string>> = {
  protobuf: PROTOBUF,
  json: JSON_TYPE,
  table: 'application/json;as=Table;v=v1;g=meta.k8s.io',
};

let turns = 0;
/** A unique string of fixed length. */
export const turn = (): string => `turn-${padded(++turns, 9)}`;
export const isCustom = ({ kind }: DataRow): boolean => kind === 'report' || kind === 'route';
/** v1 is stored, so v2 calls the conversion webhook. */
const versionOf = (row: DataRow) => `example.com/${row.with === 'conversion' ? 'v2' : 'v1'}`;

export function pathOf(row: DataRow): string {
  if (isCustom(row)) return `/apis/${versionOf(row)}/namespaces/costs/reports`;
  if (row.kind === 'node') return '/api/v1/nodes';
  return `/api/v1/namespaces/costs/${row.kind.replace('running ', '')}s`;
}

export function objectOf(row: DataRow, name: string): object {
  const labels = { app: 'load', 'pod-template-hash': '6d4cf56db6' };
  const type = isCustom(row) ? { apiVersion: versionOf(row), kind: 'Report' } : {};
  const metadata = { name, annotations: { n: turn() }, labels };
  return { ...type, metadata, ...BODIES[row.kind](Number(row.fill)) };
}

/** The path of a watch from now on. */
export async function watchPath(api: Api, path: string): Promise<string> {
  const list = await api.call<{ metadata: { resourceVersion: string } }>('GET', `${path}?${NONE}`);
  return `${path}?watch=1&resourceVersion=${list.metadata.resourceVersion}`;
}

/** Reads a WatchList up to the bookmark at its end, which can span two chunks. */
async function streamed(api: Api, path: string, headers: object): Promise<number> {
  const end = 'k8s.io/initial-events-end';
  const query = 'sendInitialEvents=true&allowWatchBookmarks=true&resourceVersionMatch=NotOlderThan';
  let [bytes, recent] = [0, Buffer.alloc(0)];
  for await (const chunk of await api.open('GET', `${path}?watch=1&${query}`, headers)) {
    bytes += chunk.length;
    recent = Buffer.concat([recent.subarray(-end.length), chunk]);
    if (recent.includes(end)) return bytes;
  }
  throw new Error(`the WatchList ended early: ${recent}`);
}

/** The request of client number `i`, which has its own object. */
export async function requestOf(plane: ControlPlane, api: Api, row: DataRow, i: number) {
  const [all, accept] = [pathOf(row), MEDIA_TYPES[row.encoding]];
  const one = `${all}/o-${i}`;
  const headers = { ...AGENT, accept, 'accept-encoding': row.gzip === 'yes' ? 'gzip' : undefined };
  const write = async (method: string, path: string, body: object) =>
    (await buffer(await api.open(method, path, headers, JSON.stringify(body)))).length;
  let current = await buffer(await api.open('GET', one, headers));
  const watch = row.verb === 'open' ? await watchPath(api, all) : '';
  const bearer = row.verb === 'bearer' ? await serviceAccount(plane, api) : api;
  const requests: Record<string, Repeated> = {
    get: () => api.skim(one, headers),
    get0: () => api.skim(`${one}?${CACHED}`, headers),
    bearer: () => bearer.skim(`${one}?${CACHED}`, headers),
    list0: () => api.skim(`${all}?${CACHED}`, headers),
    none0: () => api.skim(`${all}?${CACHED}&${NONE}`, headers),
    page: () => api.skim(`${all}?limit=500`, headers),
    metrics: () => api.skim('/metrics', headers),
    stream: () => streamed(api, all, headers),
    create: () => write('POST', all, objectOf(row, turn())),
    token: () => write('POST', TOKEN, {}),
    patch: () => write('PATCH', one, { metadata: { annotations: { n: turn() } } }),
    // Edits the encoded object, so the request has the response's encoding.
    update: async () => {
      current.write(turn(), current.indexOf('turn-'));
      const typed = { ...headers, 'content-type': accept };
      current = await buffer(await api.open('PUT', one, typed, current));
      return current.length;
    },
    dial: () => {
      const own = plane.client('admin');
      return own.skim(`${one}?${CACHED}`, headers).finally(() => own.close());
    },
    open: async () => {
      (await api.open('GET', watch, headers)).resume().close(constants.NGHTTP2_CANCEL);
      return 0;
    },
  };
  return requests[row.verb];
}

async function serviceAccount(plane: ControlPlane, api: Api): Promise<Api> {
  const { status } = await api.call<{ status: { token: string } }>('POST', TOKEN, {});
  return new Api(PORT, plane.tls.cert, status.token, GO_WINDOWS);
}
