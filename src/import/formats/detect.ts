/** Detects what a file is from its first text, for every command. The file name is ignored. */

import { shellWord } from '../../../engine/core/index.ts';
import { jsonStart, plainText } from '../../scenario/syntax/saved-text.ts';
import { looksLikeCsv } from '../disk/csv-latencies.ts';
import { FIO_JSON } from '../disk/fio-json.ts';
import { looksLikeFioLog } from '../disk/fio-log.ts';
import { FIO_COMMAND } from '../disk/fio-review.ts';
import { looksLikeCheckPerf } from '../pasted/check-perf.ts';
import { looksLikeEndpointHealth } from '../pasted/endpoint-health.ts';
import { looksLikeAlarmList } from '../pasted/endpoint-status.ts';
import { isOfEtcd } from '../pasted/etcd-log-lines.ts';
import { looksLikeEtcdPerf } from '../pasted/etcd-perf.ts';
import { unescaped } from '../pasted/log-wrapping.ts';
import { looksLikeMtr } from '../pasted/mtr.ts';
import { isOnlyPeerHistogram } from '../pasted/peer-histogram.ts';
import { looksLikePing } from '../pasted/ping-lines.ts';
import { withoutQuotation } from '../pasted/records.ts';
import { looksLikeEndpointStatus, looksLikeTalosStatus } from '../pasted/status-lines.ts';
import { SCRAPE } from '../text/prometheus-text.ts';

export const RENDER_HINT = 'Render it first: helm template CHART > manifests.yaml';
const CALIBRATE = 'To judge the disk: wavetank calibrate FILE';
const IMPORT = 'To build a scenario from it: wavetank import FILE';
const MEASURE_FSYNCS = `Calibrate from two scrapes of etcd’s /metrics, or run: ${FIO_COMMAND}`;
const DUMP = 'kubectl get nodes,pods -A -o json > dump.json';

/** What each kind is called, and what to do if a command cannot use it. */
const KINDS = {
  'fio-text': { is: 'fio’s text output', hint: CALIBRATE },
  'fio-json': { is: 'fio’s JSON output', hint: CALIBRATE },
  'fio-log': { is: 'a fio latency log', hint: CALIBRATE },
  'etcd-perf': { is: 'the summary of etcd-perf', hint: CALIBRATE },
  'etcd-log': { is: 'an etcd log', hint: CALIBRATE },
  prometheus: { is: '/metrics output', hint: IMPORT },
  'prometheus-query': { is: 'a Prometheus query response', hint: IMPORT },
  'endpoint-status': { is: 'the output of etcdctl endpoint status', hint: IMPORT },
  'talos-status': { is: 'the output of talosctl etcd status', hint: IMPORT },
  'endpoint-health': { is: 'the output of etcdctl endpoint health', hint: IMPORT },
  'member-list': { is: 'the output of etcdctl member list', hint: IMPORT },
  'alarm-list': { is: 'the output of etcdctl alarm list', hint: IMPORT },
  'check-perf': { is: 'the output of etcdctl check perf', hint: IMPORT },
  ping: { is: 'the output of ping', hint: IMPORT },
  mtr: { is: 'a report of mtr', hint: IMPORT },
  'peer-histogram': { is: 'etcd’s histogram of round trips to its peers', hint: IMPORT },
  csv: {
    is: 'a CSV',
    hint: 'For latencies: wavetank calibrate FILE. For a trace: wavetank replay FILE',
  },
  'audit-log': { is: 'an audit log', hint: 'wavetank replay FILE' },
  manifest: { is: 'a Kubernetes manifest or configuration', hint: IMPORT },
  wavetank: {
    is: 'a wavetank file',
    hint: 'For a scenario: wavetank run FILE. For a disk profile, add -s disk=FILE to a run.',
  },
  'https-error': {
    is: 'an etcd error: it requires https',
    hint: 'curl --cacert ca.crt --cert etcd.crt --key etcd.key https://127.0.0.1:2379/metrics',
  },
  'web-page': {
    is: 'a web page',
    hint: `A login page or a proxy answered. Save etcd’s /metrics again, or: ${DUMP}`,
  },
  'not-found': {
    is: 'a 404 page',
    hint: 'The path is /metrics, e.g. http://127.0.0.1:2379/metrics.',
  },
  'curl-error': {
    is: 'a curl error',
    hint: 'Check address, port and certificates; kubeadm serves etcd’s metrics on port 2381.',
  },
  'kubectl-error': {
    is: 'a kubectl error',
    hint: 'Run the command again; `2>` keeps its errors out of the file.',
  },
  'kubectl-message': {
    is: 'a kubectl message',
    hint: 'Remove the line; `2>` keeps such lines out of the file.',
  },
  'kubectl-table': { is: "kubectl's table output", hint: 'Add -o json.' },
  'kubectl-top': {
    is: 'the output of kubectl top: the use of whole nodes or pods at one moment',
    hint: `For CPU and memory: wavetank import --cluster. For nodes and pods: ${DUMP}`,
  },
  template: { is: 'a template', hint: RENDER_HINT },
  'etcd-benchmark': {
    is: 'the output of etcd’s benchmark tool: latencies of requests, not of fsyncs',
    hint: MEASURE_FSYNCS,
  },
  'disk-averages': {
    is: 'the output of iostat, ioping or dd: averages or plain I/O, not single fsyncs',
    hint: MEASURE_FSYNCS,
  },
  'fio-terse': {
    is: 'fio’s terse output',
    hint: 'Run fio with --output-format=json+ --output=disk.json.',
  },
  binary: {
    is: 'binary',
    hint: 'Unpack it first, if it is compressed; save tables as UTF-8 CSV.',
  },
  empty: { is: 'empty', hint: 'The command that wrote it failed, or has not finished.' },
  json: { is: 'JSON of an unknown kind', hint: 'docs/reference/inputs.md lists the formats.' },
  unknown: { is: 'in no known format', hint: 'docs/reference/inputs.md lists the formats.' },
} as const;

