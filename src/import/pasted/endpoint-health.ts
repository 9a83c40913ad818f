/** Reads `etcdctl endpoint health` as lines, as a table or as JSON. Addresses are not kept. */
import type { Line, LineAccount, LineReader, LineUse } from '../text/account.ts';

export interface HealthReport {
  readonly line: number;
  readonly endpoints: number;
  readonly unhealthy: number;
}

/** Each gives the endpoint and its state. */
const FORMS = [
  /(?<!\S)(\S+) is (healthy|unhealthy): (?:successfully|failed|got)/g,
  /^\s*[|│] *(\S+) *[|│] *(true|false) *[|│] *(?:[\d.]+\S{0,2}s)? *[|│]/gm,
  /"endpoint"\s*:\s*"([^"]+)"\s*,\s*"health"\s*:\s*(true|false)/g,
];
/** Go prints a time below 1 s in ms or µs. */
const SLOW = /(?: is healthy: .*took = |\btrue\b\W+(?:took\W+)?)(?:\d+m)?\d[\d.]*s\b/;
const HEADER = /ENDPOINT\W+HEALTH\W+TOOK/;
const SUMMARY = /^\W*Error: +unhealthy cluster/;

export function looksLikeEndpointHealth(text: string): boolean {
  return FORMS.some((form) => text.search(form) >= 0);
}

interface Report {
  readonly start: Line;
  readonly isHealthy: Map<string, boolean>;
}

export class HealthReader implements LineReader<HealthReport> {
  readonly #account: LineAccount;
  readonly #reports: Report[] = [];

  constructor(account: LineAccount) {
    this.#account = account;
  }

  read(line: Line): LineUse | undefined {
    if (HEADER.test(line.text)) return 'caption';
    if (SUMMARY.test(line.text) && this.finish().at(-1)?.unhealthy) return 'repeated';
    const matches = FORMS.flatMap((form) => [...line.text.matchAll(form)]);
    for (const [, endpoint, state] of matches) {
      let report = this.#reports.at(-1);
      if (report?.start.section !== line.section || report.isHealthy.has(endpoint)) {
        report = { start: line, isHealthy: new Map() };
        this.#reports.push(report);
      }
      const isHealthy = state === 'healthy' || state === 'true';
      report.isHealthy.set(endpoint, isHealthy);
      if (!isHealthy) this.#account.trouble(line, 'unhealthy', 'an etcd endpoint was unhealthy');
    }
    if (SLOW.test(line.text))
      this.#account.trouble(
        line,
        'stall',
        'an etcd endpoint took over 1 s to report that it is healthy',
      );
    if (matches.length > 0) return 'read';
    return /\d is (?:un)?healthy/.test(line.text) ? 'unread' : undefined;
  }

  finish(): HealthReport[] {
    return this.#reports.map(({ start, isHealthy }) => ({
      line: start.first,
      endpoints: isHealthy.size,
      unhealthy: [...isHealthy.values()].filter((one) => !one).length,
    }));
  }
}
