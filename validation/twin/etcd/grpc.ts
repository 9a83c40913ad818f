/** Calls etcd's gRPC API without a client library. Field numbers are those of its rpc.proto. */
import { readFileSync } from 'node:fs';
import { type ClientHttp2Session, type ClientHttp2Stream, connect, constants } from 'node:http2';

type Value = number | bigint | string | Buffer | Fields;
/** A protobuf message by field number. An array is a repeated field. */
export interface Fields {
  readonly [field: number]: Value | Value[];
}

function varint(value: number | bigint): Buffer {
  const bytes = [];
  let rest = BigInt(value);
  for (; rest > 127n; rest >>= 7n) bytes.push(Number(rest & 127n) | 128);
  return Buffer.from([...bytes, Number(rest)]);
}

function encode(message: string | Buffer | Fields): Buffer {
  if (Buffer.isBuffer(message)) return message;
  if (typeof message === 'string') return Buffer.from(message);
  const parts = Object.entries(message).flatMap(([field, values]) =>
    [values].flat().flatMap((value: Value) => {
      const tag = Number(field) * 8;
      if (typeof value === 'number' || typeof value === 'bigint') return [tag, value].map(varint);
      const bytes = encode(value);
      return [varint(tag + 2), varint(bytes.length), bytes];
    }),
  );
  return Buffer.concat(parts);
}

export class Reply {
  readonly integers: bigint[] = [];
  readonly parts: Buffer[][] = [];

  constructor(bytes: Buffer = Buffer.alloc(0)) {
    let at = 0;
    const next = (): bigint => {
      const byte = BigInt(bytes[at++]);
      return byte < 128n ? byte : byte - 128n + 128n * next();
    };
    while (at < bytes.length) {
      const [tag, value] = [Number(next()), next()];
      if (tag % 8 === 0) this.integers[tag >> 3] = value;
      else {
        this.parts[tag >> 3] ??= [];
        this.parts[tag >> 3].push(bytes.subarray(at, at + Number(value)));
        at += Number(value);
      }
    }
  }

  number(field: number): number {
    return Number(this.integers[field] ?? 0);
  }

  list(field: number): Reply[] {
    return (this.parts[field] ?? []).map((part) => new Reply(part));
  }

  get revision(): number {
    return this.list(1)[0].number(3);
  }
}

export function dial(url: string): ClientHttp2Session {
  const files = url.startsWith('https') ? ['etcd.crt', 'etcd.key'] : [];
  const [cert, key] = files.map((file) => readFileSync(file));
  const tls = { ca: cert, cert, key, servername: 'etcd' };
  const settings = { initialWindowSize: 1 << 24 };
  const session = connect(url, { ...tls, settings, maxSessionMemory: 4000 }).on('error', () => {});
  return session.on('connect', () => session.destroyed || session.setLocalWindowSize(1 << 26));
}

export function frame(message: Fields): Buffer {
  const bytes = Buffer.concat([Buffer.alloc(5), encode(message)]);
  bytes.writeUInt32BE(bytes.length - 5, 1);
  return bytes;
}

export function open(
  session: ClientHttp2Session,
  method: string,
  onReply: (reply: Reply) => void,
): ClientHttp2Stream {
  const headers = { ':method': 'POST', 'content-type': 'application/grpc' };
  const stream = session.request({ ...headers, ':path': `/etcdserverpb.${method}` });
  let head: Buffer | null = null;
  stream.on('readable', () => {
    for (head ??= stream.read(5); head?.length === 5; head = stream.read(5)) {
      const length = head.readUInt32BE(1);
      const body = length === 0 ? Buffer.alloc(0) : stream.read(length);
      if (body?.length !== length) return;
      onReply(new Reply(body));
    }
  });
  return stream.on('error', () => {});
}

/** Rejects with etcd's message, 'timeout' or 'reset'. */
export function call(
  session: ClientHttp2Session,
  method: string,
  message: Fields,
  timeoutMs = Infinity,
): Promise<Reply> {
  return new Promise((resolve, reject) => {
    const stream = open(session, method, resolve);
    const fail = (reason: unknown) => reason && reject(new Error(String(reason)));
    const cancel = () => {
      fail('timeout');
      stream.close(constants.NGHTTP2_CANCEL);
    };
    const timer = timeoutMs < Infinity ? setTimeout(cancel, Math.max(1, timeoutMs)) : undefined;
    stream.on('response', (headers) => fail(headers['grpc-message']));
    stream.on('trailers', (headers) => fail(headers['grpc-message']));
    stream.on('close', () => {
      clearTimeout(timer);
      fail('reset');
    });
    stream.end(frame(message));
  });
}

/** A transaction of puts. */
export function putAll(keys: readonly string[], value: Buffer, lease = 0n): Fields {
  return { 2: keys.map((key) => ({ 2: { 1: key, 2: value, 3: lease } })) };
}
