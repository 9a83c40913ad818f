/**
 * Reads the status of one etcd member: a row, a JSON object or the fields of `etcdctl endpoint
 * status`, or a row of `talosctl etcd status`. Source: etcdctl/ctlv3/command/printer*.go of etcd
 * 3.3 to 3.6, and the tables in Talos' documentation.
 */

/** A figure is absent if the format does not print it, or if it could not be read. */
export interface EndpointStatus {
  /** The member's ID in decimal digits. If somebody masked it, it includes the endpoint. */
  readonly id: string;
  readonly clusterId?: string;
  /** '0' if the member knows no leader. */
  readonly leaderId?: string;
  readonly version?: string;
  readonly databaseBytes: number;
  readonly inUseBytes?: number;
  readonly quotaBytes?: number;
  readonly isLeader?: boolean;
  readonly isLearner?: boolean;
  readonly raftIndex?: number;
  /** The text in the column of errors. It is not copied to any result. */
  readonly errors: string;
}

export interface StatusRow {
  readonly status: EndpointStatus;
  /** False if the row is cut off or damaged. */
  readonly isWhole: boolean;
}

const BYTES = String.raw`\d+(?:\.\d+)? ?[kKMGT]?i?B`;
const GAP = String.raw`[,|│\t ]+`;
const VERSION = String.raw`(\d\.\d+\.\d+)[\w.+-]*`;
const CELL = String.raw`([^\s,|│]+)`;
/** etcd 3.6 adds the storage version, the size in use, its share and the quota. */
const ROW = new RegExp(
  String.raw`(?<![^\s,|│])(?:${CELL}${GAP})?${CELL}${GAP}${VERSION}${GAP}(?:${VERSION}${GAP})?(${BYTES})\b` +
    `(?:${GAP}(${BYTES})(?:${GAP}\\d+ ?%)?(?:${GAP}(${BYTES}))?)?`,
);
/** etcd 3.3 has no learners, applied index or errors. */
const ROW_END = new RegExp(
  `^${GAP}(true|false)(?:${GAP}(true|false))?(?:${GAP}\\d+${GAP}(\\d+)(?:${GAP}\\d+)?(?=[,|│\\s]|$)(.*))?`,
  'i',
);
const TALOS_ROW = new RegExp(
  String.raw`(?<!\S)(?:(\S+)\s+)?(\S+)\s+(${BYTES})\s+(${BYTES}) \([\d.]+ ?%\)` +
    String.raw`(?:\s+(\S+)\s+(\d+)\s+\d+\s+\d+\s+(true|false)(?:\s+${VERSION}(?:\s+${VERSION})?)?(.*))?`,
);
/** What can follow the errors in a row of etcd 3.6: the target of a downgrade, and its state. */
const DOWNGRADE = /(?:\d\.\d+\.\d+)?[,|│\s]*\b(?:true|false)[,|│\s]*$/i;
const POWERS: Readonly<Record<string, number>> = { '': 0, K: 1, M: 2, G: 3, T: 4 };
const ROW_CHARS_MAX = 4000;

const mayBeRow = (line: string): boolean =>
  line.length < ROW_CHARS_MAX && /\d ?[kKMGT]?i?B\b/.test(line);
const anyRow = (text: string, row: RegExp): boolean =>
  text.split('\n').some((line) => mayBeRow(line) && row.test(line));

export function looksLikeEndpointStatus(text: string): boolean {
  const hasRecord = /"member_?id"\s*:/i.test(text) && /"dbSize"\s*:/i.test(text);
  const row = new RegExp(`${ROW.source}(?:${GAP}(?:true|false)|[,|│\\s]*$)`, 'i');
  return hasRecord || anyRow(text, row) || text.includes('Failed to get the status of endpoint');
}

export function looksLikeTalosStatus(text: string): boolean {
  return anyRow(text, TALOS_ROW);
}

function bytesOf(text: string): number {
  const [, digits, prefix, binary] = /([\d.]+) ?([kKMGT]?)(i?)/.exec(text)!;
  let bytes = Number(digits);
  for (let i = 0; i < POWERS[prefix.toUpperCase()]; i++) bytes *= binary ? 1024 : 1000;
  return Math.round(bytes);
}

