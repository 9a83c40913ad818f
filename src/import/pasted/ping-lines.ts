/**
 * Reads one line of ping on Linux, BusyBox, macOS and Windows, or fping's summary. These programs
 * translate their words, so a line is known by its form.
 */
import { nsOfMs, type TimeSummary } from './round-trip.ts';

export interface PingCounts {
  readonly sent: number;
  readonly received: number;
  /** Windows counts an error from a router as a reply. */
  readonly includesErrors: boolean;
  /** The number of the first request: 0 on BSD and BusyBox, 1 in iputils. */
  readonly firstSequence: number;
  readonly elapsedNs: number | undefined;
}

const NUMBER = String.raw`(\d+(?:[.,]\d+)?)`;
const MS = '(?:ms|мс|毫秒|ミリ秒)';
const IP = String.raw`\d{1,3}(?:\.[\dxX*]{1,3}){3}|(?:[\da-f]{0,4}:){2,7}[\da-f]{1,4}`;
const ADDRESS = new RegExp(`(?:${IP})`, 'g');
const TIME = new RegExp(`([=<]) ?${NUMBER} ?${MS}`);
const HOPS = /\b(?:ttl|hlim) ?= ?\d/i;
const SEQUENCE = /(?:\b|_)(?:seq|req)[= ](\d+)/;
/** Windows prints no TTL over IPv6. */
const BARE_REPLY = new RegExp(`(?:${IP})[^=<]{0,12}: [^\\s=<]+ ?[=<]\\d+ ?${MS}\\s*$`);
const START =
  /\bPING6?[ (]\S|\p{L}.* \d+ (?:bytes?|octets|Bytes|байт|字节|バイト|bajt|바이트)[^=]*[:：]\s*$/u;
const COMMA = '[,，、]';
const FIELD = String.raw`[^\d,，、]*(\d+)[^\d,，、%]*${COMMA}`;
const ENGLISH_COUNTS = /(\d+) packets transmitted, +(\d+) (packets )?received/;
const COUNTS = new RegExp(`^${FIELD}${FIELD}(?:[^%]*?[^\\d.,%])?${NUMBER} ?%`);
const WINDOWS_COUNTS = new RegExp(
  `= (\\d+)${COMMA}[^=]+= (\\d+)${COMMA}[^=]+= (\\d+)(?:\\s*\\(|\\s*$)`,
);
const FPING_COUNTS = /xmt\/rcv\/%loss = (\d+)\/(\d+)\//;
const TIMES = new RegExp(
  `\\p{L}/\\p{L}+\\.?/\\p{L}\\S* ?= ${NUMBER}/${NUMBER}/${NUMBER}(?:/${NUMBER}|/nan)?(?: ?${MS}|\\s*$)`,
  'u',
);
const WINDOWS_TIME = `= (\\d+) ?${MS}`;
const WINDOWS_TIMES = new RegExp(`${WINDOWS_TIME}[^=]+${WINDOWS_TIME}[^=]+${WINDOWS_TIME}`);
/** Windows' "Request timed out" and "General failure" have no form, so their words are listed. */
const TIMEOUT =
  /Request timed out|General failure|transmit failed|Zeit.{1,2}berschreitung|Allgemeiner Fehler|lai d.attente|Tiempo de espera agotado|Esgotado o tempo|Richiesta scaduta|Time-out bij|limit czasu|Превышен интервал|请求超时|要求がタイムアウト|요청 시간이 만료/;
/** An address, and a sentence without figures: "Reply from 10.0.0.1: Destination unreachable." */
const ERROR_REPLY = new RegExp(`(?:${IP})[^:=]{0,12}: [^\\d=]{8,}$`);
/** Windows prints whole milliseconds, and `time<1ms` or 0 for less. */
export const BELOW_ONE_MS_NS = 500_000;
/** ping rounds its percentage, and BusyBox cuts it off. */
const PERCENT_SLACK = 1;

export function looksLikePing(text: string): boolean {
  return text.split('\n').some((line) => {
    if (line.length > 300) return false;
    const isSummary =
      ENGLISH_COUNTS.test(line) || countsOf(line)?.includesErrors || TIMES.test(line);
    return isSummary || replyNsOf(line) !== undefined || /^\W*PING6? \S+ ?\(/.test(line);
  });
}

export const isStart = (text: string): boolean => START.test(text);
export const isTimeout = (text: string): boolean => TIMEOUT.test(text);
export const isErrorReply = (text: string): boolean => ERROR_REPLY.test(text);
export const hasHops = (text: string): boolean => HOPS.test(text);

export function addressOf(text: string): string | undefined {
  // A time of day in a prefix has the form of an IPv6 address.
  return text.match(ADDRESS)?.findLast((one) => !/^\d\d:\d\d:\d\d$/.test(one));
}

export function sequenceOf(text: string): number | undefined {
  const digits = SEQUENCE.exec(text)?.[1];
  return digits === undefined ? undefined : Number(digits);
}

export function replyNsOf(text: string): number | undefined {
  if (!HOPS.test(text) && !SEQUENCE.test(text) && !BARE_REPLY.test(text)) return undefined;
  const time = TIME.exec(text);
  if (time === null) return undefined;
  return time[1] === '<' ? nsOfMs(time[2]) / 2 : nsOfMs(time[2]);
}

/** Whether a line has the times of several replies, as when its line ends were lost. */
export function hasSeveralReplies(text: string): boolean {
  return text.split(HOPS).length > 2;
}

/** Undefined also if the figures contradict each other. */
export function countsOf(text: string): PingCounts | undefined {
  const windows = WINDOWS_COUNTS.exec(text);
  const english = ENGLISH_COUNTS.exec(text);
  const translated = COUNTS.exec(text.slice(english?.index));
  const match = windows ?? english ?? FPING_COUNTS.exec(text) ?? translated;
  if (match === null) return undefined;
  const [sent, received] = [Number(match[1]), Number(match[2])];
  if (sent === 0 || received > sent) return undefined;
  if (windows !== null && received + Number(windows[3]) !== sent) return undefined;
  if (windows === null && translated !== null) {
    const percent = Number(translated[3].replace(',', '.'));
    if (Math.abs(percent - 100 * (1 - received / sent)) > PERCENT_SLACK) return undefined;
  }
  const elapsedMs = /%.*?(\d+) ?ms\s*$/.exec(text)?.[1];
  return {
    sent,
    received,
    includesErrors: windows !== null,
    firstSequence: english?.[3] === undefined ? 1 : 0,
    elapsedNs: elapsedMs === undefined ? undefined : nsOfMs(elapsedMs),
  };
}

/** Undefined also if the mean is outside the range. */
export function summaryOf(text: string): TimeSummary | undefined {
  const unix = TIMES.exec(text);
  const windows = WINDOWS_TIMES.exec(text);
  const figures = unix?.slice(1, 4) ?? (windows && [windows[1], windows[3], windows[2]]);
  if (figures === null) return undefined;
  const [minNs, meanNs, maxNs] = figures.map((ms) => nsOfMs(ms) || (unix ? 0 : BELOW_ONE_MS_NS));
  if (meanNs < minNs || meanNs > maxNs) return undefined;
  return {
    minNs,
    meanNs,
    maxNs,
    deviationNs: unix?.[4] === undefined ? undefined : nsOfMs(unix[4]),
  };
}
