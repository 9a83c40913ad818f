/** The provisional verdict of `run` and `sweep`, from the first run of each point. */

import type { Summary } from '../../analyze/notes/notes.ts';
import { logfmt } from '../../analyze/runs/labels.ts';
import { summarize } from '../../analyze/summary.ts';
import type { CommandIo } from '../../cli/io.ts';
import type { Loaded } from '../../cli/load.ts';
import { span } from '../../output/answer.ts';
import { leadingPoint } from '../../output/diagnosis/headline.ts';
import { runAnswer } from '../../output/run-answer.ts';
import type { RunResult } from '../../run/result.ts';
import { MODEL_REVISION, VERSION } from '../../run/version.ts';

export class FirstRuns {
  readonly #points: Loaded['points'];
  readonly #io: CommandIo;
  readonly #seen = new Set<number>();
  /** Only the worst point is kept, so that a large sweep needs no memory for this. */
  #worst: Summary | undefined;
  #isShown = false;

  constructor({ points }: Loaded, io: CommandIo) {
    this.#points = points;
    this.#io = io;
  }

  add(run: RunResult): void {
    if (this.#io.errColumns === 0 || run.interrupted || this.#seen.has(run.point)) return;
    this.#seen.add(run.point);
    const about = { version: VERSION, modelRevision: MODEL_REVISION };
    const own = summarize([{ ...run, point: 0 }], [this.#points[run.point]], about);
    const points = [...(this.#worst?.points ?? []), ...own.points];
    if (leadingPoint(points) === own.points[0]) this.#worst = own;
  }

  /** Whether every point has a run, and the verdict is not shown yet. */
  get isDue(): boolean {
    return !this.#isShown && this.#seen.size === this.#points.length;
  }

  /** Call it before further runs. */
  show(): void {
    const worst = this.#worst;
    if (!this.isDue || worst === undefined) return;
    this.#isShown = true;
    const place = this.#points.length > 1 ? `At ${logfmt(worst.points[0].axes)}, the worst: ` : '';
    this.#io.early({ soFar: () => span(place + runAnswer(worst).verdict.text) });
  }
}
