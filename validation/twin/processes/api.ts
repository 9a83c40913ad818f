/** A minimal Kubernetes API client: one HTTP/2 connection to loopback, which it reopens. */
import { once } from 'node:events';
import { type ClientHttp2Session, connect, constants } from 'node:http2';
import { createInterface } from 'node:readline';
import { text as textOf } from 'node:stream/consumers';
import { setTimeout as sleep } from 'node:timers/promises';

export const JSON_TYPE = 'application/json';
const PROTOBUF = 'application/vnd.kubernetes.protobuf,application/json';

export interface ApiResponse {
  /** 0 if the connection failed. */
  code: number;
  text: string;
}

/** The flow-control window of Go's client, so that the server does not wait for this one. */
export const GO_WINDOWS = { settings: { initialWindowSize: 1 << 22 }, maxSessionMemory: 1000 };
type Connection = Partial<typeof GO_WINDOWS & { cert: Buffer; key: Buffer }>;

export class StatusError extends Error {
  code = 0;
  retryAfterS = 0;
}

export class Api {
  /** Set by `close`. */
  isClosed = false;
  #open: ClientHttp2Session;
  readonly #connect: () => ClientHttp2Session;
  readonly #authorization: string | undefined;

  constructor(port: number, ca: Buffer, token?: string, options: Connection = {}) {
    this.#connect = () =>
      connect(`https://127.0.0.1:${port}`, { ca, ...options }, (session) => {
        if (options.settings && !session.destroyed) session.setLocalWindowSize(1 << 30);
      }).on('error', () => {});
    this.#open = this.#connect();
    this.#authorization = token && `Bearer ${token}`;
  }

  get #session(): ClientHttp2Session {
    if (this.#open.destroyed || this.#open.closed) this.#open = this.#connect();
    return this.#open;
  }

  #headers(method: string, path: string) {
    const type = method === 'PATCH' ? 'application/merge-patch+json' : JSON_TYPE;
    const authorization = this.#authorization;
    return { ':method': method, ':path': path, 'content-type': type, authorization };
  }

  /** Returns the stream of a successful response. Any other status throws a StatusError. */
  async open(method: string, path: string, headers = {}, body?: string | Buffer) {
    // By default, Node.js sends no body with a DELETE.
    const options = { endStream: body === undefined };
    const stream = this.#session.request({ ...this.#headers(method, path), ...headers }, options);
    if (stream.writable) stream.end(body);
    stream.on('error', () => {});
    const [received = {}] = await Promise.race([once(stream, 'response'), once(stream, 'close')]);
    const code = received[':status'];
    if (code < 300) return stream;
    const error = new StatusError(`${method} ${path}: ${code} ${await textOf(stream)}`);
    throw Object.assign(error, { code, retryAfterS: Number(received['retry-after'] ?? 0) });
  }

  /** Sends and returns JSON. */
  async call<T>(method: string, path: string, body?: object, headers = {}): Promise<T> {
    return JSON.parse(await textOf(await this.open(method, path, headers, JSON.stringify(body))));
  }

  /** Sends a GET, discards the response and returns its size. */
  async skim(path: string, headers = {}): Promise<number> {
    let bytes = 0;
    for await (const chunk of await this.open('GET', path, headers)) bytes += chunk.length;
    return bytes;
  }

  send(method: string, path: string, body?: object, accept = PROTOBUF): Promise<ApiResponse> {
    if (this.isClosed) return Promise.resolve({ code: 0, text: '' });
    return new Promise((resolve) => {
      const response = { code: 0, text: '' };
      this.#session
        .request({ ...this.#headers(method, path), accept }, { endStream: false })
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
        .request({
          ':path': `${path}${path.includes('?') ? '&' : '?'}${query}`,
          accept,
          authorization: this.#authorization,
        })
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
