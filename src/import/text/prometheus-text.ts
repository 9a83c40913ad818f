/**
 * Reads the Prometheus text format, as far as histograms and gauges of one process need it.
 * https://prometheus.io/docs/instrumenting/exposition_formats/
 */
export interface PrometheusSample {
  readonly line: number;
  readonly name: string;
  readonly labels: Readonly<Record<string, string>>;
  /** NaN where the value is not a number. */
  readonly value: number;
  readonly valueText: string;
  /** Milliseconds since 1970; null where the text has none. */
  readonly timestampMs: number | null;
}

const NAME = '[a-zA-Z_:][\\w:]*';
const VALUE = '(?:[-+]?[\\d.]+(?:[eE][-+]?\\d+)?|NaN|[-+]?Inf)(?: [\\d.]+)?(?: # .*|[ \\t]*)$';
/** Unindented, so that a ConfigMap with metrics in it does not match. A YAML key ends in ':'. */
export const SCRAPE = new RegExp(
  `^(?:# TYPE \\S+ (?:counter|gauge|histogram|summary|untyped|unknown)\\s*$|# HELP [a-z]+_\\w+ |` +
    `${NAME}\\{.*\\}[ \\t]+${VALUE}|(?=\\S*_)${NAME}(?<!:)[ \\t]+${VALUE})`,
  'm',
);

export function isScrapeLine(line: string): boolean {
  return SCRAPE.test(line.trimStart()) || /^up [01]\b/.test(line);
}

/** Matches a sample line: name, labels in braces, value, timestamp, and an exemplar after '#'. */
const SAMPLE = new RegExp(
  String.raw`^([a-zA-Z_:][\w:]*)\s*(?:\{((?:[^"}]|"(?:[^"\\]|\\.)*")*)\})?` +
    String.raw`\s+(\S+)(?:\s+(-?[\d.]+))?(?:\s+#.*)?$`,
);
const LABEL = /([a-zA-Z_]\w*)\s*=\s*"((?:[^"\\]|\\.)*)"/g;
const ESCAPES: Readonly<Record<string, string>> = { n: '\n', '\\': '\\', '"': '"' };

/** Parses the samples whose metric name is `wanted`. A malformed sample gets the value NaN. */
export function parsePrometheus(
  text: string,
  wanted: (name: string) => boolean,
): PrometheusSample[] {
  const samples: PrometheusSample[] = [];
  let line = 0;
  for (const raw of text.split('\n')) {
    line++;
    const start = raw.charCodeAt(0);
    // Skip comments and empty lines. This and the name check discard most lines cheaply.
    if (raw === '' || start === 0x23) continue;
    const name = /^\s*([a-zA-Z_:][\w:]*)/.exec(raw)?.[1];
    if (name === undefined || !wanted(name)) continue;
    const match = SAMPLE.exec(raw.trim());
    if (match === null) {
      samples.push({
        line,
        name,
        labels: {},
        value: Number.NaN,
        valueText: raw
          .trim()
          .slice(name.length, name.length + 60)
          .trim(),
        timestampMs: null,
      });
      continue;
    }
    samples.push({
      line,
      name,
      labels: parseLabels(match[2] ?? ''),
      value: parseValue(match[3]),
      valueText: match[3],
      timestampMs: match[4] === undefined ? null : timestampOf(match[4]),
    });
  }
  return samples;
}

export interface PastedScrape {
  readonly line: number;
  /** Empty lines stand for the earlier scrapes, so that line numbers are those of the file. */
  readonly text: string;
}

/** A sample without a timestamp. With one, a series can repeat within one input. */
const UNTIMED_SERIES = /^[a-zA-Z_:][\w:]*(?:\{.*\})? (?=[-+\d.eE]+\r?$)/m;

/** A scrape has each series once, so another one starts where the first series repeats. */
export function scrapesIn(text: string): PastedScrape[] {
  const first = UNTIMED_SERIES.exec(text);
  if (first === null) return [{ line: 1, text }];
  const starts = [0];
  for (
    let at = text.indexOf(`\n${first[0]}`, first.index);
    at >= 0;
    at = text.indexOf(`\n${first[0]}`, at + 1)
  )
    starts.push(at + 1);
  let line = 1;
  return starts.map((start, i) => {
    const own = text.slice(start, starts[i + 1]);
    const scrape = { line, text: '\n'.repeat(line - 1) + own };
    if (i + 1 < starts.length) line += own.split('\n').length - 1;
    return scrape;
  });
}

function parseLabels(text: string): Record<string, string> {
  const labels: Record<string, string> = {};
  for (const match of text.matchAll(LABEL)) {
    labels[match[1]] = match[2].replace(/\\(.)/g, (_, c: string) => ESCAPES[c] ?? `\\${c}`);
  }
  return labels;
}

/** Parses a value such as '+Inf' or '9.397643e+07'. Returns NaN for 'NaN' or invalid text. */
export function parseValue(text: string): number {
  if (/^\+?inf(inity)?$/i.test(text)) return Number.POSITIVE_INFINITY;
  if (/^-inf(inity)?$/i.test(text)) return Number.NEGATIVE_INFINITY;
  return /^[-+]?(\d+\.?\d*|\.\d+)(e[-+]?\d+)?$/i.test(text) ? Number(text) : Number.NaN;
}

/** Prometheus writes milliseconds, OpenMetrics seconds with a fraction. */
function timestampOf(text: string): number | null {
  const value = Number(text);
  if (!Number.isFinite(value)) return null;
  return text.includes('.') || Math.abs(value) < 1e11 ? value * 1000 : value;
}