/** etcd prints a quota of 0 if the default applies. */
const sizeOf = (text: string | undefined): number | undefined =>
  text === undefined ? undefined : bytesOf(text) || undefined;
const isHex = (text: string): boolean => /^[\da-f]{12,16}$/.test(text);
const decimal = (hex: string): string => BigInt(`0x${hex}`).toString();
const flagOf = (text: string | undefined): boolean | undefined =>
  text === undefined ? undefined : text.toLowerCase() === 'true';
const numberOf = (text: string | undefined): number | undefined =>
  text === undefined ? undefined : Number(text);

export function etcdctlRowOf(text: string): StatusRow | undefined {
  const row = mayBeRow(text) ? ROW.exec(text) : null;
  if (row === null) return undefined;
  const [whole, endpoint, id, version, , size, inUse, quota] = row;
  const end = ROW_END.exec(text.slice(row.index + whole.length));
  const [, isLeader, isLearner, raftIndex, rest] = end ?? [];
  const status = {
    id: isHex(id) ? decimal(id) : `${endpoint} ${id}`,
    version,
    databaseBytes: bytesOf(size),
    inUseBytes: sizeOf(inUse),
    quotaBytes: sizeOf(quota),
    isLeader: flagOf(isLeader),
    isLearner: flagOf(isLearner),
    raftIndex: numberOf(raftIndex),
    errors: (rest ?? '').replace(DOWNGRADE, '').replace(/[,|│]/g, ' ').trim(),
  };
  return { status, isWhole: rest !== undefined && !ROW.test(rest) };
}

export function talosRowOf(text: string): StatusRow | undefined {
  const row = mayBeRow(text) ? TALOS_ROW.exec(text) : null;
  if (row === null) return undefined;
  const [, node, id, size, inUse, leader, raftIndex, isLearner, version, , rest] = row;
  const status = {
    id: isHex(id) ? decimal(id) : `${node} ${id}`,
    leaderId:
      leader !== undefined && /^[\da-f]{12,16}$|^0$/.test(leader) ? decimal(leader) : undefined,
    version,
    databaseBytes: bytesOf(size),
    inUseBytes: sizeOf(inUse),
    isLeader: leader === undefined ? undefined : leader === id,
    isLearner: flagOf(isLearner),
    raftIndex: numberOf(raftIndex),
    errors: (rest ?? '').trim(),
  };
  return { status, isWhole: rest !== undefined && !TALOS_ROW.test(rest) };
}

/** The text is matched and not parsed, because an ID does not fit a JavaScript number. */
export function recordOf(text: string): EndpointStatus | undefined {
  const field = (name: string, value = '\\d+'): string | undefined =>
    new RegExp(`"${name}"\\s*:\\s*"?(${value})(?=["\\s,}]|$)`, 'i').exec(text)?.[1];
  const idOf = (name: string): string | undefined => field(name, '[\\da-f]+');
  const id = idOf('member_?id');
  const size = field('dbSize');
  if (id === undefined || size === undefined) return undefined;
  const raftIndex = numberOf(field('raftIndex'));
  // JSON leaves out a leader of 0.
  const leaderId =
    idOf('leader') ?? (raftIndex === undefined || /"leader"/i.test(text) ? undefined : '0');
  return {
    id,
    clusterId: idOf('cluster_?id'),
    leaderId,
    version: /"version"\s*:\s*"(\d\.\d+\.\d+)/i.exec(text)?.[1],
    databaseBytes: Number(size),
    inUseBytes: numberOf(field('dbSizeInUse')) || undefined,
    quotaBytes: numberOf(field('dbSizeQuota')) || undefined,
    isLeader: leaderId === undefined ? undefined : leaderId === id,
    isLearner: field('isLearner', '\\w+') === 'true',
    raftIndex,
    errors: /"errors"\s*:\s*\[([^\]]*)/i.exec(text)?.[1].trim() ?? '',
  };
}
