/**
 * Reads one record of etcd's log: zap's JSON or console format, or the text of capnslog (up to
 * 3.4). Its quotes are not escaped. Only numbers are taken.
 *
 * Source: wal/wal.go, etcdserver/raft.go, etcdserver/util.go and raft/node.go of etcd 3.2 to 3.6.
 */
import { nsPer, unitOf } from '../text/units.ts';

export type LogEvent =
  | { readonly kind: 'slow-fsync' | 'slow-apply'; readonly ns: number }
  | { readonly kind: 'late-heartbeat'; readonly ns: number; readonly intervalNs: number }
  | { readonly kind: 'leader' | 'restart' | 'new-term'; readonly term: number }
  | { readonly kind: 'settings'; readonly settings: LogSettings }
  | { readonly kind: 'unreadable' };

export interface LogSettings {
  readonly version?: string;
  readonly heartbeatNs?: number;
  readonly electionNs?: number;
  /** Other flags that the start record has, as etcd's command line takes them. */
  readonly flags?: Readonly<Record<string, string>>;
  /** From the last compaction. */
  readonly database?: { readonly databaseBytes: number; readonly inUseBytes?: number };
}

const DURATION = '((?:\\d+(?:\\.\\d+)?(?:h|m?s|m|[nuµμ]s))+)';
const HEARTBEAT_NS_USUAL = 100e6;

const field = (name: string, value = DURATION): RegExp =>
  new RegExp(`${name}(?:"\\s*:\\s*"${value}"|="?${value}(?![\\w.]))`);
const captured = (pattern: RegExp, record: string): string | undefined =>
  pattern.exec(record)?.slice(1).find(Boolean);
const TOOK = field('took');
const EXCEEDED = field('exceeded-duration');
const HEARTBEAT = field('heartbeat-interval');
const ELECTION = field('election-timeout');
const VERSION = field('etcd-version', '(\\d\\.\\d+\\.\\d+)[\\w.+-]*');
const IN_USE = /current-db-size-in-use-bytes"\s*:\s*(\d+)/;
/** etcd 3.4 logs the quota as quota-size-bytes. A retention counts only in periodic mode. */
const FLAGS: Readonly<Record<string, RegExp>> = {
  'quota-backend-bytes': /"quota-(?:backend|size)-bytes"\s*:\s*(-?\d+)/,
  'snapshot-count': /"snapshot-count"\s*:\s*(\d+)/,
  'max-request-bytes': /"max-request-bytes"\s*:\s*(\d+)/,
  'pre-vote': /"pre-vote"\s*:\s*(true|false)/,
  'auto-compaction-retention':
    /"periodic"\s*,\s*"auto-compaction-retention"\s*:\s*"([1-9][\dhms]*)"/,
};
const SYNC_TEXT = new RegExp(`sync duration of ${DURATION},`);
const APPLY_TEXT = new RegExp(`took too long [([]${DURATION}[) ]`);
const HEARTBEAT_TEXT = new RegExp(`exceeded the ${DURATION} timeout for ${DURATION}[,)]`);

/** The first match decides, so a key that quotes a message is not counted. */
const EVENT = new RegExp(
  [
    '(?<fsync>slow fdatasync|sync duration of )',
    '(?<apply>apply (?:request|entries) took too long|request "|took too long \\(\\d)',
    '(?<heartbeat>failed to send out heartbeat on time)',
    '(?:elected leader \\w+|became leader|changed leader from \\w+ to \\w+) at term (?<term>\\d+)',
    'became (?:follower|candidate) at term (?<newTerm>\\d+)',
    'current-db-size-bytes"\\s*:\\s*(?<database>\\d+)',
    'newRaft \\w+ \\[peers: \\[[\\w,]*\\], term: (?<restart>\\d+)',
    '(?<start>starting an etcd server|etcd Version: |\\b(?:heartbeat|election) = \\d+ms)',
  ].join('|'),
);

const PACKAGES = 'etcdserver|etcdmain|embed|wal|rafthttp|raft|mvcc|pkg/\\w+';
const ZAP_CALLERS = `${PACKAGES}|txn|traceutil|v3rpc|etcdhttp|membership`;
/** A line that only etcd writes. Others use zap too, so the caller or the message counts. */
const OF_ETCD = new RegExp(
  [
    `\\d [CEWNID] \\| (?:${PACKAGES})[\\w/]*: `,
    `caller"\\s*:\\s*"(?:${ZAP_CALLERS})[/@]`,
    `\\t(?:${ZAP_CALLERS})/\\w+\\.go:\\d`,
    '\\betcd\\[\\d+\\]: ',
    'slow fdatasync\\W+(?:(?:\\w+\\W+){0,12}took|\\d+\\.?\\d*s)',
    'sync duration of \\S+ expected less',
    'apply (?:request|entries) took too long\\W+(?:took|\\d)',
    'took too long \\(\\S+\\) to execute',
    'failed to send out heartbeat on time(?: \\(exceeded|[^\\n]*(?:\\n.*){0,5}exceeded-duration)',
    '[\\da-f]{12,16} (?:elected leader \\w+|became leader) at term \\d',
  ].join('|'),
);

