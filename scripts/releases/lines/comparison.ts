/** Gives command lines to two builds, and shrinks each line on which they differ. */
import type { Dice } from '../../fuzz-draw.ts';
import type { BuildProcess } from './build-process.ts';
import { type Decision, decisionOn } from './decisions.ts';
import { type Difference, differences } from './differences.ts';
import { resolvedBy, settingPart } from './draw.ts';
import { argvOf, type Line, shellText, shrunk, withPart } from './line.ts';
import { type Field, fieldsOf } from './tree.ts';

export interface Finding extends Difference {
  /** Minimal, unless a decision covers every line. */
  readonly line: Line;
  readonly decision?: Decision;
}

/** The release's limit only leaves out a line that is not tiny. The newer build gets far more. */
const CPU_SECONDS_MAX = { older: 4, newer: 60 };
const FOLLOW_UPS_MAX = 6;

/** The first two steps of its path. */
function groupOf({ path }: Field): string {
  return path.split('.', 2).join('.');
}

function isSame(one: Difference, other: Difference): boolean {
  return one.kind === other.kind && one.subject === other.subject;
}

export class Comparison {
  readonly #older: BuildProcess;
  readonly #newer: BuildProcess;
  readonly #decisions: readonly Decision[];

  constructor(
    builds: { older: BuildProcess; newer: BuildProcess },
    decisions: readonly Decision[],
  ) {
    this.#older = builds.older;
    this.#newer = builds.newer;
    this.#decisions = decisions;
  }

  /** Undefined if the release takes too long. */
  async findings(line: Line): Promise<Finding[] | undefined> {
    let open = await this.#differences(line);
    if (open === undefined) return undefined;
    const findings: Finding[] = [];
    while (open.length > 0) {
      const { finding, explained } = await this.#explain(line, open[0]);
      findings.push(finding);
      // An undecided difference stands for all others of its minimal line.
      const done = finding.decision ? [finding] : [finding, ...explained];
      open = open.filter((one) => !done.some((other) => isSame(one, other)));
    }
    return findings;
  }

  /** Lines that also set a field that only the release resolves for this line. */
  async followUps(line: Line, dice: Dice): Promise<Line[]> {
    const [then, now] = [await resolvedBy(this.#older, line), await resolvedBy(this.#newer, line)];
    if (then === undefined || now === undefined) return [];
    const kept = new Set(fieldsOf(now, { entersLists: true }).map(({ path }) => path));
    const gone = fieldsOf(then, { entersLists: true }).filter(({ path }) => !kept.has(path));
    const groups = [...new Set(gone.map(groupOf))].slice(0, FOLLOW_UPS_MAX);
    return groups.map((group) => {
      const field = dice.pick(gone.filter((one) => groupOf(one) === group));
      return withPart(line, settingPart(field));
    });
  }

  async #explain(
    line: Line,
    difference: Difference,
  ): Promise<{ finding: Finding; explained: Difference[] }> {
    const general = decisionOn(this.#decisions, difference);
    if (general) return { finding: { ...difference, line, decision: general }, explained: [] };
    let explained = [difference];
    const minimal = await shrunk(line, async (candidate) => {
      const found = (await this.#differences(candidate)) ?? [];
      const stillDiffers = found.some((one) => isSame(one, difference));
      if (stillDiffers) explained = found;
      return stillDiffers;
    });
    const shown = explained.find((one) => isSame(one, difference)) ?? difference;
    const decision = decisionOn(this.#decisions, shown, shellText(minimal));
    return { finding: { ...shown, line: minimal, decision }, explained };
  }

  async #differences(line: Line): Promise<Difference[] | undefined> {
    const then = await this.#older.ask(argvOf(line), CPU_SECONDS_MAX.older);
    if (then === undefined) return undefined;
    const now = await this.#newer.ask(argvOf(line), CPU_SECONDS_MAX.newer);
    if (now !== undefined) return differences(line, then, now);
    return [
      { kind: 'refused', subject: 'no answer', detail: `after ${CPU_SECONDS_MAX.newer} CPU s` },
    ];
  }
}
