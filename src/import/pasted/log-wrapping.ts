/**
 * Finds a log record, its host and its time in whatever wraps it: a prefix of journald, kubectl,
 * talosctl, Docker or a CRI runtime, a row of a CSV, or JSON of any depth.
 */
import { timestampNs } from '../text/timestamp.ts';

/** journald and syslog name the month in the host's language. */
const MONTHS = [
  'jan|jän|ene|gen|sty|led|oca|янв',
  'feb|fév|fev|lut|úno|şub|фев',
  'mar|mär|mrt|bře|мар',
  'apr|avr|abr|kwi|dub|nis|апр',
  'may|mai|mag|mei|maj|kvě|ма[йя]',
  'jun|juin|giu|cze|čen|haz|июн',
  'jul|juil|lug|lip|čec|tem|июл',
  'aug|aoû|ago|sie|srp|ağu|авг',
  'sep|set|wrz|zář|eyl|сен',
  'oct|okt|ott|out|paź|říj|eki|окт',
  'nov|lis|kas|ноя',
  'dec|dez|déc|dic|des|gru|pro|ara|дек',
].map((names, i) => new RegExp(`^(?:${names}|0?${i + 1}[月월])`, 'iu'));

const CLOCK = String.raw`\d\d:\d\d:\d\d(?:[.,]\d{1,9})?`;
const SYSLOG_TIME = new RegExp(
  String.raw`(?:^|[\s"|:])((?:\p{L}|\uFFFD){3,9}|\d\d?[月월])\.? +(\d\d?) (${CLOCK}) `,
  'u',
);
const DATE = String.raw`\d{4}[-/]\d\d[-/]\d\d[T ]${CLOCK}(?:Z|[+-]\d\d:?\d\d)?`;
const OWN_TIME = new RegExp(
  String.raw`\bts"?\s*[:=]\s*"?(?:(${DATE})|(\d{10}(?:\.\d+)?))(?=[\s",}]|$)`,
);
/** A time that starts a record or a cell. A time inside a sentence does not count. */
const LINE_TIME = new RegExp(
  String.raw`(?:^\W*(?:\p{L}{2,3} )?|[\]|:",;\t] ?|time=")(${DATE})(?=[\t ",;\]])`,
  'u',
);
const EPOCH_TIME = /(?:timestamp"\s*:\s*"?|^\W*)(1\d{9})\.?(\d{0,9})\b/i;

