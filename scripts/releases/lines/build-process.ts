/** A long-lived process that runs the command lines of one build, in a directory of its own. */
import { type ChildProcess, fork } from 'node:child_process';
import { existsSync, readdirSync, readFileSync, rmSync } from 'node:fs';
import { join } from 'node:path';
import { parse } from 'yaml';
import { filesIn } from '../outcome.ts';
import type { Tree } from './tree.ts';

export interface Reply {
  readonly code: number;
  readonly out: string;
  readonly err: string;
  /** What the line wrote, by path. Only JSON and CSV files have their text. */
  readonly files: Readonly<Record<string, string | null>>;
}

type Printed = Omit<Reply, 'files'>;

const scenarios = new WeakMap<Reply, Tree>();

/** What `--print-config` printed. Parsing it takes longer than printing it. */
export function scenarioIn(reply: Reply): Tree {
  const scenario = scenarios.get(reply) ?? parse(reply.out);
  scenarios.set(reply, scenario);
  return scenario;
}

/** The exit code of Node after an uncaught error. */
const CRASHED = 1;
/** For a line that waits without using the CPU. */
const HANG_MS = 600_000;
const REPLIES_MAX = 500;

export class BuildProcess {
  readonly root: string;
  readonly #folder: string;
  readonly #inputs: readonly string[];
  /** Drawing, comparing and shrinking ask for the same lines. */
  readonly #replies = new Map<string, Reply>();
  #child: ChildProcess | undefined;

  /** `root` is the built package. `folder` has the input files. */
  constructor(root: string, folder: string) {
    this.root = root;
    this.#folder = folder;
    this.#inputs = readdirSync(folder);
  }

  /** Undefined if the line does not end in time. */
  async ask(argv: readonly string[], cpuSecondsMax: number): Promise<Reply | undefined> {
    const key = JSON.stringify(argv);
    const known = this.#replies.get(key);
    if (known !== undefined) return known;
    const printed = await this.#send(argv, cpuSecondsMax);
    const files = this.#takeResults();
    if (printed === undefined) return undefined;
    const reply = { ...printed, files };
    if (this.#replies.size === REPLIES_MAX) this.#replies.clear();
    this.#replies.set(key, reply);
    return reply;
  }

  close(): void {
    this.#child?.kill('SIGKILL');
    this.#child = undefined;
  }

  #start(): ChildProcess {
    const script = new URL('serve-lines.mjs', import.meta.url);
    // Without PATH and the user's variables, a line finds no kubectl, helm or credentials.
    return fork(script, [join(this.root, 'build/cli.mjs')], {
      cwd: this.#folder,
      env: { PATH: this.#folder, HOME: this.#folder },
      execArgv: [],
      stdio: ['ignore', 'ignore', 'ignore', 'ipc'],
    });
  }

  #send(argv: readonly string[], cpuSecondsMax: number): Promise<Printed | undefined> {
    this.#child ??= this.#start();
    const child = this.#child;
    return new Promise((resolve) => {
      const timer = setTimeout(() => child.kill('SIGALRM'), HANG_MS);
      const end = (printed: Printed | undefined): void => {
        clearTimeout(timer);
        child.removeAllListeners('message').removeAllListeners('exit');
        resolve(printed);
      };
      child.on('message', end);
      child.on('exit', (code, signal) => {
        this.#child = undefined;
        const crash = { code: code ?? CRASHED, out: '', err: 'The process ended.' };
        end(signal === 'SIGALRM' ? undefined : crash);
      });
      child.send({ argv, cpuSecondsMax });
    });
  }

  /** Deletes them, so that no line reuses the runs of another. */
  #takeResults(): Reply['files'] {
    const results = join(this.#folder, 'results');
    const paths = existsSync(results) ? filesIn(results) : [];
    const files = paths.map((path) => [
      path,
      /\.(json|csv)$/.test(path) ? readFileSync(join(results, path), 'utf8') : null,
    ]);
    for (const name of readdirSync(this.#folder)) {
      if (!this.#inputs.includes(name)) rmSync(join(this.#folder, name), { recursive: true });
    }
    return Object.fromEntries(files);
  }
}
