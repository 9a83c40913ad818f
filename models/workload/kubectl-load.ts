/**
 * Runs a kubectl command once or repeatedly. The next run starts when it is due, but not before the
 * previous one has ended.
 */

import type { Counter, Tally } from '../../engine/metrics/index.ts';
import type { ModelContext } from '../../engine/resource/index.ts';
import { parseKubectl, shiftedLoad } from '../../spec/objects/index.ts';
import type { LoadScenario } from '../../spec/scenario/index.ts';
import { type ApiClient, kubectl } from '../client-go/index.ts';
import { LIST_NS_MAX, OpenCalls } from './accounts/open-calls.ts';
import type { LoadWorld } from './loads.ts';
import type { PartEnd } from './steps.ts';

type Command = Extract<LoadScenario, { readonly command: readonly string[] }>;
type World = Pick<LoadWorld, 'steps' | 'library'>;

/** These commands wait for pods, which have their own accounts. */
const WAITING_VERBS = ['drain', 'delete', 'rollout', 'wait'];
const WAITING_NS_MAX = 300e9;

export class KubectlLoad {
  readonly #ctx: ModelContext;
  #load: Command;
  readonly #client: ApiClient;
  readonly #durations: Tally;
  readonly #requests: Counter;
  readonly #failures: Counter;
  readonly #nextType: number;
  readonly #commands: OpenCalls;
  readonly #world: World;
  /** Ends the step of a single command. */
  readonly #ended: PartEnd | undefined;
  #startNs = 0;

  constructor(ctx: ModelContext, load: Command, client: ApiClient, world: World) {
    this.#world = world;
    if (load.everyNs === 0) this.#ended = world.steps.of(load).part('kubectl is still running');
    this.#ctx = ctx;
    this.#load = load;
    this.#client = client;
    const labels = { load: load.name };
    const { metrics } = ctx;
    this.#durations = metrics.tally('wavetank_kubectl_duration_seconds', labels, {
      help: 'Duration of a kubectl command.',
    });
    this.#requests = metrics.counter('wavetank_kubectl_requests', labels, {
      help: 'Requests sent by kubectl commands.',
    });
    this.#failures = metrics.counter('wavetank_kubectl_failures', labels, {
      help: 'Failed requests of kubectl commands, excluding NotFound.',
    });
    const series = [{ name: this.#durations.name, labels, countsAll: true }];
    const waits = WAITING_VERBS.includes(parseKubectl(load.command).verb);
    this.#commands = new OpenCalls(
      metrics,
      { labels: { kind: 'commands', ...labels }, series },
      { pauseNs: load.everyNs || Infinity, slowNs: waits ? WAITING_NS_MAX : LIST_NS_MAX },
    );
    this.#nextType = ctx.sim.eventType(`load/${load.name}/kubectl`, () => this.#run());
  }

  start(originNs: number): void {
    this.#load = shiftedLoad(this.#load, originNs);
    const { sim } = this.#ctx;
    const { startNs } = this.#load;
    if (startNs >= sim.horizonNs) return;
    this.#client.stop();
    sim.scheduleAt(startNs, this.#nextType);
  }

  #run(): void {
    const { sim } = this.#ctx;
    const { command, name, stopNs } = this.#load;
    if (sim.nowNs >= stopNs) return;
    this.#startNs = sim.nowNs;
    this.#world.steps.of(this.#load).begin();
    const open = this.#commands.begin(sim.nowNs);
    sim.spawn(
      `load/${name}`,
      kubectl(
        sim,
        this.#client,
        command,
        ({ requests, failures, failed, error }) => {
          const durationNs = sim.nowNs - this.#startNs;
          this.#durations.record(durationNs);
          this.#resultsOf(failed === '' ? 'ok' : failed).record(durationNs);
          this.#requests.add(requests);
          this.#failures.add(failures);
          this.#commands.end(open, sim.nowNs, failed);
          this.#ended?.(error);
          this.#again();
        },
        this.#world.library,
      ),
    );
  }

  /** Returns the duration histogram for a command result, creating it on first use. */
  #resultsOf(result: string): Tally {
    const labels = { load: this.#load.name, result };
    return this.#ctx.metrics.tally('wavetank_kubectl_result_seconds', labels, {
      help: "kubectl commands by result: ok, the server's status, or a client-side error.",
    });
  }

  #again(): void {
    const { sim } = this.#ctx;
    const { everyNs } = this.#load;
    if (everyNs > 0) sim.scheduleAt(Math.max(sim.nowNs, this.#startNs + everyNs), this.#nextType);
  }
}