const HOST = String.raw`[\w.:-]{1,253}`;
/** Each gives the member that wrote a record. */
const SOURCES = [
  new RegExp(String.raw`^.{0,40}?\d(?:Z| [A-Z]{3,5}|\])? (${HOST}) (?:[\w./-]+\[\d+\]|etcd): `),
  /^\W*?\[pod\/([\w.-]+)[^\]]*\] /,
  // Docker Compose; talosctl and pdsh; grep; stern.
  /^\s*([\w.-]+) +\| /,
  new RegExp(String.raw`^\s*(?!\d{4}-)(${HOST}): (?=\{|\d{4}-|raft\d|\p{L}{3} +\d)`, 'u'),
  /^\s*(?!\d{4}-|\d+:)([\w./-]{1,253})(?::\d+)?:(?=\{|\d{4}-)/,
  /^\s*(?:[\w-]+ )?([a-z][\w.-]+) etcd (?=\{|\d{4}-)/,
  /[."](?:pod(?:_?name)?|_?host(?:_?name)?|node(?:_?name)?|instance|computer|server|member|logStream(?:Name)?)"\s*:\s*"([\w.:-]{1,253})"/i,
];

/** Removes the escapes of JSON, CSV and HTML from a record's quotes, and joins its lines. */
export function unescaped(text: string): string {
  if (!/[\\&\n]|""\w/.test(text)) return text;
  return text
    .replace(/\\{1,15}(?:"|u0022)|"{2,16}(?=\w)|(?<=\w)"{2,16}|&quot;/g, '"')
    .replace(/\\{1,8}t/g, '\t')
    .replaceAll('\n', ' ');
}

const MESSAGE_COLUMN = /^(?:line|message|msg|log|_raw|content|text(?:payload)?|body)$/i;
const CELL = (separator: string): RegExp =>
  new RegExp(`(?:^|${separator})(?:"((?:[^"]|"")*)"(?=${separator}|$)|([^${separator}]*))`, 'g');

export interface CsvHeader {
  readonly names: readonly string[];
  readonly cell: RegExp;
}

export function csvHeaderOf(text: string): CsvHeader | undefined {
  const separator = /[,;\t]/.exec(text)?.[0] ?? ',';
  if (!/^[\w@.,;\t" ()/-]{1,2000}$/.test(text)) return undefined;
  const names = text.split(separator).map((name) => name.replace(/["@]/g, '').trim());
  const hasMessage = names.some((name) => MESSAGE_COLUMN.test(name.split('.').at(-1) ?? ''));
  return hasMessage ? { names, cell: CELL(separator) } : undefined;
}

/** Names the cells of a row as JSON would, so that the same patterns find a time or a host. */
export function withColumnNames(text: string, { names, cell }: CsvHeader): string {
  const cells = [...text.matchAll(cell)].map((match) => match[1] ?? match[2]);
  if (cells.length !== names.length) return text;
  return cells.map((value, i) => `"${names[i]}":"${value}"`).join(',');
}

const BETWEEN_OBJECTS = /(?:(?<=\})\s*,?|(?<=\])\s*,)\s*(?=[{[]\s*")/;
const BEFORE_RECORD = /(?=\{\s*"level"|\d{4}-\d\d-\d\d \d\d:\d\d:\d\d\.\d+ [A-Z] \| )/;

/** The records of a line that has several, such as a JSON list. */
export function recordsInLine(text: string): string[] {
  if (text.indexOf('{', 1) < 0 && !text.includes(' | ') && !text.includes('["')) return [text];
  return text.split(BETWEEN_OBJECTS).flatMap((part) => {
    const [wrapper, first = '', ...others] = ` ${part}`.split(BEFORE_RECORD);
    return [(wrapper + first).slice(1), ...others];
  });
}

/** Tells the members of a shared log apart. */
export function sourceOf(record: string): string | undefined {
  for (const pattern of SOURCES) {
    const source = pattern.exec(record)?.[1];
    if (source !== undefined) return source;
  }
  return undefined;
}

export interface LogTime {
  readonly ns: number;
  /**
   * Only times of one calendar can be compared. syslog's has no year, and is put in the year 2000.
   * A month of an unknown language is a calendar of its own.
   */
  readonly calendar: 'dated' | 'syslog' | `month ${string}`;
}

const isoNs = (date: string): number => timestampNs(date.replaceAll('/', '-').replace(',', '.'));

/** Prefers the time that etcd wrote, which is more precise than that of a prefix. */
export function timeOf(record: string): LogTime | undefined {
  const own = OWN_TIME.exec(record);
  if (own?.[2] !== undefined) return { ns: Number(own[2]) * 1e9, calendar: 'dated' };
  const ns = isoNs(own?.[1] ?? LINE_TIME.exec(record)?.[1] ?? '');
  if (!Number.isNaN(ns)) return { ns, calendar: 'dated' };
  const epoch = EPOCH_TIME.exec(record);
  if (epoch !== null) return { ns: Number(`${epoch[1]}.${epoch[2]}`) * 1e9, calendar: 'dated' };
  const [, name, day, clock] = SYSLOG_TIME.exec(record) ?? [];
  if (name === undefined) return undefined;
  const index = MONTHS.findIndex((month) => month.test(name));
  const month = String(index < 0 ? 1 : index + 1).padStart(2, '0');
  const syslogNs = isoNs(`2000-${month}-${day.padStart(2, '0')}T${clock}`);
  if (Number.isNaN(syslogNs)) return undefined;
  return { ns: syslogNs, calendar: index < 0 ? `month ${name}` : 'syslog' };
}
