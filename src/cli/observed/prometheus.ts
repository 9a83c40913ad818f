/**
 * Fetches raw etcd and Kubernetes metrics for a time range from the Prometheus HTTP API.
 * https://prometheus.io/docs/prometheus/latest/querying/api/
 */
import { setTimeout as sleep } from 'node:timers/promises';
import { DATA_BYTES_MAX, readTextFile, UserError } from '../../host/index.ts';
import { isKnownMetric } from '../../import/index.ts';
import { queryOf, type ResultSeries, seriesOf } from './queries.ts';

export interface RangeOptions {
  /** Start of the time range, in Unix seconds. */
  readonly from: number;
  readonly to: number;
  /** Query resolution, in seconds. */
  readonly step: number;
  /** Matchers of every query, such as `cluster="prod"`. */
  readonly matchers: readonly string[];
  readonly tokenFile?: string;
  /** The Mimir, Cortex or Thanos tenant. */
  readonly tenant?: string;
}

const TIMEOUT_MS = 60_000;
const QUERIES_AT_ONCE = 4;
/** HTTP status codes that are retried, and the wait before each retry. */
const RETRIED = [429, 502, 503, 504];
const RETRY_WAITS_MS = [500, 1000, 2000, 4000];
const RETRY_AFTER_MS_MAX = 30_000;
const ASK_FOR_LESS =
  'Query less data: --last 30m, a longer --step, or one cluster with --label cluster=NAME.';
const TOKEN_BYTES_MAX = 65_536;

/** Fetches all known metrics as a JSON array of responses. `onProgress` gets the fraction done. */
export async function fetchRange(
  address: string,
  options: RangeOptions,
  onProgress: (fraction: number) => void,
): Promise<string> {
  const server = new Server(address, options);
  const { from, to, step, matchers } = options;
  const names = await server.list('label/__name__/values');
  const all = Array.isArray(names.data) ? names.data : [];
  const wanted = all.filter((name) => /^[\w:]+$/.test(name) && isKnownMetric(name));
  if (wanted.length === 0) {
    throw new UserError({
      code: 'WT8056',
      message: `${server.shown} has no etcd or Kubernetes metrics in this time range`,
      path: server.shown,
      hint:
        `It has ${all.length} other metrics. Set the time range with --last 1h, or --from ` +
        'and --to.',
    });
  }
  const answers: string[] = [];
  let chars = 0;
  for (let i = 0; i < wanted.length; i += QUERIES_AT_ONCE) {
    onProgress(i / wanted.length);
    const batch = wanted.slice(i, i + QUERIES_AT_ONCE).map(async (name) => {
      const query = queryOf(name, matchers, step);
      const form = { query, start: `${from}`, end: `${to}`, step: `${step}` };
      const { data, ...answer } = await server.post<Matrix>('api/v1/query_range', form);
      const result = seriesOf(name, data?.result ?? [], step);
      const warnings = [...(names.warnings ?? []), ...(answer.warnings ?? [])];
      return JSON.stringify({ ...answer, warnings, data: { ...data, result } });
    });
    for (const answer of await Promise.all(batch))
      chars += answers[answers.push(answer) - 1].length;
    if (chars > DATA_BYTES_MAX) throw tooMuch(server.shown);
  }
  return `[${answers.join(',')}]`;
}

/** One label set per value of the `wanted` labels, or per existing label if they have none. */
export async function fetchLabels(
  address: string,
  options: RangeOptions,
  wanted: readonly string[],
): Promise<Record<string, string>[]> {
  const server = new Server(address, options);
  const listed = async (path: string): Promise<readonly string[]> => {
    const { data } = await server.list(path);
    return Array.isArray(data) ? data : [];
  };
  const found: Record<string, string>[] = [];
  for (const name of wanted) {
    const values = await listed(`label/${encodeURIComponent(name)}/values`);
    for (const value of values) found.push({ [name]: value });
    if (values.length === 0)
      for (const other of await listed('labels')) found.push({ [other]: '' });
  }
  return found;
}

function tooMuch(path: string): UserError {
  const message = `${path} returns more than ${DATA_BYTES_MAX / 1024 / 1024} MiB of metrics`;
  return new UserError({ code: 'WT8003', message, path, hint: ASK_FOR_LESS });
}

class Server {
  /** The server's URL for messages, without credentials. */
  readonly shown: string;
  readonly #base: URL;
  readonly #headers: Record<string, string> = {};
  readonly #options: RangeOptions;

  constructor(address: string, options: RangeOptions) {
    this.#options = options;
    const { url, user, password } = serverOf(address);
    url.search = '';
    url.hash = '';
    // Reduce an API or web UI URL to the server's base URL.
    url.pathname = `${url.pathname.replace(/\/(api\/v1\/.*|graph|query|targets)?$/, '')}/`;
    this.#base = url;
    this.shown = url.href.replace(/\/$/, '');
    const authorization = authorizationOf(user, password, options.tokenFile);
    if (authorization !== '') this.#headers.Authorization = authorization;
    if (options.tenant !== undefined) {
      this.#headers['X-Scope-OrgID'] = options.tenant;
      this.#headers['THANOS-TENANT'] = options.tenant;
    }
  }

