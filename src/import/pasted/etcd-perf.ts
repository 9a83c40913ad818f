/** Reads the summary of OpenShift's etcd-perf, which runs fio and prints its percentiles. */
import type { FioJsonReader } from '../disk/fio-json.ts';
import { LATENCY_NS_MAX } from '../disk/latencies.ts';
import type { Line, LineAccount, LineReader, LineUse } from '../text/account.ts';
import { nsPer, unitOf } from '../text/units.ts';

export interface EtcdPerf {
  readonly line: number;
  readonly p99Ns: number;
  /** Only newer versions print it. */
  p999Ns?: number;
}

const PERCENTILE = /\b(99|99\.9)th percentile of (?:the )?fsync is (\d[\d,]*(?:\.\d+)?) ?([a-zµ]+)/;
/** The verdict can repeat the figure. */
const VERDICT =
  /percentile of (?:the )?fsync is (?:within|greater)(?:.*which is (\d+) ns)?|\bp99(?:\.9)? fsync latency /;
const BANNER = /^\W*(?:INFO: )?Running fio\W*$/;

export function looksLikeEtcdPerf(text: string): boolean {
  return PERCENTILE.test(text) || VERDICT.exec(text)?.[1] !== undefined;
}

export class EtcdPerfReader implements LineReader<EtcdPerf> {
  readonly #fio: FioJsonReader;
  readonly #account: LineAccount;
  readonly #reports: EtcdPerf[] = [];
  /** The last p99, and whether fio's whole report above it has it too. */
  #last: { readonly report: EtcdPerf; readonly isRepeat: boolean } | undefined;

  constructor(fio: FioJsonReader, account: LineAccount) {
    this.#account = account;
    this.#fio = fio;
  }

  read(line: Line): LineUse | undefined {
    if (BANNER.test(line.text)) return 'caption';
    const match = PERCENTILE.exec(line.text);
    if (match === null) {
      const verdict = VERDICT.exec(line.text);
      if (verdict === null) return undefined;
      if (verdict[0].includes('greater'))
        this.#account.trouble(line, 'failed-check', 'etcd-perf found the disk too slow');
      const isNew = verdict[1] !== undefined && Number(verdict[1]) !== this.#last?.report.p99Ns;
      if (isNew && !line.text.includes('99.9')) return this.#add(line, Number(verdict[1]));
      return this.#last === undefined ? 'unread' : 'repeated';
    }
    const unit = unitOf(match[3]);
    if (unit === null || /,(?!\d{3}\b)/.test(match[2])) return 'unread';
    const ns = Math.round(Number(match[2].replaceAll(',', '')) * nsPer(unit));
    if (!(ns > 0 && ns <= LATENCY_NS_MAX)) return 'unread';
    if (match[1] === '99') return this.#add(line, ns);
    const last = this.#last;
    if (last === undefined || last.report.p999Ns !== undefined || ns < last.report.p99Ns) {
      return 'unread';
    }
    last.report.p999Ns = ns;
    return last.isRepeat ? 'repeated' : 'read';
  }

  #add(line: Line, p99Ns: number): LineUse {
    const report = { line: line.first, p99Ns };
    const isRepeat = this.#fio.endsWithP99(p99Ns);
    this.#last = { report, isRepeat };
    if (!isRepeat) this.#reports.push(report);
    return isRepeat ? 'repeated' : 'read';
  }

  finish(): EtcdPerf[] {
    return this.#reports;
  }
}