export type InputKind = keyof typeof KINDS;

/** The message and the hint for a file that cannot be used where it was passed. */
export function unusable(kind: InputKind, file: string): { message: string; hint: string } {
  const { is, hint } = KINDS[kind];
  return {
    message: kind === 'binary' || kind === 'empty' ? `the file is ${is}` : `this is ${is}`,
    hint: hint.replaceAll('FILE', () => shellWord(file)),
  };
}

export function kindName(kind: InputKind): string {
  return KINDS[kind].is;
}

/** The log of k3s, or of a whole host, can have thousands of other lines before etcd's first. */
export const DETECT_CHARS = 1024 * 1024;
const HEAD_CHARS = 65_536;
const TOP_CHARS = 8192;

const PASTED_BUCKET = /^[ \t]*etcd_\w+_bucket\{/m;
const QUERY_RESPONSE = /^[\s[]*\{[^[]{0,200}"resultType"\s*:/;
const FIO_TEXT = /\(groupid=\d+, jobs=\d+\)|\b(sync|c?lat) (percentiles )?\([num]sec\) ?:/;
/** Objects and units can quote any other format, as in a ConfigMap or a pod's last message. */
const QUOTING = new RegExp(
  String.raw`^(?:(- )?(apiVersion|kind|items):|\[(Unit|Service)\]|` +
    String.raw`[ \t{[]*(?=").*?(?<!\\)"(apiVersion|kind)"\s*:)`,
  'm',
);

/** One file can hold several of these, as when a terminal is copied. */
const OUTPUTS: readonly (readonly [InputKind, (head: string) => boolean])[] = [
  ['fio-json', (head) => jsonStart(head) >= 0 && FIO_JSON.test(head)],
  ['fio-text', (head) => FIO_TEXT.test(head)],
  ['etcd-perf', looksLikeEtcdPerf],
  ['prometheus', (head) => SCRAPE.test(head) || PASTED_BUCKET.test(head)],
  ['endpoint-status', looksLikeEndpointStatus],
  ['talos-status', looksLikeTalosStatus],
  ['endpoint-health', looksLikeEndpointHealth],
  ['alarm-list', looksLikeAlarmList],
  ['check-perf', looksLikeCheckPerf],
  ['ping', looksLikePing],
  ['mtr', looksLikeMtr],
  ['peer-histogram', isOnlyPeerHistogram],
];

const BY_TOP: readonly (readonly [InputKind, RegExp])[] = [
  ['prometheus', SCRAPE],
  ['prometheus-query', QUERY_RESPONSE],
  ['web-page', /^\s*(<!doctype|<html|<\?xml)/i],
  ['https-error', /^\s*Client sent an HTTP request to an HTTPS server/i],
  ['not-found', /^\s*404 page not found/],
  ['kubectl-error', /^(error: |Error from server|Unable to connect|The connection to the server)/],
  ['kubectl-message', /^(Warning: |No resources found|[WE]\d{4} \d\d:)/],
  ['template', /^\s*\{\{/],
  ['kubectl-top', /^\W*(NAMESPACE +)?(POD +)?NAME +CPU\(cores\) /m],
  ['kubectl-table', /^(NAMESPACE|NAME) +(NAME|READY|STATUS|TYPE|AGE|DATA)/],
  ['audit-log', /^\s*\{.{0,200}"apiVersion":\s*"audit\.k8s\.io/s],
  ['wavetank', /^apiVersion:\s*wavetank/m],
  ['manifest', QUOTING],
  ['curl-error', /^curl: \(\d+\)/m],
  ['etcd-benchmark', /^ *(Requests\/sec:|Response time histogram:|Latency distribution:)/m],
  ['disk-averages', /\b[rw]_await\b|^avg-cpu:|\bioping statistics\b|^\d+\+\d+ records (in|out)/m],
  ['fio-terse', /^\d;fio-\d/m],
];

/** Returns the kinds that a file holds: at least one. `start` is its text, or its first chunks. */
export function detect(start: string): readonly InputKind[] {
  const text = plainText(start.slice(0, DETECT_CHARS));
  if (text.trim() === '') return ['empty'];
  const head = text.trimStart().slice(0, HEAD_CHARS);
  if (!QUOTING.test(head)) {
    const output = withoutQuotation(head);
    const kinds = OUTPUTS.filter(([, isIn]) => isIn(output)).map(([kind]) => kind);
    if (isOfEtcd(unescaped(text))) kinds.push('etcd-log');
    if (kinds.length > 0) return kinds;
  }
  const top = text.slice(0, TOP_CHARS);
  const known = BY_TOP.find(([, pattern]) => pattern.test(top))?.[0];
  return [known ?? kindOfShape(head)];
}

function kindOfShape(head: string): InputKind {
  if (isBinary(head)) return 'binary';
  if (QUOTING.test(head)) return 'manifest';
  if (/^(\{|\[(?![ \t]*[a-zµ]))/i.test(head) || jsonStart(head) >= 0) return 'json';
  if (looksLikeFioLog(head)) return 'fio-log';
  return looksLikeCsv(head) ? 'csv' : 'unknown';
}

/** A short table in another encoding has a few, in its header. */
const ODD_CHARS_OF_TEXT = 4;
const ODD_SHARE_OF_TEXT = 0.25;

/** Whether the text has a NUL, or control and replacement characters are over 1 % and many. */
function isBinary(head: string): boolean {
  let odd = 0;
  for (let i = 0; i < head.length; i++) {
    const code = head.charCodeAt(i);
    if (code === 0) return true;
    const control = code < 32 && code !== 9 && code !== 10 && code !== 13;
    if (control || code === 0xfffd) odd++;
  }
  const few = Math.min(ODD_CHARS_OF_TEXT, ODD_SHARE_OF_TEXT * head.length);
  return odd > few && odd * 100 > head.length;
}

/** A file whose kinds are known, and whose text can still be read from its start. */
export interface DetectedInput {
  readonly name: string;
  readonly kinds: readonly InputKind[];
  /** The text that was read to detect the kinds. */
  readonly head: string;
  /** The whole text, with `head`. It can be iterated once. */
  readonly chunks: Iterable<string>;
}

export function detected(name: string, chunks: Iterable<string>): DetectedInput {
  const rest = chunks[Symbol.iterator]();
  let head = '';
  while (head.length < DETECT_CHARS) {
    const next = rest.next();
    if (next.done) break;
    head += next.value;
  }
  function* whole(): Generator<string> {
    try {
      yield head;
      for (let next = rest.next(); !next.done; next = rest.next()) yield next.value;
    } finally {
      rest.return?.();
    }
  }
  return { name, kinds: detect(head), head, chunks: whole() };
}