  list(path: string): Promise<ApiAnswer<readonly string[]>> {
    const { from, to } = this.#options;
    return this.post(`api/v1/${path}`, null, `?start=${from}&end=${to}`);
  }

  /** Sends a POST with retries, or a GET if `form` is null. */
  async post<Data>(
    path: string,
    form: Record<string, string> | null,
    query = '',
  ): Promise<ApiAnswer<Data>> {
    for (let attempt = 0; ; attempt++) {
      let response: Response;
      let text: string;
      try {
        response = await fetch(new URL(path + query, this.#base), {
          method: form === null ? 'GET' : 'POST',
          headers: this.#headers,
          ...(form === null ? {} : { body: new URLSearchParams(form) }),
          signal: AbortSignal.timeout(TIMEOUT_MS),
        });
        text = await response.text();
      } catch (error) {
        throw this.#unreachable(error);
      }
      const answer = answerOf<Data>(text);
      if (response.ok && answer?.status === 'success') return answer;
      if (!RETRIED.includes(response.status) || attempt === RETRY_WAITS_MS.length) {
        throw this.#refused(response.status, answer?.error ?? '');
      }
      const askedMs = Number(response.headers.get('retry-after') ?? Number.NaN) * 1000;
      await sleep(askedMs >= 0 ? Math.min(askedMs, RETRY_AFTER_MS_MAX) : RETRY_WAITS_MS[attempt]);
    }
  }

  #unreachable(error: unknown): UserError {
    const { cause, name, message } = error as Error & { cause?: { message?: string } };
    const why = name === 'TimeoutError' ? `no response within ${TIMEOUT_MS / 1000} s` : message;
    return new UserError({
      code: 'WT8050',
      message: `cannot reach ${this.shown}: ${cause?.message || why}`,
      path: this.shown,
      hint:
        'Try the address in a browser. For a private certificate authority, set ' +
        'NODE_EXTRA_CA_CERTS=ca.pem.',
    });
  }

  #refused(status: number, error: string): UserError {
    const denied = status === 401 || status === 403;
    return new UserError({
      code: 'WT8057',
      message: `${this.shown} returned ${status}${error === '' ? ' and the body is not a Prometheus response' : `: ${error}`}`,
      path: this.shown,
      hint: denied
        ? 'For a token, use --token-file FILE or WAVETANK_PROMETHEUS_TOKEN. For a password, ' +
          'set WAVETANK_PROMETHEUS_USER and _PASSWORD. For a Mimir or Thanos tenant, use ' +
          '--tenant NAME.'
        : error === '' && !RETRIED.includes(status)
          ? "Pass the server's base URL, such as http://prometheus:9090, including any path " +
            'prefix.'
          : ASK_FOR_LESS,
    });
  }
}

interface Matrix {
  readonly result?: readonly ResultSeries[];
}

interface ApiAnswer<Data> {
  readonly data?: Data;
  readonly warnings?: readonly string[];
  readonly status?: string;
  readonly error?: string;
}

function answerOf<Data>(text: string): ApiAnswer<Data> | null {
  try {
    return JSON.parse(text);
  } catch {
    return null;
  }
}

interface ServerAddress {
  /** The URL without credentials. */
  readonly url: URL;
  readonly user: string;
  readonly password: string;
}

function serverOf(address: string): ServerAddress {
  try {
    const url = new URL(address);
    const [user, password] = [url.username, url.password].map(decodeURIComponent);
    url.username = '';
    url.password = '';
    return { url, user, password };
  } catch {
    // Do not print the invalid URL, because it may contain a password.
    throw new UserError({
      code: 'WT8058',
      message: 'the Prometheus address is not a valid URL',
      path: '',
      hint:
        'Example: http://prometheus:9090. If the password has special characters, set ' +
        'WAVETANK_PROMETHEUS_PASSWORD and WAVETANK_PROMETHEUS_USER instead.',
    });
  }
}

/** Returns the URL without credentials, for display. */
export function shownAddress(address: string): string {
  return serverOf(address).url.href.replace(/\/$/, '');
}

/** Rejects a token that is not printable ASCII, because fetch's own error would print it. */
function checkToken(token: string, from: string): void {
  if (/^[\x21-\x7e]+$/.test(token)) return;
  throw new UserError({
    code: 'WT8059',
    message: `${from} is not a valid token: it contains spaces, several lines or non-ASCII characters`,
    path: from,
    hint: 'Give the token alone, without the "Bearer" prefix.',
  });
}

/** Builds the Authorization header from the token file, else the environment, else the URL. */
function authorizationOf(user: string, password: string, tokenFile: string | undefined): string {
  const { env } = process;
  const options = { bytesMax: TOKEN_BYTES_MAX, what: 'token' };
  const token =
    tokenFile === undefined
      ? (env.WAVETANK_PROMETHEUS_TOKEN ?? '')
      : readTextFile(tokenFile, options).trim();
  if (token !== '') {
    checkToken(token, tokenFile ?? 'WAVETANK_PROMETHEUS_TOKEN');
    return `Bearer ${token}`;
  }
  const name = env.WAVETANK_PROMETHEUS_USER ?? user;
  const secret = env.WAVETANK_PROMETHEUS_PASSWORD ?? password;
  if (name === '') return '';
  return `Basic ${Buffer.from(`${name}:${secret}`).toString('base64')}`;
}
