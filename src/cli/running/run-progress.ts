/**
 * Shows the runs that a command has made, and the simulated time. Each result decides which runs
 * follow, so a remaining time is only ever that of the current batch.
 */

import { NS_PER_MS, sumAll } from '../../../engine/core/index.ts';
import { counted } from '../../host/format.ts';
import { isStationary } from '../../judge/verdicts/point-verdict.ts';
import { expectedWork } from '../../run/budgets.ts';
import { fractionDone, type RunProgress } from '../../run/create-run.ts';
import type { RunPlan } from '../../run/plan.ts';
import type { Io } from '../terminal/io.ts';
import { formatDuration, ProgressDisplay } from '../terminal/progress.ts';

export class CommandProgress {
  readonly display: ProgressDisplay;
  /** Without the runs that were stored already. */
  runsDone = 0;

  constructor(io: Io, ifLong?: () => string) {
    this.display = new ProgressDisplay(io, '', ifLong);
  }
}

const WORKERS_SHOWN = 4;
/** Faults and bursts make the work of a run uneven. This many runs show what one takes. */
const EVEN_RUNS_MIN = 5;

export class BatchProgress {
  readonly #command: CommandProgress;
  readonly #work: readonly number[];
  readonly #isSteady: boolean;
  readonly #fractions: number[];
  readonly #times: number[];
  readonly #sums: { done: number; made: number; work: number; total: number; simulatedNs: number };
  /** Status text of each remote worker; empty for local runs. */
  workers: readonly string[] = [];

  constructor(command: CommandProgress, plans: readonly RunPlan[], label: string) {
    command.display.begin(label);
    this.#command = command;
    this.#work = plans.map(({ scenario }) => expectedWork(scenario));
    this.#isSteady = plans.every(({ scenario }) => isStationary(scenario));
    this.#fractions = plans.map(() => 0);
    this.#times = plans.map(() => 0);
    this.#sums = { done: 0, made: 0, work: 0, total: sumAll(this.#work), simulatedNs: 0 };
  }

  /** Takes the bar off the screen, unless these were all runs. Returns whether some remain. */
  pauseAfter(finished: number): boolean {
    if (finished < this.#work.length) this.#command.display.stop();
    return finished < this.#work.length;
  }

  update(index: number, position: RunProgress, isReused: boolean): void {
    const [sums, command] = [this.#sums, this.#command];
    const [before, fraction] = [this.#fractions[index], fractionDone(position)];
    if (before >= 1) return;
    const ended = Number(fraction >= 1);
    this.#fractions[index] = fraction;
    sums.done += ended;
    // A stored run takes no time, so it says nothing about the speed.
    if (isReused) {
      sums.total -= this.#work[index];
      return;
    }
    sums.made += ended;
    command.runsDone += ended;
    sums.work += (fraction - before) * this.#work[index];
    sums.simulatedNs += position.nowNs - this.#times[index];
    this.#times[index] = position.nowNs;
    const detail = this.#detail(position);
    if (this.#isSteady || sums.made >= EVEN_RUNS_MIN)
      command.display.update(sums.work / sums.total, detail, ' in this step');
    else command.display.report(detail);
  }

  #detail({ reported }: RunProgress): string {
    const { done, simulatedNs } = this.#sums;
    const runs = this.#work.length;
    const hidden = this.workers.length - WORKERS_SHOWN;
    return [
      runs > 1 ? `${done}/${runs} runs` : `${counted(this.#command.runsDone, 'run')} done`,
      ...(reported && runs === 1 ? [reported.label] : []),
      `${formatDuration(simulatedNs / NS_PER_MS)} simulated`,
      ...this.workers.slice(0, WORKERS_SHOWN),
      ...(hidden > 0 ? [`and ${hidden} more`] : []),
    ].join(', ');
  }
}