/** What is left of a warning about a delay, if its message is damaged. */
const OF_DELAY = /expected-duration|exceeded-duration|expected less than|slow fd|sync duration/;
const ERROR_LEVEL = /level"\s*:\s*"(?:error|panic|fatal)"|\d [CE] \| |\t(?:error|panic|fatal)\t/i;
const WARNING_LEVEL = /level"\s*:\s*"warn|\d W \| |\twarn\t/i;
const CLOCK_DIFFERENCE = new RegExp(
  `(?:difference against peer \\w+ is too high \\[|clock-drift\\W+)${DURATION}`,
);
const DELAYS = /slow fdatasync|sync duration of |send out heartbeat|(?:request|entries) took too/g;

export function isOfEtcd(record: string): boolean {
  return OF_ETCD.test(record);
}

export function isError(record: string): boolean {
  return ERROR_LEVEL.test(record);
}

export function isWarning(record: string): boolean {
  return WARNING_LEVEL.test(record);
}

/** etcd logs it from a difference of 1 s (rafthttp/probing_status.go). */
export function clockDifferenceNs(record: string): number | undefined {
  return durationNs(captured(CLOCK_DIFFERENCE, record));
}

/** A wrapper can repeat the message of its record, but not with another duration. */
export function hasSeveralDelays(record: string): boolean {
  if ((record.match(DELAYS)?.length ?? 0) < 2) return false;
  const durations = record.matchAll(/(?:took\W+|sync duration of |timeout for )([\d.]+)/g);
  return new Set([...durations].map((match) => match[1])).size > 1;
}

/** Parses a duration of Go, such as '1m2.5s'. */
function durationNs(text: string | undefined): number | undefined {
  if (text === undefined) return undefined;
  let ns = 0;
  for (const [, digits, unit] of text.matchAll(/([\d.]+)([^\d.]+)/g)) {
    const minutes = unit === 'h' ? 60 : 1;
    const known = unitOf(unit);
    ns += Number(digits) * (known === null ? minutes * 60e9 : nsPer(known));
  }
  return Math.round(ns);
}

const UNREADABLE: LogEvent = { kind: 'unreadable' };

export function eventOf(record: string): LogEvent | undefined {
  const groups = EVENT.exec(record)?.groups;
  if (groups === undefined) return OF_DELAY.test(record) ? UNREADABLE : undefined;
  if (groups.term !== undefined) return { kind: 'leader', term: Number(groups.term) };
  if (groups.newTerm !== undefined) return { kind: 'new-term', term: Number(groups.newTerm) };
  if (groups.database !== undefined) {
    const inUse = captured(IN_USE, record);
    const database = {
      databaseBytes: Number(groups.database),
      ...(inUse && { inUseBytes: Number(inUse) }),
    };
    return { kind: 'settings', settings: { database } };
  }
  if (groups.restart !== undefined) return { kind: 'restart', term: Number(groups.restart) };
  if (groups.start !== undefined) return { kind: 'settings', settings: settingsOf(record) };
  if (groups.apply !== undefined) {
    const isZap = groups.apply === 'apply request took too long';
    const ns = durationNs(captured(isZap ? TOOK : APPLY_TEXT, record));
    if (ns !== undefined) return { kind: 'slow-apply', ns };
    return isZap || record.includes('took too long') ? UNREADABLE : undefined;
  }
  if (groups.fsync !== undefined) {
    const ns = durationNs(captured(TOOK, record) ?? captured(SYNC_TEXT, record));
    return ns === undefined ? UNREADABLE : { kind: 'slow-fsync', ns };
  }
  const text = HEARTBEAT_TEXT.exec(record);
  const exceededNs = durationNs(text?.[2] ?? captured(EXCEEDED, record));
  if (exceededNs === undefined) return UNREADABLE;
  const intervalNs = durationNs(text?.[1] ?? captured(HEARTBEAT, record)) || HEARTBEAT_NS_USUAL;
  // etcd reports the time beyond two intervals.
  return { kind: 'late-heartbeat', ns: exceededNs + 2 * intervalNs, intervalNs };
}

function settingsOf(record: string): LogSettings {
  const either = (zap: RegExp, text: RegExp) => captured(zap, record) ?? captured(text, record);
  const version = either(VERSION, /etcd Version: (\d\.\d+\.\d+)/);
  const heartbeatNs = durationNs(either(HEARTBEAT, /heartbeat = (\d+ms)/));
  const electionNs = durationNs(either(ELECTION, /election = (\d+ms)/));
  const flags = Object.entries(FLAGS).flatMap(([name, pattern]) => {
    const value = captured(pattern, record);
    return value === undefined ? [] : [[name, value]];
  });
  return {
    ...(flags.length > 0 && { flags: Object.fromEntries(flags) }),
    ...(version !== undefined && { version }),
    ...(heartbeatNs && { heartbeatNs }),
    ...(electionNs && { electionNs }),
  };
}
