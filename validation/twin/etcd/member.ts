/** One real etcd member: its process, its disk, and the operator's connection to it. */
import { type ChildProcess, spawn } from 'node:child_process';
import { once } from 'node:events';
import { mkdtempSync, openSync, readdirSync, readFileSync, rmSync, writeSync } from 'node:fs';
import type { ClientHttp2Session } from 'node:http2';
import { createInterface } from 'node:readline';
import type { DistributionSpec } from '../../../engine/dist/index.ts';
import type { FaultAction } from '../../../spec/scenario/index.ts';
import { call, dial, type Fields, type Reply } from './grpc.ts';
import { delayTable, ENVIRONMENT, injector, program } from './programs.ts';

interface MemberOptions {
  readonly name: string;
  readonly namespace: string;
  /** A command that runs etcd. */
  readonly prefix?: readonly string[];
  readonly clientUrl: string;
  readonly peerUrl: string;
  /** Without TLS, and exempt from the network's delays and faults. */
  readonly operatorUrl: string;
  readonly flags: readonly string[];
  readonly fsync: DistributionSpec;
  onLog(line: string): void;
}

/** The CPU time of all threads of a process; 0 if it has ended. */
export function cpuSecondsOf(pid: number | undefined): number {
  try {
    const read = (id: string) => readFileSync(`/proc/${pid}/task/${id}/schedstat`, 'utf8');
    return readdirSync(`/proc/${pid}/task`).reduce(
      (sum, id) => sum + parseFloat(read(id)) / 1e9,
      0,
    );
  } catch {
    return 0;
  }
}

export class RealMember {
  readonly options: MemberOptions;
  readonly name: string;
  readonly directory = mkdtempSync('member-');
  role: 'voter' | 'learner' | 'none' = 'none';
  id = 0n;
  process: ChildProcess | null = null;
  /** The flags that say which cluster the member belongs to. */
  clusterFlags: readonly string[] = [];
  #faults: readonly FaultAction[] = [];
  #session: ClientHttp2Session | null = null;
  #earlierCpuSeconds = 0;
  readonly #disk = openSync(`${this.directory}/disk`, 'w');
  readonly #log = openSync(`${this.directory}/log`, 'w');

  constructor(options: MemberOptions) {
    this.options = options;
    this.name = options.name;
    this.setFaults([]);
  }

  /** The faults that hold the member now. */
  get faults(): readonly FaultAction[] {
    return this.#faults;
  }

  has(kind: FaultAction['kind']): boolean {
    return this.#faults.some((fault) => fault.kind === kind);
  }

  setFaults(faults: readonly FaultAction[], usualFactor = 1): void {
    this.#faults = faults;
    this.slowDisk(usualFactor);
    this.process?.kill(this.has('pause') ? 'SIGSTOP' : 'SIGCONT');
  }

  /** Multiplies the fsync delays, unless a fault has its own factor. */
  slowDisk(usualFactor: number): void {
    const slow = this.#faults.filter((fault) => fault.kind === 'slowDisk').reverse();
    const fsync = slow.find((fault) => fault.fsync !== null)?.fsync ?? this.options.fsync;
    const factor = slow.find((fault) => fault.fsync === null)?.factor ?? usualFactor;
    const disk = [Number(this.has('stallDisk')), ...delayTable(fsync).map((ns) => ns * factor)];
    writeSync(this.#disk, Float64Array.from(disk), 0, 8 * disk.length, 0);
  }

  /** Starts a program with the member's network and disk. */
  spawn(...command: string[]) {
    const prefix = [`--net=${this.options.namespace}`, injector('hold'), `${this.directory}/disk`];
    const child = spawn('nsenter', [...prefix, ...command], { env: ENVIRONMENT });
    createInterface(child.stderr).on('line', (line) => {
      writeSync(this.#log, `${line}\n`);
      this.options.onLog(line);
    });
    return child;
  }

  start(): void {
    if (this.process !== null || this.role === 'none' || this.has('kill')) return;
    const { clientUrl, operatorUrl, peerUrl, flags, prefix = [] } = this.options;
    const urls = [
      `--listen-client-urls=${clientUrl},${operatorUrl}`,
      `--advertise-client-urls=${clientUrl}`,
      `--listen-peer-urls=${peerUrl}`,
    ];
    this.process = this.spawn(...prefix, program('etcd'), ...urls, ...flags, ...this.#identity());
    this.process.on('exit', () => {
      this.process = null;
    });
  }

  async stop(signal: NodeJS.Signals = 'SIGKILL'): Promise<void> {
    this.#session?.destroy();
    const cpuSeconds = this.cpuSeconds();
    if (this.process?.kill(signal)) await once(this.process, 'exit');
    this.#earlierCpuSeconds = cpuSeconds;
  }

  async erase(): Promise<void> {
    await this.stop();
    rmSync(`${this.directory}/data`, { recursive: true, force: true });
  }

  /** The operator starts a new member even where a `kill` keeps the old one down. */
  startAsNew(): void {
    this.setFaults(this.#faults.filter(({ kind }) => kind !== 'kill'));
    this.start();
  }

  /** Makes the data directory from a snapshot. */
  async restore(...file: string[]): Promise<void> {
    const command = [program('etcdutl', 'etcdctl'), 'snapshot', 'restore', ...file];
    const [code] = await once(this.spawn(...command, ...this.#identity()), 'close');
    if (code !== 0) throw new Error(`the restore failed: ${this.log().slice(-1000)}`);
  }

  async call(method: string, message: Fields = {}, timeoutMs = Infinity): Promise<Reply> {
    if (this.#session === null || this.#session.closed || this.#session.destroyed) {
      this.#session = dial(this.options.operatorUrl);
    }
    return call(this.#session, method, message, timeoutMs);
  }

  /** Null if the member does not serve. */
  async status(timeoutMs = 900) {
    const reply = await this.call('Maintenance/Status', {}, timeoutMs).catch(() => null);
    if (reply === null) return null;
    this.id = reply.list(1)[0].integers[2];
    return {
      revision: reply.revision,
      fileBytes: reply.number(3),
      inUseBytes: reply.number(9),
      isLeader: reply.integers[4] === this.id,
      appliedIndex: reply.number(7),
      hasAlarm: String(reply.parts[8]).includes('NOSPACE'),
    };
  }

  cpuSeconds(): number {
    return this.#earlierCpuSeconds + cpuSecondsOf(this.process?.pid);
  }

  /** Scrapes the metrics. The result finds a sample by the start of its line. */
  async metrics(): Promise<(start: string) => number> {
    const lines = (await (await fetch(`${this.options.operatorUrl}/metrics`)).text()).split('\n');
    return (start) => Number(lines.find((line) => line.startsWith(start))?.replace(/.* /, ''));
  }

  log(): string {
    return readFileSync(`${this.directory}/log`, 'utf8');
  }

  #identity(): string[] {
    const url = `--initial-advertise-peer-urls=${this.options.peerUrl}`;
    return [`--name=${this.name}`, `--data-dir=${this.directory}/data`, url, ...this.clusterFlags];
  }
}
