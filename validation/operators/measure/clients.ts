/** Drives clients/main.go, which makes the calls of operators with client-go. */
import { type ChildProcessWithoutNullStreams, spawn } from 'node:child_process';
import { createInterface } from 'node:readline';
import type { ControlPlane } from '../../twin/processes/control-plane.ts';

/** In `path` and `body`, `{n}` is the number of the call, and `{i}` is `{n}` modulo `objects`. */
export interface Call {
  readonly name: string;
  readonly method: string;
  readonly path: string;
  readonly body?: string;
  readonly contentType?: string;
  readonly accept?: string;
  readonly objects?: number;
  /** Calls with the same number share one HTTP/2 connection. */
  readonly connection?: number;
}

/** An open loop at `rate` per second, or a closed loop of `clients` with a connection each. */
export interface Pace {
  readonly seconds: number;
  readonly rate?: number;
  readonly poisson?: boolean;
  readonly clients?: number;
}

export interface Sample {
  readonly startMs: number;
  readonly latencyMs: number;
  readonly bytes: number;
  readonly succeeded: boolean;
}

export interface Reply {
  readonly samples: readonly Sample[];
  /** The last error, or ''. */
  readonly error: string;
}

export interface Resource {
  readonly group: string;
  readonly version: string;
  readonly resource: string;
}

export class Clients {
  readonly #child: ChildProcessWithoutNullStreams;
  readonly #waiting: ((reply: Reply) => void)[] = [];

  constructor(program: string, plane: ControlPlane, user: string) {
    const { server, certificate, token } = plane.access(user);
    this.#child = spawn(program, [server, certificate], { env: { TOKEN: token } });
    this.#child.stderr.resume();
    process.once('exit', () => this.stop());
    createInterface(this.#child.stdout).on('line', (line) => {
      const { id, samples, error } = JSON.parse(line);
      this.#waiting[id]({
        error,
        samples: (samples as number[][]).map(([startMs, latencyMs, bytes, succeeded]) => ({
          startMs,
          latencyMs,
          bytes,
          succeeded: succeeded === 1,
        })),
      });
    });
  }

  /** Resolves when the last call has ended. */
  send(call: Call, pace: Pace): Promise<Reply> {
    return this.#command({ op: 'calls', accept: 'application/json', ...call, ...pace });
  }

  /** Makes the call once for each of its objects, and throws if one fails. */
  async each(call: Call): Promise<Reply> {
    const reply = await this.#command({
      op: 'each',
      accept: 'application/json',
      objects: 1,
      ...call,
    });
    if (reply.error !== '') throw new Error(`${call.name}: ${reply.error}`);
    return reply;
  }

  /** Starts a reflector, which lists and watches in JSON. */
  inform(resource: Resource, connection: number): void {
    void this.#command({ op: 'inform', ...resource, connection });
  }

  /** Starts to renew a Lease of the default namespace. Its samples are named `leases`. */
  renew(name: string, connection: number): void {
    const leases = { group: 'coordination.k8s.io', version: 'v1', resource: 'leases' };
    void this.#command({ op: 'renew', ...leases, name, connection });
  }

  /** The calls of a running load that have ended since the last time. */
  samples(name: string): Promise<Reply> {
    return this.#command({ op: 'samples', name });
  }

  stop(): void {
    this.#child.kill('SIGKILL');
  }

  #command(command: object): Promise<Reply> {
    return new Promise((resolve) => {
      const id = this.#waiting.push(resolve) - 1;
      this.#child.stdin.write(`${JSON.stringify({ id, ...command })}\n`);
    });
  }
}
