/** The first law: harm that one command finds, no other passes in silence. */

import { decidingComparison } from '../../src/compare/gate/result.ts';
import type { ComparisonFindings } from '../../src/compare/sides/result.ts';
import { hasMisses } from '../../src/explain/causes/effects.ts';
import type { Summary } from '../../src/explain/notes/notes.ts';
import { pendingPods } from '../../src/judge/verdicts/headroom-changes.ts';
import { isCheck } from '../../src/judge/verdicts/judge-sides.ts';
import { hasFaults, lacksPods } from '../../src/judge/verdicts/point-verdict.ts';
import { otherLeaders } from '../../src/run/leader-placements.ts';
import { type Asked, hasText, jsonOf } from './commands.ts';
import { type LawCase, lawCase } from './question.ts';
import { read } from './runs.ts';
import type { User } from './user.ts';

export function summaryOf(asked: Asked): Summary | undefined {
  const { argv, reply } = asked;
  return argv[0] === 'run'
    ? jsonOf(asked)
    : (reply.summary ?? (reply.report && decidingComparison(reply.report).summary));
}

/** Whether the first row has a bad verdict. In a review, that is the scenario without a drill. */
function failsFirstRow({ answer }: Asked): boolean {
  return (answer.cases?.rows[0][1] ?? answer.table?.rows[0]?.at(-1))?.tone === 'bad';
}

/** Whether the exit code or the first screen tells a reader that all is not well. */
export function tellsHarm(asked: Asked): boolean {
  const { argv, code, tone } = asked;
  if (code !== 0 || tone === 'bad') return true;
  const points = summaryOf(asked)?.points ?? [];
  const isOfHarm =
    argv[0] === 'compare' ||
    points.some(
      (point) => hasMisses(point, ['room']) || (lacksPods(point) && pendingPods(point) > 0),
    );
  return tone === 'warn' && isOfHarm;
}

/** `finder` says who found the harm. */
function caseOf(asked: Asked, finder: string): LawCase {
  const [command] = asked.argv;
  // The first line of a review is about its drills.
  const tells = command === 'review' ? failsFirstRow(asked) : tellsHarm(asked);
  return lawCase('silence', tells, `${finder}, and ${command} passes`, true);
}

export async function othersTell(user: User, finder: string): Promise<LawCase[]> {
  const all = [
    await user.run('--no-try'),
    await user.sweep(),
    await user.compare(),
    await user.gate(),
    ...(user.skipsDrills ? [] : [await user.review()]),
  ];
  return all.map((asked) => caseOf(asked, finder));
}

/** What happens to any real cluster. With a fault, any change of timing can turn a verdict. */
function everydaySettings({ question }: User): string[] {
  const scenario = read(question.scenario)!;
  if (hasFaults(scenario)) return [];
  return otherLeaders(scenario).map((index) => `etcd.firstLeader=etcd/${index}`);
}

/** Names a command by which the scenario fails; undefined if there is none. */
export async function finderOf(user: User): Promise<string | undefined> {
  for (const asked of [await user.run('--no-try'), await user.sweep()])
    if (asked.code === 99) return `${asked.argv[0]} fails`;
  if (summaryOf(await user.gate())?.exitStatus === 99) return 'gate fails a threshold';
  const { diagnosis = [] } = jsonOf<ComparisonFindings>(await user.compare());
  if (diagnosis.some(({ after }) => after.verdict === 'fail')) return 'compare fails a threshold';
  for (const setting of everydaySettings(user))
    if ((await user.run('--no-try', '-s', setting)).code === 99) return `run fails with ${setting}`;
  return undefined;
}

/** A change can do harm while the scenario passes. Only `compare` and `gate` are asked that. */
async function changeCases(user: User): Promise<LawCase[]> {
  const compare = await user.compare();
  const gate = await user.gate();
  const { changes = [] } = jsonOf<ComparisonFindings>(compare);
  // The gate judges a step only if a threshold does.
  const failsCheck = changes.some(
    (one) => isCheck(one) && one.kind !== 'step' && 'verdict' in one && one.verdict === 'fail',
  );
  // `compare` has no limit on a change. It must find what got worse, and state a figure that moved.
  const showsChange =
    changes.some(({ trend }) => trend === 'worse') && hasText(compare.screen, 'instead of');
  return [
    ...(failsCheck ? [caseOf(gate, 'compare fails a check')] : []),
    ...(gate.code === 99 && !showsChange ? [caseOf(compare, 'gate fails')] : []),
  ];
}

export async function silenceCases(user: User): Promise<LawCase[]> {
  const finder = await finderOf(user);
  return finder === undefined ? changeCases(user) : othersTell(user, finder);
}
