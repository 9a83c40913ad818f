/** A minimal Kubernetes API client: one HTTP/2 connection to loopback, which it reopens. */
import { type ClientHttp2Session, connect, constants } from 'node:http2';
import { createInterface } from 'node:readline';
import { setTimeout as sleep } from 'node:timers/promises';

export const JSON_TYPE = 'application/json';
const PROTOBUF = 'application/vnd.kubernetes.protobuf,application/json';

export interface ApiResponse {
  /** 0 if the connection failed. */
  code: number;
  text: string;
}

export class Api {
  /** Set by `close`. */
  isClosed = false;
  #open: ClientHttp2Session;
  readonly #connect: () => ClientHttp2Session;
  readonly #authorization: string;

  constructor(port: number, ca: Buffer, token: string) {
    this.#connect = () => connect(`https://127.0.0.1:${port}`, { ca }).on('error', () => {});
    this.#open = this.#connect();
    this.#authorization = `Bearer ${token}`;
  }

  get #session(): ClientHttp2Session {
    if (this.#open.destroyed || this.#open.closed) this.#open = this.#connect();
    return this.#open;
  }

  send(method: string, path: string, body?: object, accept = PROTOBUF): Promise<ApiResponse> {
    if (this.isClosed) return Promise.resolve({ code: 0, text: '' });
    const type = method === 'PATCH' ? 'application/merge-patch+json' : JSON_TYPE;
    const headers = { ':method': method, ':path': path, 'content-type': type, accept };
    return new Promise((resolve) => {
      const response = { code: 0, text: '' };
      this.#session
        .request({ ...headers, authorization: this.#authorization }, { endStream: false })
        .on('response', (received) => {
          response.code = Number(received[':status']);
        })
        .on('data', (chunk) => {
          response.text += chunk;
        })
        .on('error', () => {})
        .on('close', () => resolve(this.#open.destroyed ? { code: 0, text: '' } : response))
        .end(JSON.stringify(body));
    });
  }

  /** Repeats a request every second while the server is unavailable or still starting. */
  async insist(method: string, path: string, body?: () => object): Promise<ApiResponse> {
    for (;;) {
      const response = await this.send(method, path, body?.());
      const isTransient = [0, 403, 429].includes(response.code) || response.code >= 500;
      if (!isTransient || this.isClosed) return response;
      await sleep(1000, null, { ref: false });
    }
  }

  async list<T>(path: string): Promise<T[]> {
    const { code, text } = await this.send('GET', path, undefined, JSON_TYPE);
    if (code !== 200) throw new Error(`GET ${path}: ${code} ${text}`);
    return JSON.parse(text).items;
  }

  async create(path: string, object: object): Promise<void> {
    const { code, text } = await this.send('POST', path, object, JSON_TYPE);
    if (code !== 201) throw new Error(`POST ${path}: ${code} ${text}`);
  }

  /**
   * Watches until the returned function is called, and reopens a watch that the server ends.
   * Without `onEvent` the events come as protobuf and are discarded.
   */
  watch<T>(path: string, selector = '', onEvent?: (type: string, object: T) => void): () => void {
    const query = `watch=1&resourceVersion=0&allowWatchBookmarks=true&fieldSelector=${selector}`;
    const accept = onEvent === undefined ? PROTOBUF : JSON_TYPE;
    let close = (): void => {};
    let stopped = false;
    const open = (): void => {
      if (stopped || this.isClosed) return;
      const stream = this.#session
        .request({ ':path': `${path}?${query}`, accept, authorization: this.#authorization })
        .on('error', () => {})
        .on('close', () => setTimeout(open, 1000).unref());
      close = () => stream.close(constants.NGHTTP2_CANCEL);
      if (onEvent === undefined) return void stream.resume();
      createInterface(stream)
        .on('error', () => {})
        .on('line', (line) => {
          if (!/^\{"type":"(ADDED|MODIFIED|DELETED)"/.test(line) || this.#open.destroyed) return;
          const { type, object } = JSON.parse(line);
          onEvent(type, object);
        });
    };
    open();
    return () => {
      stopped = true;
      close();
    };
  }

  close(): void {
    this.isClosed = true;
    this.#open.destroy();
  }
}
