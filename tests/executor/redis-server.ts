/** Starts a private Redis on a free port, if Debian's redis-server is installed. */
import * as assert from 'node:assert/strict';
import { type ChildProcess, execFileSync, spawn } from 'node:child_process';
import { once } from 'node:events';
import { existsSync, rmSync } from 'node:fs';
import { createServer } from 'node:net';
import { join } from 'node:path';
import { Redis } from 'ioredis';
import type { Test } from 'uvu';

/** Set REDIS_SERVER to use another binary. */
const REDIS_SERVER = process.env.REDIS_SERVER ?? '/usr/bin/redis-server';
const OPENSSL = '/usr/bin/openssl';
const HOW_TO_INSTALL = 'apt-get install -y redis-server openssl';
export const hasRedis = existsSync(REDIS_SERVER) && existsSync(OPENSSL);

/** Writes a self-signed certificate for localhost to `cert.pem` and `key.pem`. */
export function makeCertificate(folder: string): void {
  const key = ['-newkey', 'ec', '-pkeyopt', 'ec_paramgen_curve:prime256v1', '-nodes'];
  const names = ['-subj', '/CN=localhost', '-addext', 'subjectAltName=IP:127.0.0.1'];
  const files = ['-keyout', 'key.pem', '-out', 'cert.pem'];
  execFileSync(OPENSSL, ['req', '-x509', '-days', '2', ...key, ...names, ...files], {
    cwd: folder,
    stdio: 'ignore',
  });
}

async function freePort(): Promise<number> {
  const server = createServer().listen(0, '127.0.0.1');
  await once(server, 'listening');
  const address = server.address();
  server.close();
  await once(server, 'close');
  if (address === null || typeof address === 'string') throw new Error('no port');
  return address.port;
}

type Body = (redis: RedisServer) => Promise<void>;

/** Returns a function that defines a test with its own Redis server, non-persistent by default. */
export function redisTests(test: Test, folder: string) {
  return (title: string, body: Body, ...options: string[]): void => {
    if (!hasRedis) {
      console.log(`skipped: ${title}\n  there is no ${REDIS_SERVER}: ${HOW_TO_INSTALL}`);
      test.skip(title, () => assert.fail());
      return;
    }
    test(title, async () => {
      const redis = await RedisServer.start(folder, ...options);
      try {
        await body(redis);
      } finally {
        await redis.remove();
      }
    });
  };
}

export class RedisServer {
  readonly #folder: string;
  readonly #options: readonly string[];
  readonly port: number;
  #process: ChildProcess | null = null;

  private constructor(folder: string, port: number, options: readonly string[]) {
    this.#folder = folder;
    this.port = port;
    this.#options = options;
  }

  /** Persists data only with `--appendonly yes`. The option `PORT` is replaced by the port. */
  static async start(folder: string, ...options: string[]): Promise<RedisServer> {
    const server = new RedisServer(folder, await freePort(), options);
    await server.start();
    return server;
  }

  get url(): string {
    return `redis://127.0.0.1:${this.port}`;
  }

  async start(): Promise<void> {
    const argv = ['--port', `${this.port}`, '--bind', '127.0.0.1', '--dir', this.#folder];
    const policy = ['--save', '', '--maxmemory-policy', 'noeviction'];
    const options = this.#options.map((word) => (word === 'PORT' ? `${this.port}` : word));
    this.#process = spawn(REDIS_SERVER, [...argv, ...policy, ...options]);
    for await (const data of this.#process.stdout!) {
      if (String(data).includes('Ready to accept connections')) return;
    }
    throw new Error(`${REDIS_SERVER} ended at once`);
  }

  /** Kills the server without a clean shutdown. */
  async kill(): Promise<void> {
    const running = this.#process;
    this.#process = null;
    if (running === null) return;
    running.kill('SIGKILL');
    await once(running, 'close');
  }

  async remove(): Promise<void> {
    await this.kill();
    rmSync(join(this.#folder, 'appendonlydir'), { recursive: true, force: true });
  }

  /** Returns all keys, sorted. */
  async keys(): Promise<string[]> {
    const redis = new Redis(this.port, '127.0.0.1');
    const keys = await redis.keys('*');
    redis.disconnect();
    return keys.sort();
  }
}
