/** Runs test files in child processes, and collects their output. */
import { type ChildProcess, fork } from 'node:child_process';
import { fileURLToPath, pathToFileURL } from 'node:url';

/** Timeout per test file. It is far above any normal run time on a busy machine. */
export const HANG_MS = 900_000;

const END_OF_FILE = '<end of test file>';
const CPU_TIME = /<CPU seconds: ([\d.]+)>/;
const WORKER = fileURLToPath(new URL('worker.mjs', import.meta.url));

export interface Finished {
  readonly output: string;
  /** Null after a timeout. */
  readonly exitCode: number | null;
  /** On Linux, this includes the programs that the file ran. It is 0 if the process was killed. */
  readonly cpuSeconds: number;
}

/** Waits until the child exits or reports the end of a test file. */
function finished(child: ChildProcess, timeoutMs: number): Promise<Finished> {
  return new Promise((resolve) => {
    const streams = [child.stdout, child.stderr];
    let output = '';
    const finish = (exitCode: number | null): void => {
      clearTimeout(timer);
      for (const stream of streams) stream?.off('data', onData);
      child.off('close', onClose);
      const cpuSeconds = Number(CPU_TIME.exec(output)?.[1] ?? 0);
      resolve({
        output: output.replace(END_OF_FILE, '').replace(CPU_TIME, ''),
        exitCode,
        cpuSeconds,
      });
    };
    const onClose = (code: number | null): void => finish(code ?? 1);
    const onData = (data: string): void => {
      output += data;
      if (output.includes(END_OF_FILE)) finish(0);
    };
    const timer = setTimeout(() => {
      child.kill('SIGKILL');
      // A grandchild may keep the pipes open.
      for (const stream of streams) stream?.destroy();
      finish(null);
    }, timeoutMs);
    for (const stream of streams) stream?.setEncoding('utf8').on('data', onData);
    child.on('close', onClose);
  });
}

/** Test processes. One is reused unless its file failed or changed the environment or directory. */
export class TestProcesses {
  readonly #idle: ChildProcess[] = [];
  readonly #execArgv: string[];

  constructor(nodeFlags: readonly string[]) {
    this.#execArgv = [...nodeFlags];
  }

  /** An isolated file gets a process that runs no other file. */
  async run(file: string, isIsolated: boolean, timeoutMs = HANG_MS): Promise<Finished> {
    const child = (isIsolated ? undefined : this.#idle.pop()) ?? this.#start();
    child.send(pathToFileURL(file).href);
    const result = await finished(child, timeoutMs);
    if (!child.connected || child.killed) return result;
    if (isIsolated) child.disconnect();
    else this.#idle.push(child);
    return result;
  }

  close(): void {
    for (const child of this.#idle.splice(0)) child.disconnect();
  }

  #start(): ChildProcess {
    return fork(WORKER, [END_OF_FILE], {
      execArgv: this.#execArgv,
      stdio: ['ignore', 'pipe', 'pipe', 'ipc'],
    });
  }
}
